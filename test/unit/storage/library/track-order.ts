// The order of an album's songs, and the numbers in file names that decide it where the tags don't.
import t from 'tap';
import { decodeHolding, encodeHolding } from '../../../../lib/music/song.ts';
import { byPosition, inPlayingOrder } from '../../../../storage/library/track-order.ts';
import { nameNumbersOf } from '../../../../storage/scanner/tags/name-numbers.ts';
import { file, type FileOptions, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const filesOf = (songs: FileOptions[]) =>
  songs.map((options, i) => file(`song ${i}`, { track: 0, durationMs: 100_000 + 10_000 * i, ...options }));

/** Checks that every kind of list has the songs in the given order. */
function isInOrder(songs: FileOptions[], claim: string) {
  const files = filesOf(songs);
  const library = libraryWith(files.toReversed());
  const tracks = [...library.songs];
  const lists = [
    inPlayingOrder(tracks).map(({ id }) => id),
    tracks.toSorted(byPosition).map(({ id }) => id),
    library.index.search('', { limit: 100 }),
  ];

  t.strictSame(lists, Array(3).fill(files.map(({ song }) => song)), claim);
  return inPlayingOrder(tracks);
}

const titled = (...titles: string[]) => titles.map((title) => ({ title }));

isInOrder(
  titled('Prologue', 'Storm', 'Epilogue').map((song, i) => ({ ...song, nameNumbers: [[2], [9], [10]][i] })),
  'without track numbers, the numbers in the names decide',
);
isInOrder(
  [{ track: 1, title: 'Z' }, ...[2, 3].map((number) => ({ track: 1, title: 'A', nameNumbers: [number] }))],
  'a name that begins with the shared track number counts as that number',
);
isInOrder(
  [1, 2, 3].map((track) => ({ track, nameNumbers: [9 - track] })),
  'distinct track numbers come before the names',
);
isInOrder(
  [
    { title: 'Z', releaseDate: '2024-05-03' },
    { title: 'A', releaseDate: '2024-11-01' },
  ],
  'full dates come next',
);
isInOrder(titled('Chapter 2', 'Chapter 10', 'chapter 11'), 'and titles last, by the value of their numbers');
isInOrder(
  [
    { disc: 0, nameNumbers: [8] },
    { disc: 1, nameNumbers: [9] },
    { disc: 2, track: 1, nameNumbers: [5] },
    { disc: 2, track: 2, nameNumbers: [4] },
  ],
  'each disc decides for itself',
);

const restarting = isInOrder(
  [1, 2].flatMap((half) => [1, 2].map((track) => ({ track, nameNumbers: [half, track] }))),
  'track numbers that start again give way to the names',
);
t.strictSame(
  restarting.map(({ shownTrack }) => shownTrack),
  [1, 2, 3, 4],
  'and lists count through, because music apps sort by these numbers',
);

const tied = isInOrder(
  [[9], [7], [8], [1]].map((nameNumbers, i) => ({ track: [1, 2, 2, 5][i], title: 'ZYXW'[i], nameNumbers })),
  'where most track numbers are distinct, the names only break ties',
);
t.strictSame(
  tied.map(({ shownTrack }) => shownTrack),
  [1, 2, 2, 5],
  'and lists keep those numbers',
);

t.test('a song that arrives later moves the others in the list of all songs', async (t) => {
  const files = filesOf(titled('C', 'B', 'A').map((song, i) => ({ ...song, nameNumbers: [i] })));
  const library = libraryWith(files.slice(1));
  putFiles(library, files[0]!.song, [files[0]!]);

  t.strictSame(
    library.index.search('', { limit: 9 }),
    files.map(({ song }) => song),
  );
});

t.test("the numbers are those of the file's name, unless it begins with its track number", async (t) => {
  const cases: [name: string, disc: number, track: number, numbers: number[]][] = [
    ['Chapter 12.mp3', 0, 0, [12]],
    ['Show 2024-05-03.m4a', 0, 1, [2024, 5, 3]],
    ['Tide_000.mp3', 0, 0, [0]],
    ['第１２章.mp3', 0, 0, [12]],
    ['Prologue.mp3', 0, 0, []],
    ['03 - Song 2.mp3', 0, 3, []],
    ['(03) Song.mp3', 0, 3, []],
    ['2-03 Song.mp3', 2, 3, []],
    ['02 Tide.mp3', 0, 1, [2]],
    ['02_02 Chapter.mp3', 0, 2, [2, 2]],
  ];
  for (const [name, disc, track, numbers] of cases) t.strictSame(nameNumbersOf(name, { disc, track }), numbers, name);
});

t.test('the numbers of any name fit into a register', async (t) => {
  const nameNumbers = nameNumbersOf(`${'9'.repeat(250)}.mp3`, { disc: 0, track: 0 });
  const description = file('long', { nameNumbers });

  t.strictSame(decodeHolding(description, encodeHolding(description)).details.nameNumbers, nameNumbers);
});
