// Books as tiles that show the listener's progress.
import type { VNode } from 'preact';
import type { AlbumJson } from '../../../lib/api/library.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Tiles } from '../../components/lists/tile.tsx';
import { common, home } from '../../locales/texts.ts';
import { listeningMs } from '../../state/library/book-progress.ts';
import { AlbumTile } from './album-tile.tsx';
import './book-shelf.css';

/** The time left is always written beside the bar, so screen readers can skip it. */
export const HeardBar = ({ leftMs, durationMs }: { readonly leftMs: number; readonly durationMs: number }): VNode => (
  <span class="heard-bar" aria-hidden="true">
    <i style={{ width: `${100 - (100 * leftMs) / durationMs}%` }} />
  </span>
);

export function BookTile({ book }: { readonly book: AlbumJson }): VNode {
  const { leftMs, durationMs, series } = book;
  if (!leftMs) {
    // The number comes first, because a long name is cut off.
    const place = series?.part ? `#${series.part} ${series.name}` : series?.name;
    const detail = [place, leftMs === 0 ? common.finished : book.artist].filter(Boolean).join(' · ');
    return <AlbumTile album={book} detail={detail || undefined} />;
  }
  return (
    <AlbumTile album={book} detail={common.timeLeft(listeningMs(leftMs, book.id))}>
      <HeardBar leftMs={leftMs} durationMs={durationMs} />
    </AlbumTile>
  );
}

const SHOWN = 12;

/** Takes the place of an empty list of music, so that a library of only books doesn't look empty. */
export function BooksOr({ children }: { readonly children: VNode }): VNode | null {
  const query = { books: 'only', order: 'newest', progressOf: profile.value, limit: SHOWN } as const;
  const { value, error } = useQuery('GET /api/albums', { query }).value;
  const books = value?.albums ?? [];
  if (books.length === 0) return value || error ? children : null;

  return (
    <section>
      <div class="heading">
        <h2>{common.booksPage}</h2>
        <a href="/books">{home.allNew}</a>
      </div>
      <Tiles>
        {books.map((book) => (
          <BookTile key={book.id} book={book} />
        ))}
      </Tiles>
    </section>
  );
}
