// A book's narrators and series, on its page.
import type { VNode } from 'preact';
import type { AlbumJson } from '../../../lib/api/library.ts';
import { QUERY_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { useQuery } from '../../api/use-query.ts';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { Tiles } from '../../components/lists/tile.tsx';
import { withQuery } from '../../components/navigate.ts';
import { books as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { extentOf } from './album-facts.tsx';
import { groupedBySeries, seriesKeyOf } from '../../../lib/music/series-order.ts';

/** A link to the books that a search for a name finds. */
const BooksLink = ({ name }: { readonly name: string }): VNode => (
  <a href={withQuery('/books', { q: name.slice(0, QUERY_CHARACTERS_MAX) })} dir="auto">
    <b>{name}</b>
  </a>
);

export function BookCredits({ album: { narrators = [], series } }: { readonly album: AlbumJson }): VNode {
  return (
    <>
      {narrators.length > 0 && (
        <p class="book-credit">
          {common.readBy}{' '}
          {narrators.map((name, i) => (
            <span key={name}>
              {i > 0 && ', '}
              <BooksLink name={name} />
            </span>
          ))}
        </p>
      )}
      {series && (
        <p class="book-credit">
          {series.part ? words.numberIn(series.part) : words.partOf} <BooksLink name={series.name} />
        </p>
      )}
    </>
  );
}

/** More than the longest series has. */
const BOOKS_MAX = 1_000;

/** The books of an album's series in their order, or none if the library has no other. */
export function useSeries(album: AlbumJson | undefined): readonly AlbumJson[] {
  const q = album?.series?.name.slice(0, QUERY_CHARACTERS_MAX);
  const { value } = useQuery(
    'GET /api/albums',
    q ? { query: { q, books: 'only', limit: BOOKS_MAX, ...EVERY_LIBRARY } } : null,
  ).value;
  if (!album?.series || !value) return [];

  const [books = []] = groupedBySeries(value.albums.filter((book) => seriesKeyOf(book) === seriesKeyOf(album)));
  return books.length > 1 ? books : [];
}

export function SeriesShelf({ books }: { readonly books: readonly AlbumJson[] }): VNode | null {
  if (books.length === 0) return null;
  return (
    <section>
      <h2 dir="auto">{books[0]?.series?.name}</h2>
      <Tiles>
        {books.map((book) => (
          <AlbumTile
            key={book.id}
            album={book}
            detail={book.series?.part ? words.number(book.series.part) : extentOf(book)}
          />
        ))}
      </Tiles>
    </section>
  );
}
