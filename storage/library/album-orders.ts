// Orders of albums: by their names and dates, and by chance.
import { mix } from '../../lib/mix.ts';
import type { Album } from './album-artist-genre.ts';

export type AlbumOrder = 'artist' | 'name' | 'newest' | 'year';

function byName(a: Album, b: Album): number {
  // `described` brings a stale row up to date, which both rows need before they are compared.
  a.table.described(a.row);
  return b.table.described(b.row).compareNames(a.row, b.row);
}

function byArtist(a: Album, b: Album): number {
  const { artists } = a.listings;
  const rowA = a.mainArtist?.row ?? 0;
  const rowB = b.mainArtist?.row ?? 0;
  artists.described(rowA);
  return artists.described(rowB).compareSorts(rowA, rowB);
}

export const byDate = (a: Album, b: Album): number => a.year - b.year || a.releaseDay - b.releaseDay;

export const oldestFirst = (a: Album, b: Album): number => byDate(a, b) || byName(a, b);

export const ALBUM_ORDERS: Readonly<Record<AlbumOrder, (a: Album, b: Album) => number>> = {
  artist: (a, b) => byArtist(a, b) || oldestFirst(a, b),
  name: byName,
  newest: (a, b) => b.addedSeconds - a.addedSeconds || byName(a, b),
  year: (a, b) => byDate(b, a) || byName(a, b),
};

/** More than the number of albums in any list. A sort key is `hash * INDEXES + index`, which a double holds exactly. */
const INDEXES = 2 ** 21;
const HASHES = 2 ** 32;

/** Random orders of a list of albums. A seed gives the same order on every computer, and new albums don't reorder the
 *  others, because each album's position comes from a hash of its id. */
export class Shuffle {
  readonly #albums: readonly Album[];
  readonly #numbers: Uint32Array;

  /** @param albums in the order of their names */
  constructor(albums: readonly Album[]) {
    this.#albums = albums;
    this.#numbers = new Uint32Array(albums.map(({ number }) => number));
  }

  get size(): number {
    return this.#numbers.length;
  }

  /** The start of the order for a seed. */
  first(count: number, seed: number): Album[] {
    // Hashes are spread evenly, so only those below a bound need sorting.
    for (let expected = 1.5 * count + 8; ; expected *= 2) {
      const keys = this.#keysBelow((expected / this.size) * HASHES, mix(seed));
      if (keys.length < Math.min(count, this.size)) continue;
      return Array.from(
        new Float64Array(keys).sort().subarray(0, count),
        (key) => this.#albums[key % INDEXES] as Album,
      );
    }
  }

  #keysBelow(bound: number, salt: number): number[] {
    const numbers = this.#numbers;
    const keys: number[] = [];
    for (let i = 0; i < numbers.length; i++) {
      const hash = mix((numbers[i] as number) ^ salt);
      if (hash < bound) keys.push(hash * INDEXES + i);
    }
    return keys;
  }
}
