// Importing again adds only what no earlier import recorded, and ratings and hidden flags wait for their music.
import t from 'tap';
import type { ImportedSong, ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { rewrittenPart } from '../../../peer/user-data/imports/past-imports.ts';
import { PART_KEY } from '../../../peer/user-data/imports/part-records.ts';
import { calledSongOf } from '../../../peer/user-data/playlists/playlist-records.ts';
import { backupOf, restore } from '../../fixtures/backups/backups.ts';
import { anna, type ImportingComputer, importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { albumFiles, deleteSong } from '../../fixtures/parts/library.ts';

const artist = 'Ida Marsh';
const REEDS = albumFiles(['Heron', 'Punt', 'Weir', 'Lock']);
const heron = { what: 'song', id: REEDS[0]!.song } as const;
const song = (title: string, more: ImportedSong = {}): ImportedSong => ({ artist, title, ...more });
const rate = (title: string, rating: number): ImportRecord => ({ type: 'rating', song: song(title), rating });

const MARKS: ImportRecord[] = [
  { type: 'like', song: song('Heron') },
  { type: 'likeAlbum', artist, album: 'Reeds' },
  { type: 'likeArtist', artist },
  rate('Heron', 5),
  { type: 'rateAlbum', artist, album: 'Reeds', rating: 4 },
  { type: 'hide', song: song('Punt') },
];
const NONE = { likes: 0, ratings: [], hidden: 0 };
const ALL = { likes: 3, ratings: [5, 4], hidden: 1 };

async function marksOn(one: ImportingComputer) {
  await one.resolve();
  const { stars, ratings, hidden } = one.people;
  return {
    likes: stars.count(anna.profile),
    ratings: [...ratings.of(anna.profile), ...ratings.albumsOf(anna.profile)].map(({ rating }) => rating),
    hidden: hidden.of(anna.profile).length,
  };
}

async function removeMarks({ people: { stars, ratings, hidden } }: ImportingComputer): Promise<void> {
  const album = { what: 'album', id: stars.albumsOf(anna.profile)[0]!.id } as const;
  await stars.unstar(anna, [heron, album, { what: 'artist', id: stars.artistsOf(anna.profile)[0]!.id }]);
  for (const thing of [heron, album]) await ratings.rate(anna, thing, null);
  await hidden.unhide(anna, hidden.of(anna.profile));
}

const withMusic = (one: ImportingComputer): ImportingComputer => (one.addMusic(REEDS), one);

for (const hasWaited of [false, true])
  for (const isMissing of [false, true])
    t.test(`removed marks stay removed (had waited: ${hasWaited}, music missing again: ${isMissing})`, async (t) => {
      const one = importingComputer(t);
      if (!hasWaited) one.addMusic(REEDS);
      await one.import({ iTunes: MARKS });
      t.strictSame(await marksOn(withMusic(one)), ALL);
      await removeMarks(one);

      if (isMissing) for (const file of REEDS) deleteSong(one.library, file.song);
      await one.import({ iTunes: [...MARKS, rate('Weir', 2), { type: 'like', song: song('Heron - 2011 Remaster') }] });
      t.strictSame(await marksOn(withMusic(one)), { ...NONE, ratings: [2] });
    });

t.test('removed marks stay removed in a library restored from a backup, until the imports are undone', async (t) => {
  const old = importingComputer(t);
  const first = await old.import({ iTunes: MARKS });
  await marksOn(withMusic(old));
  await removeMarks(old);

  const one = importingComputer(t, 'b');
  await restore(one, await backupOf(old));
  const whileMissing = await one.import({ iTunes: MARKS.slice(0, 1) });
  t.strictSame(one.people.lateLikes.waiting(), []);
  const second = await withMusic(one).import({ iTunes: MARKS });
  t.strictSame(await marksOn(one), NONE);

  for (const id of [first, whileMissing, second]) await one.undo(id);
  await one.import({ iTunes: MARKS });
  t.strictSame(await marksOn(one), ALL);
});

t.test('waiting marks survive a backup and a cleared history, and go with an undo', async (t) => {
  const old = importingComputer(t);
  const id = await old.import({ iTunes: MARKS });
  await old.people.plays.clear(anna);
  const one = importingComputer(t, 'b');
  await restore(one, await backupOf(old));
  t.strictSame(await marksOn(one), NONE);
  t.strictSame(await marksOn(withMusic(one)), ALL);
  t.match(one.people.imports.all(), [{ added: { likes: 2, ratings: 2, hidden: 1 } }]);

  for (const each of [one, old]) await each.undo(id);
  t.strictSame(await marksOn(one), NONE, 'after the music has arrived');
  t.strictSame(await marksOn(withMusic(old)), NONE, 'before it has');
  await old.import({ iTunes: MARKS });
  t.strictSame(await marksOn(old), ALL);
});

t.test('an undo keeps a rating that the person has set again, even if more music arrived since', async (t) => {
  const one = importingComputer(t);
  const id = await one.import({ iTunes: [rate('Heron', 5), rate('Punt', 3), rate('Weir', 2)] });
  one.addMusic(REEDS.slice(0, 2));
  await one.resolve();
  await one.people.ratings.rate(anna, heron, 5);
  t.strictSame((await marksOn(withMusic(one))).ratings, [5, 3, 2]);
  await one.undo(id);
  t.strictSame((await marksOn(one)).ratings, [5]);
});

for (const rating of [1, null] as const)
  for (const isApart of [false, true])
    t.test(`a waiting rating gives way to the person's own (${rating}, on another computer: ${isApart})`, async (t) => {
      const one = importingComputer(t);
      await one.import({ iTunes: [rate('Heron', 5)] });
      const rater = isApart ? withMusic(importingComputer(t, 'b')) : withMusic(one);
      await rater.people.ratings.rate(anna, heron, rating);
      await withMusic(one).resolve();
      one.receive(rater.store.all());
      t.strictSame((await marksOn(one)).ratings, rating ? [rating] : []);
    });

t.test('of several waiting ratings the earliest counts, and an undo passes the song to the next', async (t) => {
  const one = importingComputer(t);
  const ids = [];
  for (const rating of [1, 2, 3, 4, 5]) ids.push(await one.import({ iTunes: [rate('Heron', rating)] }));
  t.strictSame((await marksOn(withMusic(one))).ratings, [1]);
  await one.undo(ids[0]!);
  t.strictSame((await marksOn(one)).ratings, [2]);
});

t.test('a waiting rating shares no part with an entry that makes release 0.9 rewrite the part', async (t) => {
  const one = importingComputer(t);
  await one.import({ iTunes: [...MARKS, { type: 'playCount', song: song('Heron'), count: 1 }] });
  const types = (await one.people.imports.partsOf(anna.profile)).map(({ entries }) => entries.map(({ type }) => type));
  t.strictSame(types.find((all) => all.includes('waitingRating'))?.sort(), [
    'waitingAlbumRating',
    'waitingHidden',
    'waitingRating',
  ]);
});

const walk = (titles: string[], more?: ImportedSong) => ({
  iTunes: [{ type: 'playlist', name: 'Walk', songs: titles.map((title) => song(title, more)) } as const],
});

async function playlistsOn({ people, library }: ImportingComputer): Promise<string[]> {
  await people.settled();
  const all = people.playlists.all(anna.profile);
  const contents = await people.playlists.contents(all);
  return all.map(({ id }) =>
    Array.from(contents.items(id), (item) => library.song(item.track)?.title ?? calledSongOf(item)?.title).join(' '),
  );
}

async function removeAt({ people: { playlists } }: ImportingComputer, ...indexes: number[]): Promise<void> {
  const { id } = playlists.all(anna.profile)[0]!;
  await playlists.remove(
    id,
    indexes.map((index) => playlists.storedItems(id)[index]!.id),
  );
}

for (const music of ['there', 'arrives', 'missing'])
  for (const more of [{}, { album: 'Reeds', path: '/moved/song.mp3' }])
    t.test(`removed playlist entries stay removed (music ${music}, described anew: ${'path' in more})`, async (t) => {
      const one = importingComputer(t);
      if (music === 'there') one.addMusic(REEDS);
      await one.import(walk(['Heron', 'Punt', 'Weir']));
      await removeAt(one, 0, 1);
      if (music === 'arrives') one.addMusic(REEDS);

      const newer = walk(['Heron', 'Punt', 'Lock', 'Weir', 'Heron'], more);
      await one.import(newer);
      t.strictSame(await playlistsOn(one), ['Lock Weir Heron'], 'a second Heron is new');
      await removeAt(one, 0, 1, 2);
      await one.import(newer);
      t.strictSame(await playlistsOn(one), ['']);
    });

t.test('a playlist is recognised when only songs of its owner are left', async (t) => {
  const one = withMusic(importingComputer(t));
  await one.import(walk(['Punt', 'Weir']));
  await one.people.playlists.add(one.people.playlists.all()[0]!.id, { songs: [heron.id] });
  await removeAt(one, 0, 1);
  await one.import(walk(['Punt', 'Weir', 'Lock']));
  t.strictSame(await playlistsOn(one), ['Heron Lock']);
});

t.test('a private list never puts a removed song into a playlist that was shared since', async (t) => {
  const one = withMusic(importingComputer(t));
  const privately = (titles: string[]) => ({ Subsonic: [{ ...walk(titles).iTunes[0]!, isPrivate: true }] });
  await one.import(privately(['Heron', 'Punt']));
  await removeAt(one, 0);
  await one.people.playlists.changeDetails(one.people.playlists.all()[0]!.id, { visibility: 'collaborative' });
  await one.import(privately(['Heron', 'Punt', 'Heron']));
  t.strictSame(await playlistsOn(one), ['Punt']);
});

t.test('entries return once their playlist is deleted, or their import is undone', async (t) => {
  const one = withMusic(importingComputer(t));
  await one.import(walk(['Heron', 'Punt']));
  await removeAt(one, 0);
  await one.people.playlists.delete(one.people.playlists.all()[0]!.id, anna);
  await one.import(walk(['Heron', 'Punt']));
  t.strictSame(await playlistsOn(one), ['Heron Punt']);

  const longer = walk(['Heron', 'Punt', 'Weir']);
  const id = await one.import(longer);
  await removeAt(one, 2);
  await one.undo(id);
  await one.import(longer);
  t.strictSame(await playlistsOn(one), ['Heron Punt Weir']);
});

t.test('a record of release 0.9, which has only the ids of items, keeps them removed too', async (t) => {
  const one = withMusic(importingComputer(t));
  const { imports } = one.people;
  await one.import(walk(['Heron', 'Punt']));
  const longer = walk(['Heron', 'Punt', 'Weir']);
  await one.undo(await one.import(longer));
  await one.import(longer);
  for (const part of await imports.partsOf(anna.profile)) {
    const { current } = await imports.read(PART_KEY.of(part));
    const entries = part.entries.filter(({ type }) => type !== 'listed');
    await imports.writer.write([rewrittenPart({ ...current!, entries })]);
  }

  await removeAt(one, 0, 2);
  await one.import(longer);
  t.strictSame(await playlistsOn(one), ['Punt']);
});
