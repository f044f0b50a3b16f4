// The order of books in lists: a series stays together, and podcasts are apart from books.
import type { AlbumJson } from '../../../lib/api/library.ts';
import { groupedBySeries } from '../../../lib/music/series-order.ts';
import { isPodcastGenre } from '../../../lib/playback/resumable.ts';

export const isPodcast = ({ genres }: AlbumJson): boolean => genres.some(isPodcastGenre);

/** The sections of the Books page. An unfinished book also stays in its series, which would otherwise have a gap. */
export function shelvesOf(all: readonly AlbumJson[]): Record<'unfinished' | 'books' | 'podcasts', AlbumJson[]> {
  const books = groupedBySeries(all.filter((album) => !isPodcast(album)));
  return {
    unfinished: all.filter(({ leftMs }) => leftMs),
    books: books.filter((group) => group.length > 1 || !group[0]?.leftMs).flat(),
    podcasts: all.filter((album) => isPodcast(album) && !album.leftMs),
  };
}
