// A change updates the library's indexes in place, with the same result as building them again.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { NO_DETAILS } from '../../../../lib/music/file-details.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { matching } from '../../../../storage/library/matching.ts';
import { restore, sectionsOf } from '../../../../storage/library/snapshot/archive.ts';
import { SongOrders } from '../../../../storage/library/song-orders.ts';
import { NamedRows } from '../../../../storage/library/table/named-rows.ts';
import { effort } from '../../../fixtures/effort.ts';
import { albumRow, artistRow, listsOf } from '../../../fixtures/parts/library-lists.ts';
import { audioNamed, deleted, emptyLibrary, file, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const AUDIOS = Array.from({ length: 24 }, (_, i) => `${i}`);
const id = (name: string): string => contentId<string>(name);

const tags = fc.record({
  title: fc.constantFrom('Rain', 'The Rain', 'Sun', '10', '9 Suns', 'Ωμέγα', '雨'),
  artist: fc.constantFrom('Ann', 'ANN', 'The Ann', 'Ann feat. Ben', 'Ben', '2 Bens', ''),
  artists: fc.constantFrom([], [], [], ['Ben', 'Ann', 'BEN']),
  albumArtist: fc.constantFrom('', '', 'Ann', 'Cleo', 'VA'),
  album: fc.constantFrom('One', 'one', 'The One', 'One (Disc 2)', 'Two', ''),
  sort: fc.constantFrom('', '', '', 'Zed', 'Abe').map((artist) => ({ ...NO_DETAILS.sort, artist })),
  genre: fc.subarray(['Folk', 'FOLK', 'Jazz']),
  track: fc.nat(2),
  explicit: fc.constantFrom('', 'clean', 'explicit'),
  musicBrainz: fc
    .constantFrom([], [id('a')], [id('b')])
    .map((ids) => ({ ...NO_DETAILS.musicBrainz, artists: ids, albumArtists: ids })),
  year: fc.constantFrom(0, 1979, 1999),
  addedMs: fc.constantFrom(0, 1_000, 2_000),
  folder: fc.constantFrom('', 'x', 'y'),
  cover: fc.constantFrom(null, { id: id('cover'), place: 'tags' as const }),
  formerAlbums: fc.subarray([id('album')]),
  formerArtists: fc.subarray([id('artist')]),
});
const changes = fc.record({
  audio: fc.constantFrom(...AUDIOS),
  files: fc.array(tags, { maxLength: 2 }),
  successor: fc.constantFrom(...AUDIOS),
  next: fc.constantFrom('read', 'read', 'read', 'go on', 'go on', 'restart', 'delete'),
});

function restarted(library: Library): Library {
  const copy = emptyLibrary();
  restore(copy, structuredClone(sectionsOf(library)));
  return copy;
}

async function* history(): AsyncGenerator<{ audio: SongId; files: FileDescription[]; next: string }> {
  for (const { audio, files: all, successor, next } of await fc.sample(fc.noBias(changes), {
    numRuns: effort({ short: 100, long: 2_000 }),
  })) {
    const files = all.map((options) => file(audio, options));
    const gone = files.map((each) => ({ ...deleted(each), successor: audioNamed(successor) }));
    yield { audio: audioNamed(audio), files: next === 'delete' ? gone : files, next };
  }
}

t.test('a library with warm indexes equals a new one after every change', async () => {
  const held = new Map<SongId, FileDescription[]>();
  let library = emptyLibrary();
  let orders = new SongOrders(library.index);
  for await (const { audio, files, next } of history()) {
    held.set(audio, files);
    putFiles(library, audio, files);
    if (next === 'go on') continue;
    if (next === 'restart') orders = new SongOrders((library = restarted(library)).index);
    const fresh = libraryWith([...held.values()].flat());
    assert.deepEqual(await listsOf(library, orders), await listsOf(fresh, new SongOrders(fresh.index)));
  }
});

t.test('every changed song, album, artist and link is reported', async (t) => {
  const library = emptyLibrary();
  const { recordings } = library;
  const look = () => ({
    version: library.version,
    linksVersion: recordings.linksVersion,
    links: AUDIOS.map(audioNamed).map((each) => [recordings.storedIds(each), recordings.tracksOf(each)]),
    rows: new Map<unknown, unknown>([
      ...Array.from(library.songs, (song) => [song.row, [song.id, song.tags, song.album?.of.id]] as const),
      ...library.albumsAndOthers('name').map((album) => [album, albumRow(album)] as const),
      ...library.artists.map((artist) => [artist, artistRow(artist)] as const),
    ]),
  });
  for await (const { audio, files } of history()) {
    const before = look();
    putFiles(library, audio, files);
    const { songs, albums, artists } = library.changesSince(before.version)!;
    const after = look();
    for (const each of [...songs, ...albums, ...artists]) for (const { rows } of [before, after]) rows.delete(each);
    assert.deepEqual([...after.rows.values()], [...before.rows.values()]);
    if (after.linksVersion === before.linksVersion) assert.deepEqual(after.links, before.links);
  }
  const { linksVersion } = recordings;
  putFiles(library, audioNamed('Alone'), [file('Alone')]);
  t.equal(recordings.linksVersion, linksVersion, 'a song that stands alone changes no links');
});

t.test('after a restart, a new song describes and compares only a few rows', async (t) => {
  const song = (i: number): FileDescription => file(`Song ${i}`, { artist: `Artist ${i}`, album: `Album ${i}` });
  const library = restarted(libraryWith(Array.from({ length: 1_000 }, (_, i) => song(i))));
  const orders = new SongOrders(library.index);
  await orders.byText('title');
  const { prototype } = NamedRows;
  const { titles } = library.index.parts;
  const described = t.capture(prototype, 'describe', prototype.describe);
  const compared = t.capture(prototype, 'compareNames', prototype.compareNames);
  const titlesRead = t.capture(titles, 'sortWords', titles.sortWords);
  putFiles(library, song(1_000).song, [song(1_000)]);
  t.equal(matching(library.albums('name'), '1000', library.version).length, 1);
  t.equal(matching(library.artists, '1000', library.version).length, 1);
  t.equal(library.album(`al-${id('unknown')}`), undefined);
  t.equal(orders.idOf((await orders.byText('title')).songs.at(-1)!), song(1_000).song);
  t.equal(described().length, 2);
  t.ok(compared().length <= 20);
  t.ok(titlesRead().length < 500);
});

t.test('albums whose names sort alike change places when the first song of one is removed', async (t) => {
  const library = libraryWith([
    file('Rain', { artist: 'Ann', album: 'One' }),
    file('Snow', { artist: 'Ben', album: 'The One' }),
    file('Sun', { artist: 'Cleo', album: 'One' }),
  ]);
  const orders = new SongOrders(library.index);
  const titles = async () =>
    Array.from((await orders.byText('album')).songs, (song) => library.song(orders.idOf(song))?.title);
  t.strictSame(await titles(), ['Rain', 'Sun', 'Snow']);
  putFiles(library, audioNamed('Rain'), []);
  t.strictSame(await titles(), ['Snow', 'Sun']);
});
