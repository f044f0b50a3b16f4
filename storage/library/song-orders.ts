// Sort orders of all songs, built on demand. Songs are represented by their numbers in the index, so an order takes 4
// bytes per song. Ties keep the catalog's order: album artist, album, disc and track.
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../lib/ids.ts';
import { LETTERS, NAMELESS } from './search/letters.ts';
import type { IndexParts, SongIndex } from './search/song-index.ts';
import { indexesBy, numbersOf, sortTexts } from './search/text-order.ts';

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

export class SongOrders {
  readonly index: SongIndex;
  readonly #parts: IndexParts;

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
    const { vocabulary, songs, titles, names, releases } = this.#parts;
    const all = releases.all(songs.size);
    if (order === 'title') {
      const { ids, letters } = await sortTexts(all, { texts: titles, vocabulary });
      return { songs: ids, letters: startsOf(letters) };
    }
    const nameOf = (song: number): number =>
      order === 'artist' ? songs.artistOf(song) : releases.albumOf(songs.releaseOf(song));
    const used = Uint32Array.from(new Set(numbersOf(all.length, (i) => nameOf(all[i] as number))));
    const sorted = await sortTexts(used, { texts: names.texts, vocabulary });
    const places = new Uint32Array(names.end);
    for (const [place, name] of sorted.ids.entries()) places[name] = place;
    await setImmediate();
    const placeOf = (song: number): number => places[nameOf(song)] ?? 0;
    const ordered = reordered(all, placeOf);
    const letters = numbersOf(ordered.length, (i) => sorted.letters[placeOf(ordered[i] as number)] as number);
    return { songs: ordered, letters: startsOf(letters) };
  }

  /** @param valueOf returns an integer below 2^32 */
  byValue(valueOf: (song: number) => number, { descending }: { readonly descending: boolean }): SongOrder {
    const { songs, releases } = this.#parts;
    const all = releases.all(songs.size);
    return { songs: reordered(all, descending ? (song) => VALUE_MAX - valueOf(song) : valueOf), letters: [] };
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
    const [start, end] = [letters[i] ?? 0, letters[i + 1] ?? 0];
    return start === end ? [] : [{ letter, offset: descending ? named - end : start }];
  });
  return descending ? found.reverse() : found;
}
