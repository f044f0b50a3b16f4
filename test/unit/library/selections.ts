// Cached lists of albums, artists and songs: they match a plain filter, and follow changes of the library.
import * as fc from 'fast-check';
import t from 'tap';
import { mix } from '../../../lib/mix.ts';
import { toArtistJson } from '../../../peer/library/album-json.ts';
import { followingByKey } from '../../../peer/library/following.ts';
import {
  albumCountsByGenre,
  type AlbumFilter,
  drawSongs,
  selectAlbums,
  shuffleOf,
  songsOfGenre,
  wholeWorksOfGenre,
} from '../../../peer/library/selections.ts';
import type { Album, Artist } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { findableWords, matching } from '../../../storage/library/matching.ts';
import { artistIdOf, genreIdOf } from '../../../storage/library/names.ts';
import {
  albumFiles,
  audioNamed,
  deleteSong,
  file,
  type FileOptions,
  libraryWith,
  putFiles,
} from '../../fixtures/parts/library.ts';

const JAZZ = genreIdOf('Jazz');
const FOLK = genreIdOf('Folk');
const SONGS: Readonly<Record<string, FileOptions>> = {
  a1: { album: 'A', year: 2001, genre: ['Jazz'] },
  a2: { album: 'A', year: 2001, genre: ['Jazz', 'Folk'], track: 2 },
  b1: { album: 'B', year: 2005, genre: ['Folk'], artist: 'Nora Feld' },
  c1: { album: 'C', year: 2010, genre: ['Jazz'] },
  lone: { album: '', year: 2003, genre: ['Jazz'] },
};
const small = (): Library => libraryWith(Object.entries(SONGS).map(([name, options]) => file(name, options)));
const put = (library: Library, name: string, options: FileOptions): unknown =>
  putFiles(library, audioNamed(name), [file(name, options)]);
const idsOf = (...songs: readonly string[]): string[] => songs.map(audioNamed).sort();
const names = (albums: readonly Album[]): string => albums.map(({ name }) => name).join();

t.test('each filter has its own list of albums, however often it is asked for', async (t) => {
  const library = small();
  const cases: readonly (readonly [AlbumFilter, string])[] = [
    [{}, 'C,B,A'],
    [{ otherSongs: true }, 'C,B,Other songs,A'],
    [{ genre: JAZZ }, 'C,A'],
    [{ genre: FOLK }, 'B,A'],
    [{ genre: genreIdOf('Polka') }, ''],
    [{ artist: artistIdOf('Nora Feld') }, 'B'],
    [{ years: { from: 2001, to: 2005 } }, 'A,B'],
    [{ years: { from: 2005, to: 2001 } }, 'B,A'],
    [{ years: { from: 2002, to: 2020 }, genre: JAZZ, otherSongs: true }, 'Other songs,C'],
  ];
  for (const [filter, expected] of [...cases, ...cases])
    t.equal(names(selectAlbums(library, 'year', filter)), expected, JSON.stringify(filter));
  t.equal(names(selectAlbums(library, 'name', {})), 'A,B,C');
  t.equal(names(selectAlbums(libraryWith([file('x', { album: 'X' })]), 'name', {})), 'X', 'another library');
});

t.test('every cached list follows added, retagged and deleted songs', async (t) => {
  const library = small();
  const look = (): unknown => ({
    albums: names(selectAlbums(library, 'name', { genre: JAZZ })),
    shuffled: shuffleOf(library, { genre: JAZZ }).size,
    count: albumCountsByGenre(library).get(library.genre(JAZZ) as never),
    songs: songsOfGenre(library, JAZZ, { offset: 0, limit: 10 }).map(({ id }) => id),
    drawn: [...drawSongs(library, { genre: JAZZ, years: {} })].sort(),
    ofArtist: toArtistJson(library.artist(artistIdOf('Ida Marsh')) as Artist, library, undefined).songs,
  });
  const expected = (albums: readonly string[], songs: readonly string[], ofArtist: number): unknown => {
    const count = albums.length;
    const ids = idsOf(...songs);
    return { albums: albums.join(), shuffled: count, count, songs: ids, drawn: ids, ofArtist };
  };
  t.same(look(), expected(['A', 'C'], ['a1', 'a2', 'c1', 'lone'], 4));
  put(library, 'd1', { album: 'D', genre: ['Jazz'] });
  t.same(look(), expected(['A', 'C', 'D'], ['a1', 'a2', 'c1', 'd1', 'lone'], 5));
  put(library, 'c1', { album: 'C', genre: ['Folk'] });
  t.same(look(), expected(['A', 'D'], ['a1', 'a2', 'd1', 'lone'], 5));
  deleteSong(library, audioNamed('d1'));
  t.same(look(), expected(['A'], ['a1', 'a2', 'lone'], 4));
});

t.test('random songs respect the filter, and any of them can come first', async (t) => {
  const library = small();
  const drawn = (years: { from?: number; to?: number }, genre?: string): string[] =>
    [...drawSongs(library, { genre, years })].sort();
  t.same(drawn({ from: 2003 }), idsOf('b1', 'c1', 'lone'));
  t.same(drawn({ to: 2003 }), idsOf('a1', 'a2', 'lone'));
  t.same(drawn({ to: 2003 }, FOLK), idsOf('a2'));
  t.same(drawn({}, genreIdOf('Polka')), []);
  const firsts = Array.from({ length: 500 }, () => drawSongs(library, { years: {} }).next().value);
  t.same([...new Set(firsts)].sort(), idsOf(...Object.keys(SONGS)));
});

t.test('the start of a random order of albums is the start of the fully sorted order', async (t) => {
  const library = libraryWith(Array.from({ length: 300 }, (_, i) => file(`song ${i}`, { album: `Album ${i}` })));
  const shuffle = shuffleOf(library, {});
  const wrong: string[] = [];
  for (let seed = 0; seed < 200; seed++) {
    const keyOf = ({ number }: Album): number => mix(number ^ mix(seed));
    const all = library.albums('name').toSorted((a, b) => keyOf(a) - keyOf(b));
    for (const count of [0, 1, 6, 20, 50, 299, 300, 301, Number.MAX_SAFE_INTEGER, Infinity])
      if (names(shuffle.first(count, seed)) !== names(all.slice(0, count))) wrong.push(`${count} with seed ${seed}`);
  }
  t.same(wrong, []);
  t.same(shuffleOf(libraryWith([]), {}).first(10, 1), []);
});

t.test('only the most recently used lists are kept', async (t) => {
  const cached = followingByKey<string>(2);
  const library = small();
  let computed = '';
  for (const key of 'abacab') cached(library, key, { build: () => (computed += key), update: (value) => value });
  t.equal(computed, 'abcb');
});

t.test('the index of words finds exactly the names that have a word starting with each typed one', async (t) => {
  const word = fc.string({ unit: fc.constantFrom(...'bcж7'), minLength: 1, maxLength: 3 });
  const text = fc.array(word, { minLength: 1, maxLength: 3 }).map((words) => words.join(' '));
  let hits = 0;
  await fc.assert(
    fc.property(fc.array(text, { maxLength: 40, size: 'max' }), text, (texts, query) => {
      const things = texts.map((name) => ({ name, words: findableWords(name) }));
      const expected = things.filter(({ words }) => query.split(' ').every((typed) => words.includes(` ${typed}`)));
      const found = matching(things, query, 1);
      hits += found.length;
      return found.length === expected.length && expected.every((thing) => found.includes(thing));
    }),
    { numRuns: 500 },
  );
  t.ok(hits > 0);
});

t.test("a genre's pages have whole works in order, and each song once", async (t) => {
  const library = libraryWith([
    ...albumFiles([...'12345'], { album: 'Suite', works: ['Suite'], genre: ['Jazz'] }),
    ...albumFiles([...'abcd'], { album: 'Songs', genre: ['Jazz'] }),
    file('x', { album: 'Suite', works: ['Suite'], genre: ['Folk'], track: 6 }),
  ]);
  const titles = (offset: number, limit: number): string =>
    wholeWorksOfGenre(library, JAZZ, { offset, limit })
      .map(({ title }) => title)
      .join('');

  t.match(titles(0, 9), /^[a-d]*12345[a-d]*$/);
  const pages = Array.from({ length: 9 }, (_, offset) => titles(offset, 1));
  t.same(pages.filter(Boolean).sort(), ['12345', ...'abcd']);
});
