// Sort orders of all songs, built on demand. Songs are represented by their numbers in the index, so an order takes 4
// bytes per song. Ties keep the catalog's order: album artist, album, disc and track.
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../lib/ids.ts';
import { LETTERS, NAMELESS } from '../../lib/music/letters.ts';
import type { IndexParts, SongIndex } from './search/song-index.ts';
import { compareTexts, indexesBy, letterOfText, numbersOf, sortTexts, type TextSource } from './search/text-order.ts';
import { merged, partitionPoint, without } from './sorted-rows.ts';

export type TextOrder = 'title' | 'artist' | 'album';

export interface SongOrder {
  readonly songs: Uint32Array;
  /**
   * The offset of the first song of each letter in LETTERS, then of the nameless songs, then of the end. Empty unless
   * the order is alphabetical.
   */
  readonly letters: readonly number[];
}

const VALUE_MAX = 2 ** 32 - 1;
/** Moving more songs than this would block the event loop for longer than sorting all of them in steps. */
const MOVED_MAX = 128;

export class SongOrders {
  readonly index: SongIndex;
  readonly #parts: IndexParts;
  readonly #kept = new Map<TextOrder, { readonly version: number; readonly songs: Uint32Array }>();

  constructor(index: SongIndex) {
    this.index = index;
    this.#parts = index.parts;
  }

  /** Increases whenever a song is added, removed or changed. */
  get version(): number {
    return this.index.version;
  }

  /** The highest song number plus one. */
  get end(): number {
    return this.#parts.songs.end;
  }

  numberOf(id: SongId): number | undefined {
    const song = this.#parts.songs.find(id);
    return song < 0 ? undefined : song;
  }

  idOf(song: number): SongId {
    return this.#parts.songs.idOf(song);
  }

  durationOf(song: number): number {
    return this.#parts.songs.durationOf(song);
  }

  addedAt(song: number): number {
    return this.#parts.songs.addedAt(song);
  }

  /** A marker to pass to `areNumbersValid` later. */
  get moment(): number {
    return this.#parts.songs.deletions;
  }

  /** Whether no song number from an earlier `moment` has since been reused for another song. */
  areNumbersValid(moment: number): boolean {
    return this.#parts.songs.areSame(moment);
  }

  async byText(order: TextOrder): Promise<SongOrder> {
    const { version } = this;
    const kept = this.#kept.get(order);
    const changed = kept && this.index.changes.since(kept.version);
    const sorted =
      changed && changed.size <= MOVED_MAX ? this.#updated(order, kept.songs, changed) : await this.#sorted(order);
    // An order may be slightly wrong if songs changed while it was sorted.
    if (version === this.version) this.#kept.set(order, { version, songs: sorted.songs });
    return sorted;
  }

  /** @param valueOf returns an integer below 2^32 */
  byValue(valueOf: (song: number) => number, { descending }: { readonly descending: boolean }): SongOrder {
    const { songs, releases } = this.#parts;
    const all = releases.all(songs.size);
    return { songs: reordered(all, descending ? (song) => VALUE_MAX - valueOf(song) : valueOf), letters: [] };
  }

  #sourceOf(order: TextOrder): TextSource & { readonly textOf: (song: number) => number } {
    const { vocabulary, songs, titles, names, releases } = this.#parts;
    if (order === 'title') return { vocabulary, texts: titles, textOf: (song) => song };
    if (order === 'artist') return { vocabulary, texts: names.texts, textOf: (song) => songs.artistOf(song) };
    return { vocabulary, texts: names.texts, textOf: (song) => releases.albumOf(songs.releaseOf(song)) };
  }

  async #sorted(order: TextOrder): Promise<SongOrder> {
    const { songs, names, releases } = this.#parts;
    const { textOf, ...source } = this.#sourceOf(order);
    const all = releases.all(songs.size);

    if (order === 'title') {
      const { ids, letters } = await sortTexts(all, source);
      return { songs: ids, letters: startsOf(letters) };
    }

    const used = new Uint32Array(new Set(numbersOf(all.length, (i) => textOf(all[i] as number))));
    const sorted = await sortTexts(used, source);
    const places = new Uint32Array(names.end);
    for (const [place, name] of sorted.ids.entries()) places[name] = place;

    await setImmediate();
    const placeOf = (song: number): number => places[textOf(song)] ?? 0;
    const ordered = reordered(all, placeOf);
    const letters = numbersOf(ordered.length, (i) => sorted.letters[placeOf(ordered[i] as number)] as number);
    return { songs: ordered, letters: startsOf(letters) };
  }

  #updated(order: TextOrder, before: Uint32Array, changed: ReadonlySet<number>): SongOrder {
    const { textOf, ...source } = this.#sourceOf(order);
    const byText = (a: number, b: number): number => compareTexts(textOf(a), textOf(b), source);
    const byCatalog = (a: number, b: number): number => this.index.compare(a, b);

    const gaps: number[] = [];
    const kept = without(before, changed, (at) => gaps.push(at - 1, at));
    const added = [...changed].filter((song) => this.numberOf(this.idOf(song)) === song);
    const songs = merged(kept, added, order === 'title' ? (a, b) => byText(a, b) || byCatalog(a, b) : byText);

    // Names that sort alike, such as "Doors" and "The Doors", follow their first songs, which may be others now.
    const touched = order === 'title' ? [] : [...added, ...gaps.flatMap((at) => kept[at] ?? [])];
    for (const song of new Map(touched.map((each) => [textOf(each), each])).values()) {
      const start = partitionPoint(songs, (other) => byText(other, song) < 0);
      const end = partitionPoint(songs, (other) => byText(other, song) <= 0);
      const alike = [...songs.subarray(start, end)].sort(byCatalog);
      const names = [...new Set(alike.map(textOf))];
      alike.sort((a, b) => names.indexOf(textOf(a)) - names.indexOf(textOf(b)));
      songs.set(alike, start);
    }

    const startOf = (letter: number): number =>
      partitionPoint(songs, (song) => letterOfText(textOf(song), source) < letter);
    return { songs, letters: Array.from({ length: NAMELESS + 2 }, (_, letter) => startOf(letter)) };
  }
}

/** Sorts songs by a value. The sort is stable. */
function reordered(songs: Uint32Array, valueOf: (song: number) => number): Uint32Array {
  const order = indexesBy(songs.length, (i) => valueOf(songs[i] as number));
  return numbersOf(songs.length, (i) => songs[order[i] as number] as number);
}

/** @param letters the letter of each song in a list, ascending */
function startsOf(letters: Uint32Array): readonly number[] {
  const starts = new Array<number>(NAMELESS + 2).fill(0);
  for (const letter of letters) starts[letter + 1] = (starts[letter + 1] as number) + 1;
  for (let letter = 1; letter < starts.length; letter++)
    starts[letter] = (starts[letter] as number) + (starts[letter - 1] as number);
  return starts;
}

/** Reverses an order, except that nameless songs stay last. */
export function reversed({ songs, letters }: SongOrder): SongOrder {
  const named = letters[NAMELESS] ?? songs.length;
  const turned = songs.slice();
  turned.subarray(0, named).reverse();
  return { songs: turned, letters };
}

/**
 * The offset at which each letter starts.
 * @param order.descending whether the order was reversed
 */
export function lettersOf(
  { letters }: SongOrder,
  { descending }: { readonly descending: boolean },
): { letter: string; offset: number }[] {
  const named = letters[NAMELESS] ?? 0;
  const found = LETTERS.flatMap((letter, i) => {
    const start = letters[i] ?? 0;
    const end = letters[i + 1] ?? 0;
    return start === end ? [] : [{ letter, offset: descending ? named - end : start }];
  });
  return descending ? found.reverse() : found;
}
