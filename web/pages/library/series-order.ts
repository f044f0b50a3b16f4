// The order of books in lists: a series stays together, and podcasts are apart from books.
import type { AlbumJson } from '../../../lib/api/library.ts';
import { keyOf } from '../../../lib/music/fold.ts';
import { isPodcastGenre } from '../../../lib/playback/resumable.ts';

export const isPodcast = ({ genres }: AlbumJson): boolean => genres.some(isPodcastGenre);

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

/** The sections of the Books page. An unfinished book also stays in its series, which would otherwise have a gap. */
export function shelvesOf(all: readonly AlbumJson[]): Record<'unfinished' | 'books' | 'podcasts', AlbumJson[]> {
  const books = groupedBySeries(all.filter((album) => !isPodcast(album)));
  return {
    unfinished: all.filter(({ leftMs }) => leftMs),
    books: books.filter((group) => group.length > 1 || !group[0]?.leftMs).flat(),
    podcasts: all.filter((album) => isPodcast(album) && !album.leftMs),
  };
}
