// Albums without an album artist whose songs are duets, or lie in the folders of their own artists.
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { integerBetween, seededRandom } from '../../../../lib/random.ts';
import { NAMESAKE_SONGS_MAX } from '../../../../storage/library/grouping/scattered-albums.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { albumIdOf, artistIdOf, editionIdOf, VARIOUS_ARTISTS } from '../../../../storage/library/names.ts';
import { restore, sectionsOf } from '../../../../storage/library/snapshot/archive.ts';
import { effort } from '../../../fixtures/effort.ts';
import {
  deleted,
  emptyLibrary,
  file,
  type FileOptions,
  libraryWith,
  putFiles,
} from '../../../fixtures/parts/library.ts';

/** Files each song under its artist, unless the options name a folder. An empty artist leaves a track out. */
const filed = (album: string, artists: readonly string[], options: FileOptions = {}): FileDescription[] =>
  artists.flatMap((artist, i) => {
    const folder = `${artist}/${album} ${options.codec}`;
    const title = `${artist} ${options.disc ?? 1}.${i + 1}`;
    const tags = { title, album, artist, track: i + 1, tracks: artists.length, year: 2004, folder, ...options };
    return artist === '' ? [] : file(JSON.stringify(tags), tags);
  });

const listed = (library: Library): string[] =>
  library.albums('artist').map(({ facts, name, songs }) => `${facts.artist}: ${name}, ${songs.size}`);
const albumsOf = (...files: readonly FileDescription[][]): string[] => listed(libraryWith(files.flat()));

const FERRY = ['Mia Fern', 'Mia Fern', 'Mia Fern & Una Vale', 'Mia Fern'];
const HARBOUR = ['Ola Birch', 'Pim Gale', 'Quin Hart', 'Ros Ives', 'Sol Jay'];
const inOneFolder = (artists: readonly string[]): string[] =>
  albumsOf(filed('Company', artists, { folder: 'Company' }));

t.test('duets in one folder leave an album with its artist', async (t) => {
  t.same(inOneFolder(['Kit', 'Kit & Una', 'Kit, Bo', 'Kit x Pia', 'Jo and Kit', 'Kit with Al']), ['Kit: Company, 6']);
  t.same(inOneFolder(['Kit', 'Kit & Una']), ['Kit: Company, 2']);
  t.same(
    inOneFolder(['Kit Moss & Una', 'Kit Moss & Bo', 'Kit Moss x Pia']),
    ['Kit Moss: Company, 3'],
    'without a solo',
  );
  t.same(inOneFolder(['Kit', 'Kit & Una', 'Bo', 'Pia']), ['Various Artists: Company, 4'], 'half is not most');
});

t.test('a name that only looks like a duet stays whole', async (t) => {
  const duo = 'Simon & Garfunkel';
  t.same(inOneFolder([duo, duo, duo, 'Simon']), [`${duo}: Company, 4`]);
  t.same(inOneFolder([duo, duo, `${duo} x Pia`, `${duo} & Bo`]), [`${duo}: Company, 4`]);
  t.same(inOneFolder(['Bach, Anna', 'Bach, Carl', 'Bach, Johann']), ['Various Artists: Company, 3']);
  t.same(inOneFolder(['Al & the Big Band', 'Bo & the Big Band', 'Jo & the Big Band']), ['Various Artists: Company, 3']);
});

t.test('songs in different folders stay apart unless year and total agree and no number repeats', async (t) => {
  const ann = filed('Home', ['Ann', 'Ann', '', '']);
  const apart = ['Ann: Home, 2', 'Ben: Home, 2'];
  t.same(albumsOf(ann, filed('Home', ['', '', 'Ben', 'Ben'])), ['Various Artists: Home, 4']);
  t.same(albumsOf(ann, filed('Home', ['', '', 'Ben', 'Ben'], { year: 2005 })), apart);
  t.same(albumsOf(ann, filed('Home', ['', '', 'Ben', 'Ben', ''])), apart);
  t.same(albumsOf(ann, filed('Home', ['', 'Ben', 'Ben', ''])), apart);
  t.same(albumsOf(filed('Home', ['Ann', 'Ann', 'Ben', 'Ben'], { tracks: 0 })), apart);
  t.same(albumsOf(filed('Home', ['Ann', 'Ann', 'Ben', 'Ben'], { year: 0 })), apart);
});

t.test("different artists' greatest hits stay apart even if no number repeats, but each keeps its duets", async (t) => {
  t.same(albumsOf(filed('Greatest Hits', ['Ann', 'Ann', 'Ben', 'Ben', 'Una & Ann'])), [
    'Ann: Greatest Hits, 3',
    'Ben: Greatest Hits, 2',
  ]);
});

t.test('a complete album with the same name, year and total keeps no other apart', async (t) => {
  t.same(albumsOf(filed('Nights', HARBOUR), filed('Nights', Array(5).fill('Ann'))), [
    'Ann: Nights, 5',
    'Various Artists: Nights, 5',
  ]);
});

t.test('an album in two formats is one album, however each is filed', async (t) => {
  t.same(albumsOf(filed('Ferry', FERRY), filed('Ferry', FERRY, { codec: 'flac' })), ['Mia Fern: Ferry, 4']);
  t.same(albumsOf(filed('Nights', HARBOUR), filed('Nights', HARBOUR, { codec: 'flac', folder: 'Nights' })), [
    'Various Artists: Nights, 5',
  ]);
});

t.test('each disc has its own total', async (t) => {
  const first = filed('Nights', ['Ann', 'Ann', 'Ann', 'Ben'], { disc: 1 });
  t.same(albumsOf(first, filed('Nights', HARBOUR, { disc: 2 })), ['Various Artists: Nights, 9']);
});

t.test('a song joins the album artist that others name, but two album artists stay apart', async (t) => {
  const named = filed('Home', ['Ann', '', ''], { albumArtist: 'The Choir' });
  t.same(albumsOf(named, filed('Home', ['', 'Ben', 'Cleo'])), ['The Choir: Home, 3']);
  t.same(albumsOf(named, filed('Home', ['', 'Ben', ''], { albumArtist: 'Ben' })), [
    'Ben: Home, 1',
    'The Choir: Home, 1',
  ]);
});

t.test('no song is parted from the rest of its folder', async (t) => {
  const ann = [...filed('Home', ['Ann', '', '']), ...filed('Home', ['', 'Ann', ''], { year: 1999 })];
  t.same(albumsOf(ann, filed('Home', ['', '', 'Ben'])).slice(0, 1), ['Ann: Home, 2']);
});

t.test('deleting songs neither splits an album nor changes its id', async (t) => {
  const files = filed('Nights', HARBOUR);
  const library = libraryWith(files);
  for (const [i, gone] of files.slice(1).entries()) {
    putFiles(library, gone.song, [deleted(gone)]);
    t.same(listed(library), [`Various Artists: Nights, ${4 - i}`]);
  }

  t.same(albumsOf(files.slice(1)), ['Various Artists: Nights, 4'], 'nor does a song that was never there');
  t.same(albumsOf(files, filed('Nights', ['Ann', '', '', '', '']).map(deleted)), ['Various Artists: Nights, 5']);
});

t.test('the ids of the separate albums, and of Various Artists, lead to the joined ones', async (t) => {
  const company = filed('Company', ['Kit', 'Kit & Una', 'Kit, Bo', 'Kit'], { folder: 'Company' });
  const library = libraryWith([...company, ...filed('Ferry', FERRY)]);
  const various = albumIdOf(VARIOUS_ARTISTS, 'Company');
  const duet = albumIdOf('Mia Fern & Una Vale', 'Ferry');
  for (const [former, current] of [
    [various, albumIdOf('Kit', 'Company')],
    [editionIdOf(various, '2004'), albumIdOf('Kit', 'Company')],
    [duet, albumIdOf('Mia Fern', 'Ferry')],
    [editionIdOf(duet, '2004'), albumIdOf('Mia Fern', 'Ferry')],
  ] as const) {
    t.equal(library.album(former)?.id, current);
    t.ok(library.formerIds(current).includes(former));
  }
  t.equal(library.artist(artistIdOf(VARIOUS_ARTISTS))?.name, 'Kit');
  t.equal(library.artist(artistIdOf('Mia Fern & Una Vale'))?.songs.size, 1);

  const harbour = libraryWith(filed('Nights', HARBOUR));
  for (const artist of HARBOUR) t.equal(harbour.album(albumIdOf(artist, 'Nights'))?.songs.size, 5);
});

t.test('among too many albums with one name and year none is joined, whichever came first', async (t) => {
  const library = libraryWith(filed('Greatest Hits', FERRY));
  const others = Array.from({ length: NAMESAKE_SONGS_MAX }, (_, i) => filed('Greatest Hits', [`Band ${i}`])).flat();
  const origin = library.song(filed('Greatest Hits', FERRY)[0]!.song)!.addedBy!;
  for (const description of others) library.put(description.song, [{ origin, description }]);
  Array.from(library.regroup());
  t.equal(library.counts.albums, NAMESAKE_SONGS_MAX + 2);

  for (const { song } of others) library.put(song, []);
  Array.from(library.regroup());
  t.same(listed(library), ['Mia Fern: Greatest Hits, 4']);
});

t.test('albums depend neither on the order of changes nor on restarts', async (t) => {
  const seed = Number(process.env['SEED'] ?? 7);
  const random = seededRandom(seed);
  const one = <T>(of: readonly T[]): T => of[integerBetween(random, 0, of.length - 1)] as T;
  const contents = (library: Library): string =>
    JSON.stringify(
      library.albums('name').map((each) => [each.id, each.formerIds, [...each.songs].map(({ id }) => id).sort()]),
    );
  const files = new Map<string, FileDescription>();
  let library = emptyLibrary();

  for (let change = 0; change < effort({ short: 400, long: 10_000 }); change++) {
    const artist = one(['Ann', 'Ann', 'Ann & Ben', 'Ann x Cleo', 'Ben', 'Cleo']);
    const made = file(`${integerBetween(random, 0, 7)}`, {
      artist,
      album: one(['Home', 'Home', 'Home', 'Live']),
      albumArtist: one(['', '', '', '', '', 'Ann', 'VA']),
      folder: one([artist, artist, 'Music', '']),
      track: integerBetween(random, 1, 9),
      disc: one([0, 0, 2]),
      tracks: one([9, 9, 9, 10, 0]),
      year: one([2004, 2004, 2004, 2005]),
    });
    const next = random() < 0.25 ? deleted(made) : made;
    files.set(next.song, next);
    putFiles(library, next.song, [next]);

    if (change % 10 === 0) {
      const sections = structuredClone(sectionsOf(library));
      library = emptyLibrary();
      restore(library, sections);
    }
    const fresh = contents(libraryWith([...files.values()].reverse()));
    if (contents(library) !== fresh) return void t.equal(contents(library), fresh, `seed ${seed}, change ${change}`);
  }
  t.pass();
});
