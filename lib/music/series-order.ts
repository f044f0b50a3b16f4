// Keeps the books of a series together, and in its order.
import type { AlbumJson } from '../api/library.ts';
import { keyOf } from './fold.ts';

/** Equal for the books of a series, however they spell it. Empty for a book that is in none. */
export const seriesKeyOf = ({ series }: AlbumJson): string => keyOf(series?.name ?? '');

const numberOf = ({ series }: AlbumJson): number => (series?.part ? Number.parseFloat(series.part) : Number.MAX_VALUE);

/** The books of each series in its order, and every other book alone. A series has the place of the first of its books
 *  in the list. Books without a number follow the others by year. */
export function groupedBySeries(books: readonly AlbumJson[]): AlbumJson[][] {
  const groups = new Map<string | AlbumJson, AlbumJson[]>();
  for (const book of books) {
    const key = seriesKeyOf(book) || book;
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(book);
  }
  return [...groups.values()].map((group) => group.sort((a, b) => numberOf(a) - numberOf(b) || a.year - b.year));
}
