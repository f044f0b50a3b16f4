// Concerts with one artist, name and set list are told apart by their dates.
import t from 'tap';
import { toAlbumJson } from '../../../../peer/library/album-json.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { albumIdOf } from '../../../../storage/library/names.ts';
import { concert, FIRST_NIGHT, SECOND_NIGHT } from '../../../fixtures/parts/concerts.ts';
import { deleted, deleteSong, libraryWith } from '../../../fixtures/parts/library.ts';

const albumsIn = (library: Library): string[] =>
  library
    .albums('name')
    .map((album) => `${toAlbumJson(album, library, undefined).version ?? 'whole'}: ${album.songs.size}`)
    .sort();

const BOTH = [...FIRST_NIGHT, ...SECOND_NIGHT];
const BASE = albumIdOf('Ida Marsh', 'Live');

t.test('two nights are two albums that show their dates, and no recording is on both', async (t) => {
  const library = libraryWith(BOTH);
  t.strictSame(albumsIn(library), ['1996-08-10: 4', '1996-08-11: 4']);
  for (const { song } of BOTH) t.strictSame(library.recordings.storedIds(song), [song]);

  const idsIn = (one: Library) => [one.album(BASE)?.id, ...one.albums('name').map(({ id }) => id)];
  t.strictSame(idsIn(libraryWith(BOTH.toReversed())), idsIn(library), 'in any order of arrival');
  t.equal(library.albumsUnder(BASE).length, 2);
});

t.test('nights that differ in every track show their dates too', async (t) => {
  const library = libraryWith([...FIRST_NIGHT, ...concert('1996-08-12', [9, 9, 9, 9])]);
  t.strictSame(albumsIn(library), ['1996-08-10: 4', '1996-08-12: 4']);
  t.equal(library.albumsUnder(BASE).length, 1, 'but they never were one album');
});

t.test('an album stays whole without two full dates, two folders and two contradictions', async (t) => {
  const datedBySong = (files: typeof BOTH, month: string) =>
    files.map((one, i) => ({ ...one, details: { ...one.details, releaseDate: `1996-${month}-1${i}` } }));
  const cases = {
    'two formats': [...FIRST_NIGHT, ...concert('1996-09-01', [0, 1, 0, 1], { codec: 'flac' })],
    'one contradiction': [...FIRST_NIGHT, ...concert('1996-08-11', [0, 1, 0, 30])],
    'one date': [...FIRST_NIGHT, ...concert('1996-08-10', [0, 1, 20, 30], { folder: 'other' })],
    'only a month': [...FIRST_NIGHT, ...concert('1996-09', [0, 1, 20, 30])],
    'one folder': [...FIRST_NIGHT, ...concert('1996-08-11', [0, 1, 20, 30], { folder: '1996-08-10' })],
    'a date for each song': [...datedBySong(FIRST_NIGHT, '01'), ...datedBySong(SECOND_NIGHT, '02')],
    'a disc for each night': [...FIRST_NIGHT, ...concert('1996-08-11', [0, 1, 20, 30], { disc: 2 })],
    'a replaced rip': [...FIRST_NIGHT.map(deleted), ...SECOND_NIGHT],
  };
  for (const [name, files] of Object.entries(cases))
    t.strictSame(
      libraryWith(files)
        .albums('name')
        .map(({ id }) => id),
      [BASE],
      name,
    );
});

t.test('another format joins its own night, with or without a date', async (t) => {
  for (const date of ['1996-08-11', '']) {
    const flac = concert(date, [0, 1, 20, 30], { codec: 'flac', folder: 'flac' });
    const library = libraryWith([...BOTH, ...flac]);
    t.equal(library.counts.albums, 2);
    t.strictSame(library.recordings.versionsOf(flac[0]!.song), [SECOND_NIGHT[0]!.song]);
  }
});

t.test('the id of an edition leads to both its nights, and the ids of other editions stay', async (t) => {
  const others = [...concert('1996-12-01', [9, 9, 9, 9]), ...concert('2001-01-01', [50, 50, 50, 50], { year: 2001 })];
  const idOf = (library: Library, files: typeof BOTH) => library.song(files[0]!.song)!.album!.of.id;
  const before = libraryWith(
    [...BOTH, ...others].map((one) => ({ ...one, details: { ...one.details, releaseDate: '' } })),
  );
  const after = libraryWith([...BOTH, ...others]);

  t.equal(idOf(before, FIRST_NIGHT), idOf(before, SECOND_NIGHT));
  t.strictSame(
    new Set(after.albumsUnder(idOf(before, FIRST_NIGHT)).map(({ id }) => id)),
    new Set([idOf(after, FIRST_NIGHT), idOf(after, SECOND_NIGHT)]),
  );
  for (const files of [others, others.slice(4)]) t.equal(idOf(after, files), idOf(before, files));
});

t.test("a night's id outlasts the other night", async (t) => {
  const library = libraryWith(BOTH);
  const { id } = library.song(FIRST_NIGHT[0]!.song)!.album!.of;
  t.equal(library.albumsUnder(BASE).length, 2);
  for (const { song } of SECOND_NIGHT) deleteSong(library, song);
  t.equal(library.album(id)?.id, BASE);
  t.strictSame(albumsIn(library), ['whole: 4']);
});

t.test("a new edit stays on its night, and an earlier one under the audio's id still shows on both", async (t) => {
  const first = FIRST_NIGHT[0]!.song;
  const second = SECOND_NIGHT[0]!.song;
  const editedUnder = (id: string, madeFor: typeof first | undefined, correction: object) =>
    libraryWith(BOTH, {
      of: (scope) =>
        scope.ids.some((one) => one === id && scope.includes(one, { at: 1, madeFor })) ? correction : undefined,
    });
  const titlesIn = (library: Library) => [first, second].map((id) => library.song(id)?.title);
  const { id, madeFor } = libraryWith(BOTH).recordings.correctionTarget(first);

  t.strictSame(titlesIn(editedUnder(id, madeFor, { title: 'Egret' })), ['Egret', 'Heron']);
  t.strictSame(titlesIn(editedUnder(first, madeFor, { title: 'Egret' })), ['Egret', 'Egret']);
  t.strictSame(editedUnder(id, madeFor, { album: 'Saturday' }).recordings.storedIds(first), [first]);
});
