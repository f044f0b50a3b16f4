// The search index against a naive one that looks at every song, and by examples that people would expect.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { QUERY_WORDS_MAX } from '../../../../lib/limits.ts';
import { mix } from '../../../../lib/mix.ts';
import { hasSpacing, spacingsOf } from '../../../../lib/music/spacings.ts';
import { seededRandom } from '../../../../lib/random.ts';
import { Lists } from '../../../../storage/library/search/lists.ts';
import { NumberTable } from '../../../../storage/library/search/number-table.ts';
import { termsInOrder, termsOf } from '../../../../storage/library/search/query.ts';
import { type IndexedSong, SongIndex } from '../../../../storage/library/search/song-index.ts';
import { SortedNumbers } from '../../../../storage/library/search/sorted-numbers.ts';
import { lettersMissing, lettersOf, signatureOf, TypoPattern, typosAllowed } from '../../../../storage/library/search/typos.ts';
import { type Words, wordsOf } from '../../../../storage/library/search/words.ts';
import { effort, seed, trials } from '../../../fixtures/effort.ts';
import { externalMissing, externalPath } from '../../../fixtures/external-data.ts';

const idOf = (name: string | number): SongId => contentId<SongId>(`song ${name}`);

type Row = readonly [title: string, artist?: string, album?: string, track?: number, albumArtist?: string, disc?: number];
const songOf = ([title, artist = '', album = '', track = 0, albumArtist = '', disc = 0]: Row): IndexedSong => ({
  id: idOf([title, artist, album, track, albumArtist, disc].join('|')), title, artist, album, albumArtist, track, disc,
});
const indexOf = (rows: readonly Row[]): { readonly index: SongIndex; readonly find: (words: string) => string[] } => {
  const index = new SongIndex();
  const titles = new Map<SongId, string>();
  for (const song of rows.map(songOf)) {
    index.put(song);
    titles.set(song.id, song.title);
  }
  return { index, find: (words) => index.search(words, { limit: 100 }).map((id) => titles.get(id) as string) };
};

// --- the naive index

const compareWords = (a: string, b: string): number => {
  const [numberA, numberB] = [/^[0-9]+$/.test(a), /^[0-9]+$/.test(b)];
  if (numberA && numberB) return Number(a) - Number(b) || Buffer.compare(Buffer.from(a), Buffer.from(b));
  return numberA === numberB ? Buffer.compare(Buffer.from(a), Buffer.from(b)) : numberA ? -1 : 1;
};
const withoutArticle = ({ words }: Words): readonly string[] => (words.length > 1 && words[0] === 'the' ? words.slice(1) : words);
function compareTexts(a: Words, b: Words): number {
  if (a.words.length === 0 || b.words.length === 0) return b.words.length - a.words.length;
  const [shortA, shortB] = [withoutArticle(a), withoutArticle(b)];
  for (let i = 0; i < Math.min(shortA.length, shortB.length); i++) {
    const order = compareWords(shortA[i] as string, shortB[i] as string);
    if (order !== 0) return order;
  }
  if (shortA.length !== shortB.length) return shortA.length - shortB.length;
  if (a.words.length !== b.words.length) return a.words.length - b.words.length;
  for (let i = 0; i < Math.min(a.joined.length, b.joined.length); i++) {
    const [x, y] = [a.joined[i], b.joined[i]] as [Words['joined'][number], Words['joined'][number]];
    const order = x.first - y.first || x.count - y.count || compareWords(x.word, y.word);
    if (order !== 0) return order;
  }
  return a.joined.length - b.joined.length;
}

/** The textbook table of the optimal string alignment distance. */
function distanceOf(one: string, other: string): number {
  const [a, b] = [Array.from(one), Array.from(other)];
  const d = Array.from({ length: a.length + 1 }, (_, i) => Array.from({ length: b.length + 1 }, (_, j) => (i === 0 ? j : j === 0 ? i : 0)));
  const at = (i: number, j: number): number => d[i]?.[j] as number;
  for (let i = 1; i <= a.length; i++) {
    for (let j = 1; j <= b.length; j++) {
      let best = Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) best = Math.min(best, at(i - 2, j - 2) + 1);
      (d[i] as number[])[j] = best;
    }
  }
  return at(a.length, b.length);
}

class NaiveIndex {
  readonly catalog = new Map<SongId, IndexedSong>();

  static fields(song: IndexedSong): { title: Words; artist: Words; albumArtist: Words; album: Words } {
    return {
      title: wordsOf(song.title),
      artist: wordsOf(song.artist || song.albumArtist),
      albumArtist: wordsOf(song.albumArtist || song.artist),
      album: wordsOf(song.album),
    };
  }

  order(): IndexedSong[] {
    return [...this.catalog.values()].sort((a, b) => {
      const [x, y] = [NaiveIndex.fields(a), NaiveIndex.fields(b)];
      return (
        compareTexts(x.albumArtist, y.albumArtist) || compareTexts(x.album, y.album) ||
        (a.disc || 1) - (b.disc || 1) || a.track - b.track || compareTexts(x.title, y.title) || (a.id < b.id ? -1 : 1)
      );
    });
  }

  search(query: string): SongId[] {
    const terms = termsOf(query);
    if (terms.length === 0) return this.order().map(({ id }) => id);
    const strict = this.#search(terms, false);
    return strict.length >= 5 || terms.every(([word]) => typosAllowed(word) === 0) ? strict : this.#search(terms, true);
  }

  /** If another spacing of the query finds songs too, they only have to follow those that have it as typed. */
  allowsRespaced(query: string, found: readonly SongId[]): boolean {
    const texts = this.order().flatMap((song) => Object.values(NaiveIndex.fields(song)));
    const written = texts.flatMap(({ words, joined }) => [words.join(' '), ...joined.map(({ word }) => word)]);
    const spacings = spacingsOf(termsInOrder(query).map(([word]) => word));
    if (!spacings.some((spacing) => written.some((text) => hasSpacing(` ${text}`, spacing)))) return false;

    const expected = this.search(query);
    const asTyped = expected.slice(0, this.#search(termsOf(query), false).length);
    return asTyped.every((id, i) => found[i] === id) && expected.every((id) => found.includes(id)) && new Set(found).size === found.length;
  }

  #search(terms: ReturnType<typeof termsOf>, typos: boolean): SongId[] {
    const quality = (term: readonly string[], word: string): number => {
      if (term.includes(word)) return 4;
      if (term.some((spelling) => word.startsWith(spelling))) return 3;
      const distance = typos ? distanceOf(term[0] as string, word) : 9;
      return distance <= typosAllowed(term[0] as string) ? 3 - distance : 0;
    };
    const all = (text: Words): string[] => [...new Set([...text.words, ...text.joined.map(({ word }) => word)])];
    const songs = this.order();
    const names = new Map<string, Words>();
    for (const song of songs) {
      const { artist, albumArtist, album } = NaiveIndex.fields(song);
      for (const name of [artist, albumArtist, album]) names.set(JSON.stringify(name), name);
    }
    const texts = [...songs.map((song) => NaiveIndex.fields(song).title), ...names.values()];
    const rarities = terms.map((term) => {
      const having = texts.flatMap(all).filter((word) => quality(term, word) > 0).length;
      return 1 + Math.floor(Math.log2(Math.floor(texts.length / Math.max(1, having)) + 1));
    });
    const sum = rarities.reduce((a, b) => a + b, 0);
    const judge = (text: Words, weight: number): { qualities: number[]; worths: number[]; together: number; covered: number } => {
      const qualities = terms.map((term) => Math.max(0, ...all(text).map((word) => quality(term, word))));
      const worst = Math.min(...qualities);
      const steps = (i: number, term: readonly string[]): number => {
        if (quality(term, text.words[i] as string) > 0) return 1;
        return text.joined.find(({ first, word }) => first === i && quality(term, word) > 0)?.count ?? 0;
      };
      const inOrder = text.words.some((_, start) => {
        let i = start;
        return terms.every((term) => {
          const step = i < text.words.length ? steps(i, term) : 0;
          i += step;
          return step > 0;
        });
      });
      const asked = (word: string): boolean => terms.some((term) => quality(term, word) === 4);
      const covered = text.words.length > 0 && text.words.every((word, i) =>
        (i === 0 && word === 'the' && text.words.length > 1) || asked(word) ||
        text.joined.some(({ first, count, word }) => i >= first && i < first + count && asked(word)));
      const phrase = terms.length === 1 || inOrder;
      return {
        qualities,
        worths: qualities.map((quality) => weight * ([0, 4, 10, 40, 100][quality] as number)),
        together: worst === 0 ? 0 : weight * ((phrase ? [0, 2, 5, 20, 50] : [0, 1, 3, 12, 30])[worst] as number) * sum,
        covered: covered ? weight * 40 * qualities.reduce((total, quality, t) => total + (quality === 4 ? (rarities[t] as number) : 0), 0) : 0,
      };
    };
    const scored = songs.flatMap(({ id }, position) => {
      const words = NaiveIndex.fields(this.catalog.get(id) as IndexedSong);
      const fields = [judge(words.title, 10), judge(words.artist, 8), judge(words.albumArtist, 7), judge(words.album, 5)] as const;
      const best = terms.map((_, t) => Math.max(...fields.map(({ worths }) => worths[t] as number)));
      if (best.includes(0)) return [];
      const [title, artist, albumArtist, album] = fields;
      const score =
        best.reduce((total, worth, t) => total + worth * (rarities[t] as number), 0) +
        Math.max(...fields.map(({ together }) => together)) +
        title.covered + Math.max(artist.covered, albumArtist.covered) + album.covered;
      const typos = terms.filter((_, t) => Math.max(...fields.map(({ qualities }) => qualities[t] as number)) < 3).length;
      return [{ id, typos, score, position }];
    });
    return scored.sort((a, b) => a.typos - b.typos || b.score - a.score || a.position - b.position).map(({ id }) => id);
  }
}

const WORDS = [
  'The', 'the', 'Love', 'Lover', 'Lovely', 'LOVE', 'lvoe', 'Beatles', 'Beetles', 'AC/DC', 'ACDC', 'ac', 'dc', 'dcx', "Don't", 'dont', 'Don', 'Björk', 'bjork', 'Bjørk',
  'P!nk', 'pink', 'Metallica', 'Metalica', 'Remastered', 'remsatered', 'remaster', '1999', '1989', '2', '10', '02', 'x2', '千と千尋', '千尋', '尋', 'ガ', 'か', '!!!', '÷', '♥', '-', '',
  'Ωμέγας', 'ωμεγασ', 'Łódź', 'Straße', 'strasse', '사랑해', 'a', 'b', '\ud800', '🔥',
];

const word = fc.constantFrom(...WORDS);
const text = fc.array(word, { maxLength: 3 }).map((words) => words.join(' '));
const change = fc.record({
  id: fc.nat({ max: 11 }),
  delete: fc.boolean(),
  title: text,
  artist: fc.oneof(text, word),
  album: fc.oneof(text, word),
  albumArtist: fc.oneof(fc.constant(''), word),
  track: fc.nat({ max: 3 }),
  disc: fc.nat({ max: 2 }),
});
const queryWord = fc.tuple(word, fc.nat({ max: 9 }), fc.nat({ max: 9 })).map(([word, keep, drop]) => {
  if (keep > 6) return word.slice(0, keep - 5);
  return drop > 5 ? word.slice(0, drop - 4) + word.slice(drop - 3) : word;
});
const query = fc.array(queryWord, { minLength: 0, maxLength: 3 }).map((words) => words.join(' '));

t.comment(`fast-check seed ${seed}; SEED=${seed} repeats it`);

t.test('after any changes every search gives exactly what looking at every song gives, in the same order', async (t) => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 40 }), fc.array(query, { minLength: 1, maxLength: 6 }), (changes, queries) => {
      const [index, naive] = [new SongIndex(), new NaiveIndex()];
      for (const { delete: gone, id, ...tags } of changes) {
        const song = { ...tags, id: idOf(id) };
        if (gone) index.delete(song.id);
        else index.put(song);
        if (gone) naive.catalog.delete(song.id);
        else naive.catalog.set(song.id, song);
        if (index.has(song.id) === gone) throw new Error('has() does not say what was done');
      }
      if (index.songs !== naive.catalog.size) throw new Error(`${index.songs} songs, naive ${naive.catalog.size}`);
      for (const words of ['', ...queries]) {
        const [found, expected] = [index.search(words, { limit: 100 }), naive.search(words)];
        if (found.join() === expected.join() || naive.allowsRespaced(words, found)) continue;
        const shown = (ids: readonly SongId[]): unknown => ids.map((id) => naive.catalog.get(id));
        throw new Error(`"${words}" gives ${JSON.stringify(shown(found), null, 1)}, naive ${JSON.stringify(shown(expected), null, 1)}`);
      }
    }),
    { seed, numRuns: trials(400) },
  );
  t.pass('no difference');
});

t.test('the order of insertion and what was there before change nothing', async (t) => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 30 }), fc.array(query, { maxLength: 4 }), fc.nat(), (changes, queries, shuffle) => {
      const songs = [...new Map(changes.map(({ delete: _, id, ...tags }) => [id, { ...tags, id: idOf(id) }])).values()];
      const random = seededRandom(shuffle);
      const [one, other] = [new SongIndex(), new SongIndex()];
      for (const { delete: _, id, ...tags } of changes) one.put({ ...tags, id: idOf(id) });
      for (const song of songs.map((song) => ({ song, key: random() })).sort((a, b) => a.key - b.key)) other.put(song.song);
      return ['', ...queries].every((words) => one.search(words, { limit: 99 }).join() === other.search(words, { limit: 99 }).join());
    }),
    { seed, numRuns: trials(200) },
  );
  t.pass('200 catalogs');
});

t.test('pages laid side by side are the whole, whatever their size', async (t) => {
  const random = seededRandom(5);
  const rows: Row[] = Array.from({ length: 300 }, (_, i) => [`${['love', 'lovely', 'other'][i % 3]} ${i % 7}`, `artist ${Math.floor(random() * 9)}`, `album ${i % 4}`, i % 5]);
  const { index } = indexOf(rows);
  for (const words of ['', 'love', 'artist 3', 'album love', 'l']) {
    const whole = index.search(words, { limit: 1000 });
    t.equal(new Set(whole).size, whole.length, 'no song twice');
    t.ok(whole.length > 5, words);
    for (const limit of [1, 7, 50]) {
      const pages: SongId[] = [];
      for (let offset = 0; ; offset += limit) {
        const page = index.search(words, { limit, offset });
        if (page.length === 0) break;
        pages.push(...page);
      }
      t.strictSame(pages, whole, `"${words}" by ${limit}`);
    }
  }
});

// --- what people expect

t.test('a title equal to the words is first, then the artist of that name, then titles that have it, then the album', async (t) => {
  const { find } = indexOf([
    ['Come As You Are', 'Nirvana', 'Nevermind'],
    ['Nirvana', 'Zed', 'Elsewhere'],
    ['Road to Nirvana', 'Aaron', 'Elsewhere'],
    ['First', 'Abel', 'Nirvana'],
    ['Nirvanas End', 'Aaa', 'Elsewhere'],
  ]);
  t.strictSame(find('nirvana'), ['Nirvana', 'Come As You Are', 'Road to Nirvana', 'First', 'Nirvanas End']);
});

t.test('artist and title together find the song before its covers and medleys', async (t) => {
  const { find } = indexOf([
    ['Help! (Live)', 'Various Tributes', 'Beatles Songs'],
    ['Help!', 'The Beatles', 'Help!'],
    ['Yesterday', 'The Beatles', 'Help!'],
    ['Helpless', 'The Beatles', 'Anthology'],
  ]);
  t.equal(find('beatles help')[0], 'Help!');
  t.equal(find('help beatles')[0], 'Help!');
  t.equal(find('the beatles help')[0], 'Help!');
  t.equal(find('yesterday')[0], 'Yesterday');
});

t.test('words in the order of the title rank above the same words scattered', async (t) => {
  const { find } = indexOf([
    ['Road on the Dark Side', 'A', 'A'],
    ['Dark Side Road', 'B', 'B'],
    ['Side', 'Dark', 'Road'],
  ]);
  t.strictSame(find('dark side road'), ['Dark Side Road', 'Road on the Dark Side', 'Side']);
});

t.test('a whole word ranks above a longer word that begins with it', async (t) => {
  const { find } = indexOf([['Lovely Day', 'A'], ['Love Me Do', 'B'], ['Lover', 'A', 'x'], ['Real Love', 'C']]);
  t.strictSame(find('love').slice(0, 2), ['Love Me Do', 'Real Love']);
  t.equal(find('love').length, 4);
  t.strictSame(find('lov').length, 4, 'and a beginning finds all');
});

t.test('the rarer word decides', async (t) => {
  const fill: Row[] = Array.from({ length: 50 }, (_, i) => [`Live ${i}`, 'Someone', 'Live']);
  const { find } = indexOf([...fill, ['Zanzibar', 'Live', 'A'], ['Live', 'Zanzibar', 'B'], ['Live in Zanzibar', 'C', 'C']]);
  const found = find('live zanzibar');
  t.equal(found.length, 3);
  t.ok(found.indexOf('Zanzibar') < found.indexOf('Live'), 'the rare word in the title beats the common one there');
});

t.test('songs of equal merit stand as on the record', async (t) => {
  const { find } = indexOf([
    ['Second', 'X', 'Album', 2], ['First', 'X', 'Album', 1], ['Tenth', 'X', 'Album', 10], ['Other Disc', 'X', 'Album', 1, '', 2], ['Earlier', 'X', 'A', 9],
  ]);
  t.strictSame(find('x'), ['Earlier', 'First', 'Second', 'Tenth', 'Other Disc']);
});

t.test('without words everything is in order: articles do not count, numbers by value, the nameless last', async (t) => {
  const { find } = indexOf([
    ['e', '', ''], ['d', 'Zappa', ''], ['c', 'Zappa', 'Vol. 10'], ['b', 'Zappa', 'Vol. 2'], ['a', 'The Beatles', 'Help'], ['0', 'Abba', 'Gold'], ['z', '10cc', 'x'], ['y', '!!!', 'x'],
    ['f', 'Someone', 'Mix', 2, 'Compilers'], ['g', 'Another', 'Mix', 1, 'Compilers'],
  ]);
  t.strictSame(find(''), ['y', 'z', '0', 'a', 'g', 'f', 'b', 'c', 'd', 'e']);
});

t.test('all words have to be found, in any fields', async (t) => {
  const { find } = indexOf([['One', 'Metallica', 'Justice'], ['One', 'U2', 'Achtung Baby'], ['Sad', 'Metallica', 'Load']]);
  t.strictSame(find('one metallica'), ['One']);
  t.strictSame(find('achtung one'), ['One']);
  t.strictSame(find('one nonexistent'), []);
});

t.test('accents, case, width and kindred letters are folded in every script', async (t) => {
  const pairs: readonly (readonly [written: string, typed: string])[] = [
    ['Björk', 'bjork'], ['Motörhead', 'MOTORHEAD'], ['Sigur Rós', 'ros'], ['Straße', 'strasse'], ['STRASSE', 'straße'], ['Mø', 'mo'], ['Łona', 'lona'], ['Æther', 'aether'], ['Đorđe', 'dorde'],
    ['Beyonce\u0301', 'beyoncé'], ['Yıldız', 'yildiz'], ['İstanbul', 'istanbul'], ['Ｆｕｌｌ　Ｗｉｄｔｈ', 'full width'], ['Οδυσσέας', 'ΟΔΥΣΣΕΑΣ'], ['Ёлка', 'елка'], ['МОЙ', 'мой'],
    ['ﬁne', 'fine'], ['Œuvre', 'oeuvre'], ['Þursaflokkurinn', 'thursa'], ['ラーメン', 'らーめん'], ['ｶﾞﾝﾀﾞﾑ', 'ガンダム'], ['فَيْرُوز', 'فيروز'], ['שָׁלוֹם', 'שלום'], ['Tiësto', 'tiesto'], ['Ⅳ', 'iv'],
    ['Naïve', 'naive'], ['Häagen\u00ad\u200bDazs', 'haagendazs'],
  ];
  for (const [written, typed] of pairs) t.strictSame(indexOf([[written, 'someone'], ['decoy', 'other']]).find(typed), [written], `${written} by ${typed}`);
  t.strictSame(indexOf([['か'], ['が']]).find('が'), ['が'], 'the voicing mark is another letter');
});

t.test('signs inside words do not have to be typed', async (t) => {
  const pairs: readonly (readonly [written: string, ...typed: string[]])[] = [
    ['AC/DC', 'acdc', 'ac dc', 'ac/dc', 'AC', 'acd'], ["Don't", 'dont', "don't", 'don’t'], ['Don’t', 'dont', "don't"], ['P!nk', 'pink', 'p!nk'], ['Ke$ha', 'kesha', 'ke$ha'], ['Joey Bada$$', 'badass', 'bada$$'],
    ['A$AP Rocky', 'asap', 'a$ap rocky'], ['R.E.M.', 'rem', 'r.e.m', 'R.E.M.'], ["Rock'n'Roll", 'rocknroll', 'rock n roll', "rock'n'roll"], ['hip-hop', 'hiphop', 'hip hop'], ['(What’s the Story)', 'whats the story'],
    ["L'amour", 'amour', 'lamour'], ['Simon & Garfunkel', 'simon garfunkel', 'simon & garfunkel'], ['ACDC', 'ac/dc', 'acdc'], ['Pink', 'p!nk'], ['AC DC', 'ac/dc', 'ac-dc'], ['A – B', 'a b', 'a - b'],
  ];
  for (const [written, ...typed] of pairs) {
    const { find } = indexOf([[written, 'someone'], ['decoy', 'other']]);
    for (const words of typed) t.strictSame(find(words), [written], `${written} by ${words}`);
  }
});

t.test('signs are words where nothing else is, or where they mean something', async (t) => {
  const { find } = indexOf([['Me and Giuliani', '!!!', 'x'], ['Shape', 'Ed', '÷ (Deluxe)'], ['I ♥ NY', 'z'], ['🔥🔥', 'y'], ['???', 'w'], ['Plain', 'v']]);
  t.strictSame(find('!!!'), ['Me and Giuliani']);
  t.strictSame(find('÷'), ['Shape']);
  t.strictSame(find('♥'), ['I ♥ NY']);
  t.strictSame(find('🔥'), ['🔥🔥']);
  t.strictSame(find('?'), ['???']);
  t.strictSame(find('plain !'), ['Plain'], 'beside words punctuation is passed over');
  t.strictSame(find('%'), []);
});

t.test('scripts without spaces are found by any part', async (t) => {
  const { find } = indexOf([['千と千尋の神隠し', '久石譲'], ['神様', 'x'], ['你好世界', '王菲'], ['첫사랑', 'x'], ['สวัสดีชาวโลก', 'ไทย'], ['東京Tower', 'y']]);
  t.strictSame(find('千尋'), ['千と千尋の神隠し']);
  t.strictSame(find('神隠し'), ['千と千尋の神隠し']);
  t.strictSame(find('神').sort(), ['千と千尋の神隠し', '神様'].sort());
  t.strictSame(find('世界'), ['你好世界']);
  t.strictSame(find('好世'), ['你好世界']);
  t.strictSame(find('王菲 你好'), ['你好世界']);
  t.strictSame(find('사랑'), ['첫사랑']);
  t.strictSame(find('ชาวโลก'), ['สวัสดีชาวโลก']);
  t.strictSame(find('tower 東京'), ['東京Tower']);
  t.strictSame(find('尋千'), []);
});

t.test('typing errors are forgiven in longer words, after what is typed right', async (t) => {
  const rows: Row[] = [['Enter Sandman', 'Metallica', 'Metallica'], ['Yesterday', 'The Beatles', 'Help'], ['Rapsodia', 'Someone'], ['Bohemian Rhapsody', 'Queen', 'A Night at the Opera'], ['Kashmir', 'Led Zeppelin'], ['One', 'U2']];
  const { find } = indexOf(rows);
  for (const [typed, expected] of [
    ['metalica', 'Enter Sandman'], ['sandmna', 'Enter Sandman'], ['beatels', 'Yesterday'], ['yesteday beatles', 'Yesterday'], ['bohemain rapsody', 'Bohemian Rhapsody'], ['led zepelin', 'Kashmir'], ['zeppelni', 'Kashmir'],
    ['metlalcia', 'Enter Sandman'], ['qeen', 'Bohemian Rhapsody'],
  ] as const) t.equal(find(typed)[0], expected, typed);
  t.strictSame(find('onf'), [], 'three letters are too few to guess from');
  t.strictSame(find('queex opeqq'), [], 'two errors in five letters are another word');
  const both = indexOf([['Sanctuary', 'A'], ['Santuary', 'B']]);
  t.strictSame(both.find('santuary'), ['Santuary', 'Sanctuary'], 'as typed comes first');
  t.strictSame(indexOf([['1998']]).find('1999'), [], 'years are not misspelled');
});

t.test('typing errors are looked for only while few songs match as typed', async (t) => {
  const { find } = indexOf([...Array.from({ length: 5 }, (_, i): Row => [`House ${i}`]), ['Mouse']]);
  t.notOk(find('house').includes('Mouse'));
  t.ok(indexOf([['House'], ['Mouse']]).find('house').includes('Mouse'));
});

t.test('the distance of words is the textbook distance, and the filter before it never drops a near word', async (t) => {
  const letters = fc.array(fc.constantFrom('a', 'b', 'c', 'é', 'д', '𝒜', 'z'), { minLength: 1, maxLength: 12 }).map((all) => all.join(''));
  await fc.assert(
    fc.property(letters, letters, (a, b) => {
      const bytes = Buffer.from(`..${b}`);
      const distance = distanceOf(a, b);
      if (new TypoPattern(a).distance(bytes, 2, bytes.length) !== distance) throw new Error(`distance of ${a} and ${b} is ${distance}`);
      const longer = lettersOf(b) - lettersOf(a);
      return Math.abs(longer) <= distance && lettersMissing(signatureOf(a), signatureOf(b)) <= distance - Math.max(0, longer);
    }),
    { seed, numRuns: trials(2000) },
  );
  t.equal(new TypoPattern('a'.repeat(28)).distance(Buffer.from('a'.repeat(27)), 0, 27), 1, 'the longest pattern fits its bits');
});

// --- changes and odd input

t.test('a retagged song is found by its new words only, at once', async (t) => {
  const index = new SongIndex();
  const song = songOf(['Old Title', 'Old Artist', 'Old Album', 1]);
  index.put(song);
  t.strictSame(index.search('old', { limit: 9 }), [song.id]);
  index.put({ ...song, title: 'New Title', artist: 'New Artist', album: 'New Album' });
  t.strictSame(index.search('new title', { limit: 9 }), [song.id]);
  t.strictSame(index.search('old', { limit: 9 }), []);
  t.equal(index.songs, 1);
  index.delete(song.id);
  index.delete(song.id);
  t.equal(index.songs, 0);
  t.strictSame(index.search('', { limit: 9 }), []);
  t.strictSame(index.search('title', { limit: 9 }), []);
  t.notOk(index.has(song.id));
});

t.test('no text and no number makes a search throw', async (t) => {
  const { index } = indexOf([['Love', 'A', 'B'], ['\ud800', '\udfff', ''], ['', '', '']]);
  const odd = ['', ' ', '\0', '\ud800', '\udc00\ud800', '🔥', '👨‍👩‍👧', '----', '"', '*', 'a'.repeat(100_000), 'é'.repeat(5000), '千'.repeat(1000), 'a '.repeat(5000), '\u0301', '\u200b', 'ﷺ'.repeat(600), "'''''", 'l\u0000ove', '1'.repeat(400)];
  for (const words of odd) {
    index.put({ ...songOf(['']), id: idOf('odd'), title: words, artist: words });
    t.ok(index.search(words, { limit: 9 }).includes(idOf('odd')), `finds itself: ${JSON.stringify(words.slice(0, 20))}`);
    index.delete(idOf('odd'));
  }
  for (const words of odd) t.ok(Array.isArray(index.search(words, { limit: 10 })), JSON.stringify(words.slice(0, 20)));
  await fc.assert(
    fc.property(fc.string({ unit: 'binary', maxLength: 40 }), fc.string({ unit: 'binary', maxLength: 40 }), (title, words) => {
      const song = { ...songOf([title, words, title]), id: idOf('any text') };
      index.put(song);
      const found = index.search(title, { limit: 1000 });
      index.delete(song.id);
      return found.includes(song.id);
    }),
    { seed, numRuns: trials(500) },
  );
  t.equal(index.songs, 3, 'every text finds what it is the title of');
  for (const limit of [0, -1, Number.NaN, 0.5]) t.strictSame(index.search('love', { limit }), [], `limit ${limit}`);
  t.equal(index.search('love', { limit: Number.POSITIVE_INFINITY, offset: -5 }).length, 1);
  t.strictSame(index.search('love', { limit: 5, offset: 1e12 }), []);
  t.strictSame(index.search('', { limit: 5, offset: 1e12 }), []);
  t.equal(termsOf(Array.from({ length: 99 }, (_, i) => i).join(' ')).length, QUERY_WORDS_MAX);
  t.equal(termsOf('New York, new york').length, 2);
});

t.test('a catalog that comes and goes leaves no room behind', async (t) => {
  const index = new SongIndex();
  const random = seededRandom(3);
  const fill = (round: number): IndexedSong[] =>
    Array.from({ length: 3000 }, (_, i) => songOf([`t${Math.floor(random() * 1e6)} of ${round}`, `artist ${round} ${i % 300}`, `album ${i % 500}`, i]));
  let after = 0;
  for (let round = 0; round < effort({ short: 4, long: 12 }); round++) {
    const songs = fill(round);
    for (const song of songs) index.put(song);
    t.equal(index.songs, 3000);
    t.equal(index.search(`of ${round}`, { limit: 10_000 }).length, 3000);
    for (const song of songs) index.delete(song.id);
    if (round === 2) after = process.memoryUsage().arrayBuffers;
  }
  t.equal(index.songs, 0);
  t.ok(process.memoryUsage().arrayBuffers < after + 2_000_000, 'array buffers stay as they were');
});

t.test('the parts agree with plain sets: lists, the sorted sequence and the table', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat({ max: 3 }), fc.nat({ max: 60 }), fc.boolean()), { maxLength: 300 }), (steps) => {
      const lists = new Lists();
      const sets = new Map<number, Set<number>>();
      const sorted = new SortedNumbers((a, b) => a - b);
      const table = new NumberTable((number) => mix(number % 7));
      const members = new Set<number>();
      for (const [key, value, add] of steps) {
        const set = sets.get(key) ?? new Set();
        sets.set(key, set);
        const expected = add ? !set.has(value) : set.has(value);
        if ((add ? lists.add(key, value) : lists.remove(key, value)) !== expected) return false;
        if (add) set.add(value);
        else set.delete(value);
        if (add === members.has(value)) continue;
        const change = add ? 'add' : 'remove';
        sorted[change](value);
        table[change](mix(value % 7), value);
        members[add ? 'add' : 'delete'](value);
        if (key === 0 && sorted.length !== members.size) return false;
      }
      const ascending = (set: Iterable<number>): string => [...set].sort((a, b) => a - b).join();
      const listed = [...sets].every(([key, set]) => Array.from({ length: lists.length(key) }, (_, i) => lists.get(key, i)).join() === ascending(set));
      const found = Array.from({ length: 61 }, (_, n) => table.find(mix(n % 7), (other) => other === n)).every((n, i) => n === (members.has(i) ? i : -1));
      return listed && found && Array.from({ length: sorted.length }, (_, i) => sorted.at(i)).join() === ascending(members);
    }),
    { seed, numRuns: trials(300) },
  );
  t.pass('300 histories');
});

// --- a real catalog

const CATALOG = 'catalogs/freemusi_tracks.csv';
t.test('of a real catalog, songs are among the first when title and artist are typed, and with a typing error', { skip: externalMissing(CATALOG) }, async (t) => {
  const index = new SongIndex();
  const songs = readFileSync(externalPath(CATALOG), 'utf8').split('\n').slice(1).filter((line) => line !== '' && !line.includes('"')).map((line, i) => {
    const [title = '', artist = '', album = '', albumArtist = '', , track] = line.split(',');
    return { id: idOf(i), title, artist, album, albumArtist, track: Number(track) || 0, disc: 1 };
  });
  const started = process.cpuUsage();
  for (const song of songs) index.put(song);
  const { user, system } = process.cpuUsage(started);
  t.comment(`${songs.length} songs in ${Math.round((user + system) / 1000)} ms of CPU`);
  t.equal(index.songs, songs.length);
  const random = seededRandom(11);
  let [tried, exact, misspelled] = [0, 0, 0];
  while (tried < effort({ short: 100, long: 500 })) {
    const song = songs[Math.floor(random() * songs.length)] as (typeof songs)[number];
    if (wordsOf(song.title).words.length === 0 || !/[a-z]{6}/.test(song.title)) continue;
    tried += 1;
    const same = (id: SongId): boolean => id === song.id || songs.some((other) => other.id === id && other.title === song.title && other.artist === song.artist);
    if (index.search(`${song.title} ${song.artist}`, { limit: 3 }).some(same)) exact += 1;
    const typo = song.title.replace(/[a-z]{6}/, (letters) => `${letters.slice(0, 2)}${letters[3]}${letters[2]}${letters.slice(4)}`);
    if (index.search(`${typo} ${song.artist}`, { limit: 3 }).some(same)) misspelled += 1;
  }
  t.comment(`found among the first three: ${exact / tried} exact, ${misspelled / tried} misspelled`);
  t.ok(exact / tried > 0.99, 'exact');
  t.ok(misspelled / tried > 0.95, 'misspelled');
});
