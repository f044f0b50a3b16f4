// Importing a Spotify export, undoing that, and getting the music that it named.
import { action, withEach } from '../../action.ts';
import { stuck } from '../../checks.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { hasAccounts } from '../model.ts';
import { ARTIST, SONGS, writeShelf } from '../shelf.ts';
import { PLAYLISTS } from './own-data.ts';

/** Each export also has a play of a song that no computer has yet. */
const unownedWith = (song: string): string => `${song}wood`;

function exportOf({ playlist, song }: { readonly playlist: string; readonly song: string }): Record<string, unknown> {
  const track = { trackName: song, artistName: ARTIST, albumName: song };
  return {
    'Playlist1.json': { playlists: [{ name: playlist, items: [{ track }] }] },
    'YourLibrary.json': { tracks: [{ artist: ARTIST, album: song, track: song }], bannedTracks: [] },
    'StreamingHistory0.json': [
      { endTime: '2020-03-01 12:00', ...track, msPlayed: 60_000 },
      { endTime: '2020-03-02 12:00', artistName: ARTIST, trackName: unownedWith(song), msPlayed: 60_000 },
    ],
  };
}

export const IMPORT_ACTIONS = {
  importExport: action({
    weight: 4,
    followUps: ['undoImport', 'editInApp', 'listen', 'saveBackup', 'rename', 'moveIn'],
    choices: (model) =>
      withEach(
        withEach(peopleWho(model), 'playlist', () => model.people.unused('playlist', PLAYLISTS)),
        'song',
        () => model.people.unused('play', SONGS).slice(0, 1),
      ),
    tell: (choice) =>
      `${subject(choice)} imports the playlist "${choice.playlist}", and a play and a like of "${choice.song}".`,
    async run(world, choice) {
      const { house, model } = world;
      const visitor = await actAs(world, choice);
      const profile = profileOf(model, choice);
      const { id } = await visitor.api('POST /api/imports', { body: { profile: choice.name } });
      const params = { id };
      for (const [name, content] of Object.entries(exportOf(choice)))
        (
          await visitor.send('POST /api/imports/:id/files', { params, query: { name } }, JSON.stringify(content))
        ).resume();
      await visitor.api('POST /api/imports/:id/apply', { params });
      const finished = async () => {
        const { state, error } = await visitor.api('GET /api/imports/:id', { params });
        return state === 'done' ? [] : stuck(`The import doesn't finish: ${error ?? state}`);
      };
      await house.time.until(finished, { isRealTime: true });
      const isPrivate = hasAccounts(model.householdOf(choice.computer));
      model.people.addItem(profile, { kind: 'playlist', name: choice.playlist, isPrivate, importId: id });
      for (const kind of ['play', 'like'] as const)
        model.people.addItem(profile, { kind, name: choice.song, importId: id });
      model.people.addItem(profile, { kind: 'play', name: unownedWith(choice.song), importId: id, isWished: true });
    },
  }),

  getWishedMusic: action({
    // Stories end with it, so that waiting plays first go through moves, renames and backups.
    weight: 0,
    choices: (model) => peopleWho(model),
    tell: (choice) => `Every computer gets the songs that imports named, and ${subject(choice)} opens the wishlist.`,
    async run(world, choice) {
      const { house, model } = world;
      for (const { name } of model.online) {
        writeShelf(house.homeOf(name).music, SONGS.map(unownedWith));
        await house.peer(name).core.folders.rescan();
      }
      for (const { items } of model.people.households.flatMap(({ profiles }) => profiles))
        for (const item of items.values()) item.isWished = false;
      const visitor = await actAs(world, choice);
      await house.time.until(async () => {
        const { total } = await visitor.api('GET /api/wishlist', { query: { profile: choice.name } });
        return total === 0 ? [] : stuck('The wishlist still has songs that have arrived.');
      });
    },
  }),

  undoImport: action({
    weight: 4,
    followUps: ['loadBackup', 'restart', 'goBack'],
    choices: (model) =>
      withEach(peopleWho(model), 'song', (actor) =>
        [...profileOf(model, actor).items.values()].flatMap(({ kind, name, state, importId }) =>
          kind === 'play' && state === 'kept' && importId && SONGS.includes(name) ? name : [],
        ),
      ),
    tell: (choice) => `${subject(choice)} undoes the import with "${choice.song}".`,
    async run(world, choice) {
      const items = [...profileOf(world.model, choice).items.values()];
      const id = items.find(({ name }) => name === choice.song)?.importId as string;
      await (
        await actAs(world, choice)
      ).api('POST /api/imports/:id/undo', { params: { id }, query: { profile: choice.name } });
      for (const item of items)
        if (item.importId === id && item.state === 'kept')
          item.state = item.kind === 'playlist' && item.isEdited ? 'optional' : 'removed';
    },
  }),
};
