// Finds songs among a million by title, artist and album while a person types, in some 110 bytes a song: 16 of them its id, 8 the
// way back from it, 16 its columns, 14 its title, 30 where the title's words point to it, the rest names, releases and vocabulary.
//
// An inverted index (Zobel and Moffat, "Inverted files for text search engines", 2006) with one step in between: a word points
// to the songs that have it in their title, and to the names that have it; names point to releases, releases to songs.
// So an artist's or album's words are posted once, not for every song. Everything lives in typed arrays and is changed in
// place: a put or delete costs microseconds whatever the size, nothing is rebuilt or merged later, and a search sees it at once.
//
//     words.ts -> vocabulary.ts: words as numbers -> texts.ts: titles and names as word numbers
//     songs.ts, releases.ts, names.ts: columns and order      query.ts, ranking.ts, best.ts: a search
//
// A search lists the songs of its rarest term and ranks those that have the others too, reading their words from texts.ts.
// Songs that have the words as typed come first, then those with a space more or less (respace.ts), then those with typos.
import type { SongId } from '../../../lib/ids.ts';
import { SEARCH_RESULTS_MAX } from '../../../lib/limits.ts';
import { ChangeLog } from '../change-log.ts';
import type { Archive } from '../snapshot/archive.ts';
import { Best } from './best.ts';
import { Lists } from './lists.ts';
import { Names } from './names.ts';
import { keywordsBeside } from './keywords.ts';
import { distinct, type Match, matchTerm, type Term, termsInOrder, termsOf } from './query.ts';
import { Judgements, Ranking, rarity, SCORE_LIMIT } from './ranking.ts';
import { Releases } from './releases.ts';
import { type Halves, respace, type Respaced } from './respace.ts';
import { Scratch } from './scratch.ts';
import type { SongSet } from './song-set.ts';
import { placeOn, Songs } from './songs.ts';
import { Texts, WordNumbers } from './texts.ts';
import { typosAllowed } from './typos.ts';
import { Vocabulary } from './vocabulary.ts';
import { wordsOf } from './words.ts';

export interface IndexedSong {
  readonly id: SongId;
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  /** Empty when it is the artist. */
  readonly albumArtist: string;
  /** 0 when unknown, as is disc. */
  readonly track: number;
  readonly disc: number;
  /** Further texts that find the song, one per line. Such matches rank behind those of the fields above. */
  readonly keywords?: string;
  readonly durationMs?: number;
  /** Unix time when the song was added. */
  readonly addedSeconds?: number;
}

/** Parts of the index, for those who only read. */
export interface IndexParts {
  readonly vocabulary: Vocabulary;
  readonly songs: Songs;
  readonly titles: Texts;
  readonly names: Names;
  readonly releases: Releases;
}

/** Takes the songs that a search finds. */
interface Finds {
  /** @param key the lower the better */
  offer(key: number, song: number): void;
}

interface Findings<T extends Finds> {
  readonly kept: T;
  readonly found: number;
  readonly triedTypos: boolean;
}

/** The result of a search among all songs. */
interface Outcome {
  readonly findsAny: boolean;
  readonly despiteTypos: readonly number[];
}

/** Enough for a query and its plainer readings. */
const OUTCOMES_MAX = 8;
/** Fewer answers than this, and words with typing errors are accepted after them. */
const FEW = 5;
/** Releases fit 2^28 many times over; a rank and a distance share one exact number. */
const RANKS = 2 ** 28;
/** Keys below this are of songs that have the words without typos. Adding it to a key puts a song behind all of those. */
const TIER = (SCORE_LIMIT + 1) * RANKS;
/** So many of the best songs show how a misspelled name is written. */
const SPELLING_SONGS = 20;
/** A name stands for about so many songs when the work of a term is estimated. */
const SONGS_PER_NAME = 10;
/** Ranking a song takes as long as listing so many. */
const WORTH_EXCLUDING = 10;

export class SongIndex {
  readonly #vocabulary = new Vocabulary();
  readonly #songs = new Songs();
  readonly #titles = new Texts(this.#vocabulary);
  readonly #names = new Names(this.#vocabulary);
  readonly #compareWithinRelease = (a: number, b: number): number =>
    this.#songs.placeOf(a) - this.#songs.placeOf(b) || this.#titles.compare(a, b) || this.#songs.compareIds(a, b);
  readonly #releases = new Releases(this.#names, this.#compareWithinRelease);
  /** Songs whose artist is not their release's, by artist. */
  readonly #guests = new Lists();
  readonly #title = new WordNumbers();
  readonly #scratch = new Scratch();
  readonly #judgements = new Judgements();
  readonly parts: IndexParts = {
    vocabulary: this.#vocabulary,
    songs: this.#songs,
    titles: this.#titles,
    names: this.#names,
    releases: this.#releases,
  };
  #version = 0;
  /** Albums and artists are searched right after the songs, and shouldn't repeat that search for `foundDespiteTypos`. */
  readonly #outcomes = new Map<string, Outcome>();
  /** Whether `only` has kept a candidate out of the running search. */
  #isNarrowed = false;
  /** The numbers of the songs that were put or deleted. */
  readonly changes = new ChangeLog<number>(this.#version);

  /** Grows with every song that comes, goes or changes. */
  get version(): number {
    return this.#version;
  }

  get songs(): number {
    return this.#songs.size;
  }

  has(id: SongId): boolean {
    return this.#songs.find(id) >= 0;
  }

  /** Inserts a song, or gives it new tags. */
  put(song: IndexedSong): void {
    const artist = this.#names.retain(song.artist || song.albumArtist);
    const albumArtist = this.#names.retain(song.albumArtist || song.artist);
    const album = this.#names.retain(song.album);
    const known = this.#songs.find(song.id);
    if (known >= 0) this.#detach(known);
    const number = known >= 0 ? known : this.#songs.addSought();
    this.#changed(number);
    // Only now, because words of names that are gone by this are gone too.
    const title = wordsOf(song.title);
    this.#title.fill(title, this.#vocabulary);
    if (song.keywords) this.#title.addOthers(keywordsBeside(title, song.keywords), this.#vocabulary);
    this.#titles.prepare(this.#title);
    if (known < 0) this.#titles.set(number);
    else if (!this.#titles.holds(number)) this.#titles.replace(number);
    const place = placeOn(song.disc, song.track);
    const release = this.#releases.intern(albumArtist, album);
    const { durationMs = 0, addedSeconds = 0 } = song;
    this.#songs.set(number, { release, artist, place, durationMs, addedSeconds });
    this.#attach(number);

    // The song holds its artist, its release the other two.
    this.#names.release(albumArtist);
    this.#names.release(album);
  }

  delete(id: SongId): void {
    const song = this.#songs.find(id);
    if (song < 0) return;
    this.#changed(song);
    this.#detach(song);
    this.#titles.delete(song);
    this.#songs.delete(song);
  }

  /** The songs that have every word, the best first, and those of equal merit in the catalog's order: album artist,
   *  album, disc, track, title, id. Without words everything in that order. Takes any text. */
  search(words: string, page: { readonly limit: number; readonly offset?: number }): SongId[] {
    return this.find(words, page).ids;
  }

  /** The same, with how many songs match in all. @param only the songs that may be found, by their numbers; default: all */
  find(
    words: string,
    { limit, offset = 0 }: { readonly limit: number; readonly offset?: number },
    only?: SongSet,
  ): { readonly ids: SongId[]; readonly total: number } {
    const first = Math.max(0, Math.floor(offset) || 0);
    const count = Math.min(Math.max(0, Math.floor(limit) || 0), SEARCH_RESULTS_MAX);
    const terms = termsInOrder(words);
    if (terms.length === 0 && only) {
      const all = this.#releases.all(this.songs).filter((song) => only.has(song));
      return {
        ids: Array.from(all.subarray(first, first + count), (song) => this.#songs.idOf(song)),
        total: all.length,
      };
    }
    if (terms.length === 0)
      return { ids: this.#releases.page(first, count).map((song) => this.#songs.idOf(song)), total: this.songs };

    this.#isNarrowed = false;
    const { kept, found, triedTypos } = this.#findBest(
      terms,
      () => new Best(Math.max(first + count, SPELLING_SONGS), this.#compareWithinRelease),
      only,
    );
    const songs = kept.drain();
    // If some of the songs are enough to need no typos, so are all of them.
    if (!this.#isNarrowed || (found > 0 && !triedTypos)) {
      if (this.#outcomes.size === OUTCOMES_MAX) this.#outcomes.delete(this.#outcomes.keys().next().value as string);
      this.#outcomes.set(words, { findsAny: found > 0, despiteTypos: triedTypos ? songs.slice(0, SPELLING_SONGS) : [] });
    }
    return { ids: songs.slice(first, first + count).map((song) => this.#songs.idOf(song)), total: found };
  }

  /** The best few songs for words that may be misspelled. None if enough songs have the words as typed. */
  foundDespiteTypos(words: string): SongId[] {
    return this.#outcomeOf(words).despiteTypos.map((song) => this.#songs.idOf(song));
  }

  /** Whether `find` finds any song. This costs nothing right after a search for the same words. */
  finds(words: string): boolean {
    return this.#outcomeOf(words).findsAny;
  }

  #outcomeOf(words: string): Outcome {
    if (!this.#outcomes.has(words)) this.find(words, { limit: 0 });
    return this.#outcomes.get(words) ?? { findsAny: false, despiteTypos: [] };
  }

  /** The words with a space more or less, as far as names of albums or artists are written that way. */
  respacedNames(words: string): Respaced[] {
    return respace(termsInOrder(words), this.#vocabulary, [this.#names.texts]);
  }

  /** Whether any song has all of these words, without typing errors. */
  hasWords(words: string): boolean {
    const terms = termsOf(words);
    return terms.length > 0 && this.#rank(this.#match(terms, { typos: false }), { offer: () => undefined }) > 0;
  }

  /** Adds to `found` all songs that `find` finds, by their numbers. @returns how many they are */
  findAll(words: string, found: SongSet): number {
    return this.#findBest(termsInOrder(words), () => ({ offer: (_key, song) => found.add(song) })).found;
  }

  persist(archive: Archive): void {
    for (const part of [this.#vocabulary, this.#songs, this.#titles, this.#names, this.#releases, this.#guests])
      part.persist(archive);
  }

  /** Compares songs in the catalog's order. */
  compare(a: number, b: number): number {
    const { ranks } = this.#releases;
    const order = (ranks[this.#songs.releaseOf(a)] as number) - (ranks[this.#songs.releaseOf(b)] as number);
    return order || this.#compareWithinRelease(a, b);
  }

  #changed(song: number): void {
    if (this.#outcomes.size > 0) this.#outcomes.clear();
    this.changes.note(song);
    this.changes.commit(++this.#version);
  }

  /** Adds a song to its release and artist. */
  #attach(song: number): void {
    const release = this.#songs.releaseOf(song);
    const artist = this.#songs.artistOf(song);
    this.#releases.addSong(release, song);
    if (artist !== this.#releases.artistOf(release)) this.#guests.add(artist, song);
  }

  /** Takes a song from its release and artist, while its columns still say where it stands there. */
  #detach(song: number): void {
    const release = this.#songs.releaseOf(song);
    const artist = this.#songs.artistOf(song);
    if (artist !== this.#releases.artistOf(release)) this.#guests.remove(artist, song);
    this.#releases.removeSong(release, song);
    this.#names.release(artist);
  }

  /** Offers the songs that match to what `empty` makes. Words with typing errors count if too few match without. */
  #findBest<T extends Finds>(typed: readonly Term[], empty: () => T, only?: SongSet): Findings<T> {
    const terms = distinct(typed);
    const respaced = this.#findRespaced(typed, only);

    const strict = this.#rankWith(respaced, this.#match(terms, { typos: false }), empty(), only);
    if (strict.asTyped >= FEW || terms.every(([word]) => typosAllowed(word) === 0))
      return { ...strict, triedTypos: false };
    return { ...this.#rankWith(respaced, this.#match(terms, { typos: true }), empty(), only), triedTypos: true };
  }

  /** Offers the songs that match and the respaced ones, each once and in the best of its places. */
  #rankWith<T extends Finds>(
    respaced: ReadonlyMap<number, number>,
    matches: readonly Match[],
    kept: T,
    only?: SongSet,
  ): { readonly kept: T; readonly found: number; readonly asTyped: number } {
    if (respaced.size === 0) {
      const found = this.#rank(matches, kept, only);
      return { kept, found, asTyped: found };
    }

    const onlyRespaced = new Map(respaced);
    let found = 0;
    const asTyped = this.#rank(
      matches,
      {
        offer: (key, song) => {
          const hasTypos = key >= TIER;
          if (hasTypos && respaced.has(song)) return;
          onlyRespaced.delete(song);
          kept.offer(hasTypos ? key + TIER : key, song);
          found += 1;
        },
      },
      only,
    );

    for (const [song, key] of onlyRespaced) kept.offer(key + TIER, song);
    return { kept, found: found + onlyRespaced.size, asTyped };
  }

  /** The songs that have the words with a space more or less, each with its key. */
  #findRespaced(typed: readonly Term[], only?: SongSet): ReadonlyMap<number, number> {
    const keys = new Map<number, number>();
    for (const { terms, spacings } of respace(typed, this.#vocabulary, [this.#titles, this.#names.texts])) {
      const whole = spacings.flatMap(({ words, isUnfinished }) => (isUnfinished ? words.slice(0, -1) : words));
      const divided = spacings.flatMap(({ halves }) => halves ?? []);
      this.#rank(
        this.#match(distinct(terms), { typos: false, whole }),
        {
          offer: (key, song) => {
            if (divided.every((halves) => this.#hasHalves(song, halves)))
              keys.set(song, Math.min(key, keys.get(song) ?? key));
          },
        },
        only,
      );
    }
    return keys;
  }

  #hasHalves(song: number, halves: Halves): boolean {
    const release = this.#songs.releaseOf(song);
    const names = [this.#songs.artistOf(song), this.#releases.artistOf(release), this.#releases.albumOf(release)];
    return halves.areIn(this.#titles, song) || names.some((name) => halves.areIn(this.#names.texts, name));
  }

  /** @param options.whole words that don't match the beginning of a longer one */
  #match(
    terms: readonly Term[],
    { typos, whole = [] }: { readonly typos: boolean; readonly whole?: readonly string[] },
  ): Match[] {
    this.#scratch.begin({ songs: this.#songs.end, words: this.#vocabulary.end });
    return terms.map((term) =>
      matchTerm(term, this.#vocabulary, {
        typos,
        isWhole: whole.includes(term[0]),
        qualities: this.#scratch.wordColumn(),
      }),
    );
  }

  /** Offers all songs that match all of `matches`.
   *  @returns how many there are */
  #rank(matches: readonly Match[], kept: Finds, only?: SongSet): number {
    const works = matches.map((match) => this.#estimate(match));
    if (works.includes(0)) return 0;
    const total = this.#songs.size + this.#names.size;
    const inTitle = matches.map((match) => this.#songsTitled(match));
    const ranking = new Ranking({
      matches,
      inTitle,
      rarities: matches.map((match) => rarity(this.#textsWith(match), total)),
      titles: this.#titles,
      names: this.#names,
      judgements: this.#judgements,
      releases: this.#releases,
    });
    const { ranks } = this.#releases;
    const candidates = this.#candidates(matches, works, inTitle);
    if (only && !candidates.isSubsetOf(only)) {
      this.#isNarrowed = true;
      candidates.intersect(only);
    }
    let found = 0;
    candidates.forEach((song) => {
      const release = this.#songs.releaseOf(song);
      const distance = ranking.distance(song, { release, artist: this.#songs.artistOf(song) });
      if (distance < 0) return;
      found += 1;
      kept.offer(distance * RANKS + (ranks[release] as number), song);
    });
    return found;
  }

  /** Songs among which all that match are: those of the rarest term, less what other terms exclude at little cost. */
  #candidates(matches: readonly Match[], works: readonly number[], inTitle: readonly SongSet[]): SongSet {
    const [rarest, ...others] = matches
      .map((_, t) => t)
      .sort((a, b) => (works[a] as number) - (works[b] as number)) as [number, ...number[]];
    const candidates = this.#songsWith(matches[rarest] as Match, inTitle[rarest] as SongSet);
    for (const t of others) {
      if ((works[t] as number) > candidates.count() * WORTH_EXCLUDING) break;
      candidates.intersect(this.#songsWith(matches[t] as Match, inTitle[t] as SongSet));
    }
    return candidates;
  }

  #textsWith({ words }: Match): number {
    let texts = 0;
    for (const word of words) texts += this.#titles.withWord.length(word) + this.#names.texts.withWord.length(word);
    return texts;
  }

  /** About how many songs have one of the words. */
  #estimate({ words }: Match): number {
    let songs = 0;
    for (const word of words) {
      songs += this.#titles.withWord.length(word) + this.#names.texts.withWord.length(word) * SONGS_PER_NAME;
    }
    return songs;
  }

  /** The songs that have one of the words in their title, or in the tags of another copy. */
  #songsTitled({ words }: Match): SongSet {
    const titles = this.#titles.withWord;
    const songs = this.#scratch.songSet();
    for (const word of words) for (let i = titles.length(word) - 1; i >= 0; i--) songs.add(titles.get(word, i));
    return songs;
  }

  /** The songs that have one of the words in any field; `titled` are those that have it in their title. */
  #songsWith({ words }: Match, titled: SongSet): SongSet {
    const found = this.#scratch.songSet();
    found.addAll(titled);
    const addAll = (lists: Lists, key: number): void => {
      for (let i = lists.length(key) - 1; i >= 0; i--) found.add(lists.get(key, i));
    };
    const names = this.#names.texts.withWord;
    const { byArtist, byAlbum, songs } = this.#releases;
    for (const word of words) {
      for (let i = names.length(word) - 1; i >= 0; i--) {
        const name = names.get(word, i);
        addAll(this.#guests, name);
        for (let j = byArtist.length(name) - 1; j >= 0; j--) addAll(songs, byArtist.get(name, j));
        for (let j = byAlbum.length(name) - 1; j >= 0; j--) addAll(songs, byAlbum.get(name, j));
      }
    }
    return found;
  }
}
