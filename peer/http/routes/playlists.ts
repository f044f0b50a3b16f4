// Routes for playlists. Everybody who may listen may also edit them: on an open network a profile is a name and no
// secret.
import { type ItemJson, PLAYLIST_COVERS, type PlaylistJson, type playlistRoutes } from '../../../lib/api/playlists.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Core } from '../../core/core.ts';
import { type CalledSong, calledSongOf } from '../../user-data/playlists/playlist-records.ts';
import type { Playlist, ShownItem } from '../../user-data/playlists/playlist.ts';
import { decodeRules } from '../../user-data/playlists/smart/rules.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers } from '../route.ts';
import { pageOf, withSongs, written } from './shared.ts';

/** @throws PeerError BAD_USAGE */
function checkCalled(called: object): CalledSong {
  const { artist, title, album, durationMs, ...more }: Record<string, unknown> = { ...called };
  const isTag = (tag: unknown): tag is string => typeof tag === 'string' && tag.length <= TAG_CHARACTERS_MAX;
  const isDuration = typeof durationMs === 'number' && Number.isSafeInteger(durationMs);
  if (isTag(artist) && isTag(title) && isTag(album) && isDuration && Object.keys(more).length === 0)
    return { artist, title, album, durationMs };
  throw new PeerError(
    'BAD_USAGE',
    'a song that nobody has yet needs artist, title, album and durationMs, and nothing else',
  );
}

/** Songs of a playlist. Rules of a newer version find nothing here; opening the playlist shows the reason. */
async function contentOf(core: Core, { id: playlist, rules: wanted }: Playlist): Promise<Content> {
  const { smartLists } = await core.session();
  if (wanted !== null) return { songs: await smartLists.songs(playlist).catch(() => []), adders: [] };
  const all = await core.people(({ playlists }) => playlists.items(playlist));
  return { songs: all.map((item) => item.song), adders: all.map((item) => item.addedBy) };
}

interface Content {
  readonly songs: readonly SongId[];
  /** Names of those who added the songs; null if unknown. */
  readonly adders: readonly (string | null)[];
}

async function toJson(
  core: Core,
  { id: playlist, shownName, owner, createdAt, rules: wanted }: Playlist,
  { songs: held, adders }: Content,
): Promise<PlaylistJson> {
  const { library } = await core.session();
  return {
    id: playlist,
    name: shownName,
    owner,
    songs: held.length,
    createdAtMs: createdAt,
    durationMs: await library.lengthOf(held),
    covers: [...(await library.coversOf(held, PLAYLIST_COVERS))],
    editors: [...new Set(adders)].filter((name): name is string => name !== null && name !== owner),
    ...(wanted !== null && { rules: wanted }),
  };
}

/** The first few playlists whose names match some words. */
export async function playlistsNamed(core: Core, words: string, most: number): Promise<PlaylistJson[]> {
  const found = await core.people(({ playlists }) => playlists.named(words));
  return Promise.all(
    found.slice(0, most).map(async (playlist) => toJson(core, playlist, await contentOf(core, playlist))),
  );
}

/** Items with their songs. Songs that nobody had when the playlist was imported are searched again by name. */
export async function shownItems(core: Core, items: readonly ShownItem[]): Promise<ItemJson[]> {
  const called = items.map(calledSongOf);
  const wanted = called.filter((song) => song !== undefined);
  const found = wanted.length === 0 ? [] : [...(await core.playlistFiles.match(wanted))];
  const shown = items.map(({ id: item, song: songId, addedAt, addedBy: adder }, i) => {
    const name = called[i];
    return {
      id: item,
      songId: (name && found.shift()) ?? songId,
      addedAtMs: addedAt,
      addedBy: adder,
      ...(name && { called: name }),
    };
  });
  return withSongs(core, shown);
}

export const playlistHandlers: Handlers<typeof playlistRoutes> = {
  'GET /api/playlists': async ({ query, core }) => {
    const owner = query.profile === undefined ? undefined : profileNamed(query.profile).profile;
    const all = await core.people(({ playlists }) => playlists.all(owner));
    return Promise.all(
      all.map(async (playlist) => {
        const content = await contentOf(core, playlist);
        const shown = await toJson(core, playlist, content);
        return query.song === undefined ? shown : { ...shown, has: content.songs.includes(query.song) };
      }),
    );
  },

  'POST /api/playlists': ({ body, core }) => {
    const wanted = {
      name: body.name,
      songs: body.songs ?? [],
      rules: body.rules === undefined ? null : decodeRules(body.rules),
    };
    if (wanted.rules !== null && wanted.songs.length > 0)
      throw new PeerError('BAD_USAGE', 'a playlist has either songs or rules, not both');
    return core.people(({ playlists }) => playlists.create(profileNamed(body.profile), wanted));
  },

  'GET /api/playlists/:id': async ({ params, query, core }) => {
    const { playlist, all } = await core.people(({ playlists }) => ({
      playlist: playlists.playlist(params.id),
      all: playlists.items(params.id),
    }));
    if (playlist.rules === null) {
      const content = { songs: all.map((item) => item.song), adders: all.map((item) => item.addedBy) };
      return { ...(await toJson(core, playlist, content)), items: await shownItems(core, pageOf(all, query)) };
    }
    const { smartLists } = await core.session();
    const found = await smartLists.songs(playlist.id);
    const page = pageOf(found, query).map((songId) => ({
      id: songId.slice(0, 16),
      songId,
      addedAtMs: playlist.createdAt,
      addedBy: null,
    }));
    return { ...(await toJson(core, playlist, { songs: found, adders: [] })), items: await withSongs(core, page) };
  },

  'POST /api/playlists/:id/add': ({ params, body, core }) => {
    const { songs: known = [], called: unknown = [], at, profile: who } = body;
    const some = [...known, ...unknown.map(checkCalled)];
    if (some.length === 0) throw new PeerError('BAD_USAGE', 'there is no song to add');
    const by = who === undefined ? undefined : profileNamed(who);
    return core.people(({ playlists }) => playlists.add(params.id, { songs: some, at, by }));
  },

  'POST /api/playlists/:id/remove': ({ params, body, core }) =>
    core.people(({ playlists }) => playlists.remove(params.id, body.items)),

  'POST /api/playlists/:id/move': ({ params, body, core }) =>
    written(core.people(({ playlists }) => playlists.move(params.id, { item: body.item, to: body.to }))),

  'POST /api/playlists/:id/rename': ({ params, body, core }) =>
    written(core.people(({ playlists }) => playlists.rename(params.id, body.name))),

  'POST /api/playlists/:id/rules': ({ params, body, core }) => {
    const wanted = decodeRules(body.rules);
    return written(core.people(({ playlists }) => playlists.changeRules(params.id, wanted)));
  },

  'POST /api/playlists/preview': async ({ body, core }) => {
    const { profile: who, rules: wanted, limit = 0 } = body;
    const { smartLists } = await core.session();
    const {
      songs: found,
      durationMs,
      counts,
    } = await smartLists.preview(profileNamed(who).profile, decodeRules(wanted));
    const { left, fitting, songs: library } = counts;
    return {
      total: found.length,
      durationMs,
      songs: [...(await core.songs(found.slice(0, limit)))],
      fitting,
      left: [...left],
      library,
    };
  },

  'POST /api/playlists/:id/delete': ({ params, core }) =>
    written(core.people(({ playlists }) => playlists.delete(params.id))),
};
