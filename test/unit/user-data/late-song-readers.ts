// Every reader of a playlist sees a late song as soon as it has arrived, even if it is the first to look.
import t, { type Test } from 'tap';
import { type Candidate, isEditedCopy, lacksSongsOf } from '../../../peer/features/imports/following/moved-file.ts';
import { missingItems } from '../../../peer/features/wishlist/wishlists.ts';
import { CooccurrenceModel } from '../../../peer/recommendations/cooccurrence-model.ts';
import { playlistBackup } from '../../../peer/user-data/playlists/playlist-backup.ts';
import { PLAYLIST_LINE } from '../../../peer/user-data/playlists/playlist-line.ts';
import { SmartLists } from '../../../peer/library/smart-lists.ts';
import { hiddenTracks } from '../../../peer/library/unwanted.ts';
import { anna, importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { audioNamed, file } from '../../fixtures/parts/library.ts';

const PIER = audioNamed('Pier');
const CLIFF = audioNamed('Cliff');

/** A playlist was imported and read, and then its two songs arrived. No background task runs here. */
async function afterArrival(t: Test, neverArriving = 0) {
  const computer = importingComputer(t);
  const { people, library } = computer;
  const titles = ['Pier', 'Cliff', ...Array.from({ length: neverArriving }, (_, index) => `Unknown ${index}`)];
  const songs = titles.map((title) => ({ artist: 'Ida Marsh', title }));
  await computer.import({ Exportify: [{ type: 'playlist', name: 'Walk', songs }] });
  await people.settled();
  const playlist = people.playlists.all()[0]!;
  await people.hidden.hide(anna, [{ what: 'playlist', id: playlist.id }]);
  await people.settled();
  t.equal((await missingItems(people, anna.profile)).length, songs.length, 'every song is missing at first');
  computer.addMusic([file('Pier'), file('Cliff')]);
  return { people, library, playlist, id: playlist.id };
}

t.test('its items have the song', async (t) => {
  const { people, id } = await afterArrival(t);
  const tracks = (await people.playlists.items(id)).map(({ track }) => track);
  t.strictSame(tracks, [PIER, CLIFF]);
});

t.test('the wishlist no longer asks for it', async (t) => {
  const { people } = await afterArrival(t);
  t.strictSame(await missingItems(people, anna.profile), []);
});

t.test('a hidden playlist keeps it out of shuffles', async (t) => {
  const { people, library } = await afterArrival(t);
  t.strictSame([...(await hiddenTracks(people, anna.profile, library))], [PIER, CLIFF]);
});

t.test('a smart playlist finds it in the playlist, however many songs are still missing', async (t) => {
  const { people, library } = await afterArrival(t, 600);
  const rules = { all: [{ field: 'playlist', op: 'is', value: 'Walk' }] };
  const { id } = await people.playlists.create(anna, { name: 'From Walk', rules });
  await people.settled();
  const smartLists = new SmartLists({
    people,
    catalog: { library: async () => library },
    wall: () => 0,
    patienceMs: 60_000,
  });
  t.strictSame(new Set(await smartLists.songs(id)), new Set([PIER, CLIFF]));
});

t.test('recommendations link it with the rest of the playlist', async (t) => {
  const { people } = await afterArrival(t);
  const model = new CooccurrenceModel({ people, fetch: async () => undefined, build: () => Promise.reject() });
  t.ok((await model.current()).with(PIER).has(CLIFF));
});

t.test('a playlist file that lists it counts as a copy of the playlist', async (t) => {
  const { people, id } = await afterArrival(t);
  t.ok(await isEditedCopy(people, id, { songs: [PIER, CLIFF] } as unknown as Candidate));
});

t.test('a folder that has it lacks nothing', async (t) => {
  const { people, id } = await afterArrival(t);
  t.notOk(await lacksSongsOf(people, id, [PIER, CLIFF]));
});

t.test('a backup that lists it under another item has nothing to add', async (t) => {
  const { people, library, playlist } = await afterArrival(t);
  const items = [{ id: 'ab'.repeat(8), song: PIER, position: 'a0', addedAtMs: 1 }];
  const line = PLAYLIST_LINE.decode({ ...playlist, createdAtMs: playlist.createdAt, items });
  const unseenIn = playlistBackup.unseenCounter!({ people, library, idOf: (song) => song, unknown: new Map() });
  t.strictSame(await unseenIn(line), { playlistSongs: 0 });
});

t.test('a music app that saves the same songs keeps their items', async (t) => {
  const { people, id } = await afterArrival(t);
  const itemIds = () => people.playlists.storedItems(id).map((item) => item.id);
  const before = itemIds();
  await people.playlists.arrange(id, [PIER, CLIFF], new Set(before));
  await people.settled();
  t.strictSame(itemIds(), before);
});
