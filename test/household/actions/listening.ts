// Actions of a listener: playing, likes and playlists.
import { contentId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import { action, computersThat, quoted, withEach } from '../action.ts';
import { PROFILE as profile } from '../checks.ts';
import { fetchAll } from '../drill.ts';
import type { Model } from '../model.ts';
import type { Breach } from '../rules.ts';

const PLAYLISTS = ['Breakfast', 'Cooking', 'Driving', 'Evening', 'Garden', 'Party', 'Running', 'Sunday'];

const playable = (model: Model): { computer: string; song: string }[] =>
  withEach(computersThat(model), 'song', ({ computer }) => model.playableOn(computer));

const idsOf = (model: Model, songs: readonly string[]): SongId[] => songs.map((song) => model.song(song).id as SongId);

const doesNotPlay =
  (computer: string) =>
  (song: string): Breach => ({
    rule: 'loss',
    text: `"${song}" doesn't play on ${computer}, but its bytes are online.`,
  });

export const LISTENING_ACTIONS = {
  play: action({
    weight: 2,
    choices: playable,
    tell: ({ computer, song }) => `"${song}" is played on ${computer}.`,
    run: (world, { computer, song }) =>
      fetchAll(world, { songs: [song], computers: [computer] }, doesNotPlay(computer)),
  }),

  playEverything: action({
    weight: 0,
    choices: (model) => (model.online.length > 0 ? [{}] : []),
    tell: () => 'Every song is played.',
    async run(world) {
      const { model } = world;
      for (const { name } of model.onePerNetwork) {
        const songs = model.playableOn(name);
        await fetchAll(world, { songs, computers: [name] }, doesNotPlay(name));
      }
    },
  }),

  mergeByMistake: action({
    weight: 0,
    choices: (model) =>
      withEach(playable(model), 'other', ({ computer, song }) =>
        model.playableOn(computer).filter((one) => one !== song),
      ),
    tell: ({ computer, song, other }) => `On ${computer}, "${song}" is merged with "${other}", and that is undone.`,
    async run({ house, model }, { computer, song, other }) {
      const client = house.client(computer);
      const [id, otherId] = idsOf(model, [song, other]) as [SongId, SongId];
      await client.api('POST /api/versions/:id/merge', { params: { id }, body: { profile, other: otherId } });
      await client.api('POST /api/versions/:id/undo', { params: { id }, body: { profile } });
    },
  }),

  like: action({
    weight: 3,
    followUps: ['deleteSong', 'retag', 'backUp'],
    choices: playable,
    tell: ({ computer, song }) => `"${song}" is liked on ${computer}.`,
    async run({ house, model }, { computer, song }) {
      const body = { profile, starred: true, songs: idsOf(model, [song]) };
      await house.client(computer).api('POST /api/stars', { body });
      model.networkOf(computer).likes.add(song);
      model.networkOf(computer).unliked.delete(song);
    },
  }),

  unlike: action({
    weight: 1,
    followUps: ['restoreBackup'],
    choices: (model) => playable(model).filter(({ computer, song }) => model.networkOf(computer).likes.has(song)),
    tell: ({ computer, song }) => `"${song}" is unliked on ${computer}.`,
    async run({ house, model }, { computer, song }) {
      const body = { profile, starred: false, songs: idsOf(model, [song]) };
      await house.client(computer).api('POST /api/stars', { body });
      model.networkOf(computer).likes.delete(song);
      model.networkOf(computer).unliked.add(song);
    },
  }),

  createPlaylist: action({
    weight: 3,
    followUps: ['backUp', 'deletePlaylist', 'restart'],
    choices: (model) =>
      withEach(playable(model), 'name', () => PLAYLISTS.filter((name) => !model.usedPlaylistNames.has(name))),
    tell: ({ computer, name, song }) => `On ${computer}, the playlist "${name}" is made from the album of "${song}".`,
    async run({ house, model }, { computer, name, song }) {
      const songs = model.playableOn(computer).filter((other) => model.song(other).album === model.song(song).album);
      const body = { profile, name, songs: idsOf(model, songs), clientId: contentId(name) };
      // A phone repeats a creation whose response was lost.
      for (const _ of [1, 2]) await house.client(computer).api('POST /api/playlists', { body });
      model.usedPlaylistNames.add(name);
      model.networkOf(computer).playlists.set(name, songs);
      return `It has ${quoted(songs)}.`;
    },
  }),

  deletePlaylist: action({
    weight: 1,
    followUps: ['correctClock', 'restorePlaylist', 'restoreBackup'],
    choices: (model) =>
      withEach(computersThat(model), 'name', ({ computer }) => [...model.networkOf(computer).playlists.keys()]),
    tell: ({ computer, name }) => `The playlist "${name}" is deleted on ${computer}.`,
    async run({ house, model }, { computer, name }) {
      const client = house.client(computer);
      for (const { id, name: shown } of await client.api('GET /api/playlists')) {
        if (!shown.startsWith(name)) continue;
        await client.api('POST /api/playlists/:id/delete', { params: { id: id as PlaylistId }, body: { profile } });
      }
      const { playlists, deletedPlaylists } = model.networkOf(computer);
      deletedPlaylists.set(name, { ...model.deletionOn(computer), songs: playlists.get(name) ?? [] });
      playlists.delete(name);
    },
  }),

  restorePlaylist: action({
    weight: 1,
    choices: (model) =>
      withEach(computersThat(model), 'name', ({ computer }) =>
        [...model.networkOf(computer).deletedPlaylists].flatMap(([name, deletion]) =>
          model.isRecent(deletion, computer) ? name : [],
        ),
      ),
    tell: ({ computer, name }) => `The playlist "${name}" is restored on ${computer}.`,
    async run({ house, model }, { computer, name }) {
      const client = house.client(computer);
      for (const { id, name: shown } of await client.api('GET /api/playlists/deleted')) {
        if (!shown.startsWith(name)) continue;
        await client.api('POST /api/playlists/:id/restore', { params: { id: id as PlaylistId } });
      }
      const { playlists, deletedPlaylists } = model.networkOf(computer);
      playlists.set(name, deletedPlaylists.get(name)?.songs ?? []);
      deletedPlaylists.delete(name);
    },
  }),
};
