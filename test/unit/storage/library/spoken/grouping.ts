// Books and shows as people have them on their disks: each is scanned, and then grouped by a library.
import { join } from 'node:path';
import t from 'tap';
import type { FileDescription } from '../../../../../lib/music/song.ts';
import type { Correction } from '../../../../../storage/library/correction.ts';
import { mergedAs, splitAs } from '../../../../../storage/library/manual-grouping.ts';
import { albumIdOf } from '../../../../../storage/library/names.ts';
import { fingerprintsOfNinth } from '../../../../fixtures/parts/fingerprints.ts';
import { splitPart } from '../../../../../storage/library/spoken/part-numbers.ts';
import { inPlayingOrder } from '../../../../../storage/library/track-order.ts';
import { type Fields, flacFile, scannerIn } from '../../../../fixtures/music/tagged-files.ts';
import { deleted, file, libraryWith, putFiles } from '../../../../fixtures/parts/library.ts';

const CHAPTERS = { CHAPTER001: '0:00:00.000', CHAPTER002: '0:00:00.100' };
const ARTIST = 'Ona Quill';
let frequency = 200;

/** Each file is 5 seconds longer than the last. */
async function scanned(files: Record<string, Fields>): Promise<FileDescription[]> {
  const scan = scannerIn(t.testdir({}));
  const descriptions = [];
  for (const [name, fields] of Object.entries(files)) {
    const description = await scan(`${name}.flac`, flacFile(fields, (frequency += 1)));
    descriptions.push({ ...description, durationMs: 60_000 + 5_000 * descriptions.length });
  }
  return descriptions;
}

type Library = ReturnType<typeof libraryWith>;

const shelfOf = (library: Library): string[] =>
  library
    .albums('name')
    .map((album) => `${album.name}: ${inPlayingOrder(album.songs).map(({ title }) => title)}`)
    .sort();

const idsOf = (library: Library): string[] => library.albums('name').map(({ id }) => id);

/** Also checks that the order of arrival makes no difference, and that no id is lost while the files arrive. */
async function shelve(claim: string, files: Record<string, Fields>, expected: string[]) {
  const descriptions = await scanned(files);
  const library = libraryWith(descriptions);
  t.strictSame(shelfOf(library), expected, claim);
  t.strictSame(idsOf(libraryWith(descriptions.toReversed())), idsOf(library), 'in any order');

  const earlier = descriptions.flatMap((_, i) => [
    ...idsOf(libraryWith(descriptions.slice(0, i))),
    ...idsOf(libraryWith(descriptions.slice(i))),
  ]);
  t.strictSame(
    earlier.filter((id) => !library.album(id)),
    [],
    'earlier ids lead to it',
  );
  return { descriptions, library };
}

const edited = (descriptions: FileDescription[], corrections: (Correction | undefined)[]): Library =>
  libraryWith(descriptions, { of: ({ ids }) => corrections[descriptions.findIndex(({ song }) => ids.includes(song))] });

const book = (TITLE: string, ALBUM: string, more: Fields = {}): Fields => ({ TITLE, ALBUM, ARTIST, ...more });
const whole = (TITLE: string, ALBUM: string, more: Fields = {}): Fields => book(TITLE, ALBUM, { ...CHAPTERS, ...more });

const fleet = await shelve(
  'whole books whose album is their series are named by their titles',
  {
    'Audiobooks/Fleet/We Sail/We Sail': whole('We Sail', 'Fleet', { TRACKNUMBER: '1' }),
    'Audiobooks/Fleet/We Land/We Land': whole('We Land', 'Fleet', { TRACKNUMBER: '2' }),
    'Audiobooks/Fleet/We Stay/We Stay': whole('We Stay', 'Fleet'),
  },
  ['We Land: We Land', 'We Sail: We Sail', 'We Stay: We Stay'],
);
t.strictSame([...fleet.library.songs].map(({ tags }) => tags.album).sort(), ['We Land', 'We Sail', 'We Stay']);

const merge = { edition: mergedAs(`${ARTIST}\nFleet\n`) };
t.match(shelfOf(edited(fleet.descriptions, [merge, merge])), [/^Fleet: We Sail,We Land$/, /We Stay$/], 'a merge wins');
const renamed = { album: 'Voyage' };
t.equal(shelfOf(edited(fleet.descriptions, [renamed, renamed]))[1], 'Voyage: We Sail,We Land', 'and so does an edit');

const sailId = fleet.library.song(fleet.descriptions[0]!.song)!.album!.of.id;
for (const gone of fleet.descriptions.slice(1)) putFiles(fleet.library, gone.song, [deleted(gone)]);
t.match(fleet.library.album(sailId)?.songs.size, 1, "a book's id outlasts the rest of its series");

await shelve(
  'untagged whole books in the folder of a series',
  { 'Audiobooks/Bo Lund/Armada/01 - Out': CHAPTERS, 'Audiobooks/Bo Lund/Armada/02 - Home': CHAPTERS },
  ['Home: Home', 'Out: Out'],
);
await shelve(
  'a whole book stays apart from the same book in many files',
  {
    'Audiobooks/Lamp/Lamp': whole('Lamp', 'Lamp', { TRACKNUMBER: '1' }),
    'Audiobooks/Lamp (MP3)/01': book('Wick', 'Lamp', { TRACKNUMBER: '1' }),
    'Audiobooks/Lamp (MP3)/02': book('Oil', 'Lamp', { TRACKNUMBER: '2' }),
  },
  ['Lamp: Lamp', 'Lamp: Wick,Oil'],
);
await shelve(
  'two whole readings stay apart',
  { 'Audiobooks/A/Lamp (1999)': whole('Lamp', 'Lamp'), 'Audiobooks/B/Lamp (2015)': whole('Lamp', 'Lamp') },
  ['Lamp: Lamp', 'Lamp: Lamp'],
);

const numberings: [string, Fields, string, Fields, string][] = [
  ['D/a', whole('Day', 'Dome', { TRACKNUMBER: '1' }), 'D/b', whole('Night', 'Dome', { TRACKNUMBER: '2' }), 'Day,Night'],
  ['D/a', whole('Dome, Part One', 'Dome'), 'E/b', whole('Dome, Part Two', 'Dome'), 'Dome, Part One,Dome, Part Two'],
  ['D/Dome-1', whole('Dome', 'Dome'), 'D/Dome-2', whole('Dome', 'Dome'), 'Dome,Dome'],
  ['D/CD1/a', whole('Day', 'Dome'), 'D/CD2/b', whole('Night', 'Dome'), 'Day,Night'],
];
for (const [first, firstTags, second, secondTags, titles] of numberings) {
  const files = { [`Audiobooks/${first}`]: firstTags, [`Audiobooks/${second}`]: secondTags };
  await shelve(`files with chapters are parts if their numbers say so: ${second}`, files, [`Dome: ${titles}`]);
}

const inFolders = (tagsOf: (folder: number, track: number) => Fields, top = 'Audiobooks/Ona Quill/The Ford') =>
  Object.fromEntries(
    [1, 2, 10].flatMap((folder) => [1, 2].map((track) => [`${top}/${folder}/0${track}`, tagsOf(folder, track)])),
  );
const numbered = (album: string, folder: number, track: number, more: Fields = {}): Fields =>
  book(`${folder}.${track}`, album, { TRACKNUMBER: `${track}`, ...more });

await shelve(
  'numbered subfolders are one book, in their order',
  inFolders((folder, track) => numbered('The Ford', folder, track, { DISCNUMBER: '1' })),
  ['The Ford: 1.1,1.2,2.1,2.2,10.1,10.2'],
);
const untagged = await scanned(inFolders(() => ({})));
t.strictSame(shelfOf(libraryWith(untagged)), ['The Ford: 01,02,01,02,01,02'], 'also without tags');
t.equal(untagged[0]?.tags.artist, ARTIST);
await shelve(
  'unless they hold different books',
  inFolders((folder, track) => numbered(['', 'Ebb', 'Flow'][folder] ?? 'Neap', folder, track)),
  ['Ebb: 1.1,1.2', 'Flow: 2.1,2.2', 'Neap: 10.1,10.2'],
);

const inParts = (top: string, name: (part: number) => string) =>
  Object.fromEntries(
    [1, 2].flatMap((part) =>
      [1, 2].map((track) => [`${top}/${track}${'ba'[part - 1]}`, numbered(name(part), part, track)]),
    ),
  );
const weir = await shelve(
  'albums that are equal apart from a part number are one book',
  inParts('Audiobooks/The Weir', (part) => `The Weir (Part ${part} of 2)`),
  ['The Weir: 1.1,1.2,2.1,2.2'],
);
const split = { edition: splitAs('Second half') };
t.equal(shelfOf(edited(weir.descriptions, [undefined, undefined, split, split])).length, 2, 'a split wins');

await shelve(
  'but not directly in Audiobooks',
  inParts('Audiobooks', (part) => `Weir, Part ${part}`),
  ['Weir, Part 1: 1.1,1.2', 'Weir, Part 2: 2.1,2.2'],
);
await shelve(
  'and not in music',
  inParts('Ona Quill/Hits', (part) => `Hits, Part ${part}`),
  ['Hits, Part 1: 1.1,1.2', 'Hits, Part 2: 2.1,2.2'],
);
await shelve(
  "a file without an album joins its folder's book",
  {
    'Audiobooks/Ford, The/01': book('Bank', 'The Ford', { TRACKNUMBER: '1' }),
    'Audiobooks/Ford, The/02': { TITLE: 'Stones', ARTIST: 'Nell Ash' },
  },
  ['The Ford: Bank,Stones'],
);
await shelve(
  'files without albums are joined outside Audiobooks too',
  {
    'Car/Ford/01': { TITLE: 'Bank', ARTIST, GENRE: 'Audiobook' },
    'Car/Ford/02': { TITLE: 'Stones', ARTIST, GENRE: 'Audiobook' },
  },
  ['Ford: Bank,Stones'],
);

const read = (NARRATOR: string, TITLE: string): Fields => book(TITLE, 'Tales', { NARRATOR });
await shelve(
  "two narrators' readings stay apart",
  {
    'Audiobooks/Ash/a': read('Nell Ash', 'Wick'),
    'Audiobooks/Ash/b': read('Nell Ash', 'Oil'),
    'Audiobooks/Birch/a': read('Rob Birch', 'Tale 1'),
    'Audiobooks/Birch/b': read('Rob Birch', 'Tale 2'),
  },
  ['Tales: Oil,Wick', 'Tales: Tale 1,Tale 2'],
);
await shelve(
  'a book with a narrator for each story holds together',
  { 'Audiobooks/Tales/a': read('Nell Ash', 'Oil'), 'Audiobooks/Tales/b': read('Rob Birch', 'Wick') },
  ['Tales: Oil,Wick'],
);

const episodes = (folder: (i: number) => string, tagsOf: (i: number) => Fields): Record<string, Fields> =>
  Object.fromEntries(
    [...'ABCD'].map((TITLE, i) => [
      join(folder(i), TITLE),
      { TITLE, ARTIST, DATE: `${2023 + (i >> 1)}-0${i + 1}-05`, ...CHAPTERS, ...tagsOf(i) },
    ]),
  );
const inShow = (): string => 'Podcasts/Night Desk';
const SHOW = ['Night Desk: A,B,C,D'];

await shelve(
  "seasons don't split a show, and an episode with chapters is no book",
  episodes(inShow, (i) => ({ ALBUM: 'Night Desk', TRACKNUMBER: `${(i % 2) + 1}` })),
  SHOW,
);
const changing = await shelve(
  "a show's folder joins episodes whose album and artist change",
  episodes(inShow, (i) => ({ ALBUM: i === 1 ? 'The Desk Podcast' : 'Night Desk', ARTIST: i > 2 ? 'Guest' : ARTIST })),
  SHOW,
);
t.equal(idsOf(changing.library)[0], albumIdOf(ARTIST, 'Night Desk'), 'under the id that most of them had');
t.strictSame(
  shelfOf(edited(changing.descriptions, [{ album: 'Extras' }])),
  ['Extras: A', 'Night Desk: B,C,D'],
  'an edit takes an episode out of the show',
);
t.strictSame(
  shelfOf(edited(changing.descriptions, Array(4).fill({ album: 'Desk' }))),
  ['Desk: A,B,C,D'],
  'and renaming the show keeps it whole',
);
await shelve(
  'subfolders for seasons and years belong to the show',
  episodes(
    (i) => `${inShow()}/${['Season 1', 'Season 2', '2024', '2024'][i]}`,
    (i) => ({ ALBUM: i === 1 ? 'Night Desk S2' : 'Night Desk' }),
  ),
  SHOW,
);
await shelve(
  'a show whose albums repeat its titles is named after its artist',
  episodes(inShow, (i) => ({ ALBUM: 'ABCD'[i]! })),
  [`${ARTIST}: A,B,C,D`],
);
for (const folder of ['Podcasts', 'Podcasts/2024', 'gPodder/Downloads', '']) {
  await shelve(
    `episodes directly in ${folder || 'a music folder'} go by their tags`,
    episodes(
      () => folder,
      (i) => ({ ALBUM: i < 2 ? 'Laugh Hour' : 'Night Desk', GENRE: 'Podcast' }),
    ),
    ['Laugh Hour: A,B', 'Night Desk: C,D'],
  );
}

const mixed = episodes(
  () => 'Podcasts/To listen',
  (i) => (i < 2 ? { ALBUM: 'Laugh Hour', ARTIST: 'Bo Lund' } : { ALBUM: 'Night Desk', ARTIST }),
);
t.strictSame(
  shelfOf(libraryWith(await scanned(mixed))),
  ['Laugh Hour: A,B', 'Night Desk: C,D'],
  'shows with other albums and artists stay apart in one folder',
);

/** A later copy of a file, which is the one that the library shows. */
const copyIn = (folder: string, one: FileDescription): FileDescription => ({
  ...one,
  details: { ...one.details, folder, changedMs: one.details.changedMs + 1 },
});
for (const [claim, { descriptions }, copied, expected] of [
  ['half of a book', weir, weir.descriptions.slice(2), ['The Weir: 1.1,1.2,2.1,2.2']],
  ['an episode with odd tags', changing, changing.descriptions.slice(1, 2), SHOW],
] as const) {
  const all = [...descriptions, ...copied.map((one) => copyIn('elsewhere', one))];
  for (const files of [all, all.toReversed()])
    t.strictSame(shelfOf(libraryWith(files)), expected, `a copy of ${claim} takes nothing out of its folder`);
}

const others = await scanned(
  episodes(
    () => 'Podcasts/Laugh Hour',
    (i) => ({ TITLE: 'WXYZ'[i]!, ALBUM: 'Laugh Hour' }),
  ),
);
const forTheCar = [changing.descriptions[0]!, others[0]!].map((one) => copyIn('car', one));
t.strictSame(
  shelfOf(libraryWith([...changing.descriptions, ...others, ...forTheCar])),
  ['Laugh Hour: W,X,Y,Z', ...SHOW],
  'a folder with copies from two shows joins neither',
);

const loose = [
  file('Lamp', { album: 'Lamp', genre: ['Audiobook'], folder: ARTIST, hasOwnFolder: true }),
  file('Gale', { album: 'Gale', genre: ['Audiobook'], folder: ARTIST, hasOwnFolder: true, guessed: ['album'] }),
];
t.strictSame(shelfOf(libraryWith(loose)), ['Gale: Gale', 'Lamp: Lamp'], "an M4B doesn't join its author's other book");

const subtitled = await shelve(
  'subtitles stay out of the titles of books, while songs keep their versions',
  {
    'Audiobooks/Gale/a': book('Gale', 'Gale', { SUBTITLE: 'A Novel' }),
    'Reeds/a': book('Rush', 'Reeds', { SUBTITLE: 'Live' }),
  },
  ['Gale: Gale', 'Reeds: Rush (Live)'],
);
const asReleased = {
  ...subtitled.descriptions[0]!,
  tags: { ...subtitled.descriptions[0]!.tags, title: 'Gale (A Novel)' },
};
const retitled = { title: 'Storm', replaced: { title: fingerprintsOfNinth('title', [asReleased]) } };
t.equal(
  shelfOf(edited(subtitled.descriptions, [retitled]))[0],
  'Gale: Storm',
  'an edit of the longer title still applies',
);

for (const [text, name, part] of [
  ['The Weir (Part 1 of 2)', 'The Weir', 1],
  ['Dome, Pt. II', 'Dome', 2],
  ['Das Wehr - Teil 3', 'Das Wehr', 3],
  ['Dome [2/3]', 'Dome', 2],
  ['Part 4', 'Part 4', 4],
  ['The Better Part of Valour', 'The Better Part of Valour', 0],
  ['Counterpart 2', 'Counterpart 2', 0],
] as const)
  t.strictSame(splitPart(text), { name, part }, text);
