// Songs with several copies: one copy's tags are shown, and a search finds the song by the tags of all of them.
import * as fc from 'fast-check';
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { KEYWORDS_MAX } from '../../../../storage/library/search/keywords.ts';
import { type IndexedSong, SongIndex } from '../../../../storage/library/search/song-index.ts';
import { seed, trials } from '../../../fixtures/effort.ts';

type Copy = readonly [title: string, artist?: string, album?: string, albumArtist?: string];
const tagsOf = ([title, artist = '', album = '', albumArtist = '']: Copy) => ({ title, artist, album, albumArtist });
const idOf = (name: string): SongId => contentId<SongId>(name);
const songOf = (name: string, shown: Copy, ...others: readonly Copy[]): IndexedSong => ({
  id: idOf(name),
  ...tagsOf(shown),
  track: 0,
  disc: 0,
  ...(others.length > 0 && { keywords: others.flat().join('\n') }),
});

/** Answers by the songs' names. */
function indexOf(...songs: readonly (readonly [name: string, shown: Copy, ...others: Copy[]])[]): {
  readonly index: SongIndex;
  readonly find: (words: string) => string[];
} {
  const index = new SongIndex();
  for (const song of songs) index.put(songOf(...song));
  const names = new Map(songs.map(([name]) => [idOf(name), name]));
  return { index, find: (words) => index.search(words, { limit: 100 }).map((id) => names.get(id) as string) };
}

t.test('a song is found by title, artist, album and album artist of any copy', async (t) => {
  const { find } = indexOf(
    [
      'aria',
      ['Track 01', 'Unknown'],
      ['Nessun dorma', 'Luciano Pavarotti', 'Turandot', 'Decca'],
      ['AC/DC', 'Zubin Mehta'],
    ],
    ['other', ['Something else', 'Somebody']],
  );
  for (const words of [
    'track',
    'nessun',
    'dorma nessun',
    'pavarotti',
    'turandot',
    'decca',
    'mehta',
    'acdc',
    'ac/dc',
    'nes',
    'pavaroti',
    'mehta turandot unknown',
  ]) {
    t.same(find(words), ['aria'], words);
  }
  t.same(find('nessun somebody'), [], 'every word has to be in some copy of the same song');
});

t.test('a song that only another copy finds comes after those that what is shown finds', async (t) => {
  const { find } = indexOf(
    ['elsewhere', ['A', 'A'], ['Yesterday', 'The Beatles', 'Yesterday']],
    ['half', ['Yesterday', 'B'], ['Help', 'The Beatles']],
    ['prefix', ['Z', 'Z', 'Yesterdays']],
    ['title', ['Yesterday', 'Z']],
    ['typo', ['Yesterdaz', 'A']],
  );
  t.same(find('yesterday'), ['half', 'title', 'prefix', 'elsewhere', 'typo'], 'yet before words with typing errors');
  t.same(find('yesterday beatles'), ['elsewhere', 'half'], 'among themselves in the order of the catalog');
});

t.test('a match in another copy never makes the shown match worse', async (t) => {
  const { find } = indexOf(['with', ['Bellamy', 'A'], ['Bell', 'B']], ['without', ['Bellamy', 'C']]);
  t.same(find('bell'), ['with', 'without']);
});

t.test('changed and deleted songs are not found by words that their copies had', async (t) => {
  const { index, find } = indexOf(
    ['one', ['Shown', 'A'], ['Earlier', 'Gone']],
    ['two', ['Stays', 'B'], ['Earlier', 'C']],
  );
  index.put(songOf('one', ['Shown', 'A'], ['Later']));
  t.same([find('earlier'), find('gone'), find('later')], [['two'], [], ['one']]);
  index.put(songOf('one', ['Shown', 'A']));
  t.same([find('later'), find('shown')], [[], ['one']]);
  index.delete(idOf('two'));
  t.same([find('earlier'), find('stays')], [[], []]);
});

t.test('tags that are made up cost a bounded number of words', async (t) => {
  const words = Array.from({ length: KEYWORDS_MAX + 44 }, (_, i) => String(100 + i));
  const copies = Array.from({ length: 4 }, (_, i): Copy => [words.slice(i * 75, (i + 1) * 75).join(' ')]);
  const { find } = indexOf(['made-up', ['Shown'], ...copies]);
  t.equal(words.filter((word) => find(word).length > 0).length, KEYWORDS_MAX);
});

const text = fc
  .array(fc.constantFrom('the', 'red', 'blue', 'reds', 'AC/DC', 'acdc', "don't", 'night', 'nights', '2', '日本'), {
    maxLength: 3,
  })
  .map((words) => words.join(' '));
const copy = fc.record({ title: text, artist: text, album: text, albumArtist: text });
const song = fc.record({ shown: copy, others: fc.array(copy, { maxLength: 2 }), id: fc.nat(6), track: fc.nat(2) });
t.comment(`fast-check seed ${seed}; SEED=${seed} repeats it`);

t.test(
  'after any changes lists and counts are those of the shown tags, and a word finds those of the shown tags first',
  async (t) => {
    await fc.assert(
      fc.property(
        fc.array(song, { maxLength: 20 }),
        fc.constantFrom('red', 'ac/dc', 'night', 'don', 'dont', '2', '日'),
        (changes, word) => {
          const index = new SongIndex();
          const shownOnly = new SongIndex();
          const last = new Map<SongId, IndexedSong & { others: (typeof changes)[number]['others'] }>();
          for (const { shown, others, id: name, track } of changes) {
            const id = idOf(String(name));
            const song = { id, ...shown, track, disc: 0 };
            const keywords = others.flatMap((other) => Object.values(other)).join('\n');
            index.put({ ...song, keywords });
            shownOnly.put(song);
            last.set(id, { ...song, keywords, others });
          }
          const fresh = new SongIndex();
          for (const song of last.values()) fresh.put(song);
          const all = (of: SongIndex, words: string): string[] => of.search(words, { limit: 100 });
          if (all(index, '').join() !== all(shownOnly, '').join() || index.songs !== shownOnly.songs)
            throw new Error('another list');
          if (all(index, word).join() !== all(fresh, word).join())
            throw new Error(`"${word}" finds what was there before`);
          const first = all(shownOnly, word);
          if (all(index, word).slice(0, first.length).join() !== first.join())
            throw new Error(`"${word}" has another order`);
          const found = new Set(all(index, word));
          for (const { id, others, keywords: _, ...tags } of last.values()) {
            const one = new SongIndex();
            [tags, ...others].forEach((copy, i) => one.put({ ...copy, id: idOf(`copy ${i}`), track: 0, disc: 0 }));
            if (found.has(id) !== all(one, word).length > 0)
              throw new Error(`"${word}" ${found.has(id) ? 'finds' : 'misses'} ${JSON.stringify([tags, others])}`);
          }
        },
      ),
      { seed, numRuns: trials(500) },
    );
    t.pass('500 histories');
  },
);
