// The Books page: what the listener hasn't finished, then the books, and then the podcasts.
import type { VNode } from 'preact';
import type { AlbumJson } from '../../../lib/api/library.ts';
import { profile } from '../../api/session.ts';
import { EmptyList } from '../../components/empty-state.tsx';
import { allOf, type Items, LongTiles } from '../../components/lists/long-tiles.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { books as words, lists } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { BookTile } from '../../widgets/library/book-shelf.tsx';
import { sortOption } from '../../widgets/library/filters.ts';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';
import { type Choice, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';
import { shelvesOf } from './series-order.ts';
import './books.css';

const ORDERS = ['newest', 'artist', 'name'] as const;

function NoBooks({ q, only }: Choice): VNode {
  if (q) return <NoMatches text={q} advice={noResultsAdvice(lists.noneWithMore)} />;
  return <EmptyList title={only === 'loved' ? words.noneLiked : words.none} text={words.noneMore} />;
}

const tile = (book: AlbumJson): VNode => <BookTile book={book} />;

function Shelves({ items }: { readonly items: Items<AlbumJson> }): VNode {
  const all = Array.from({ length: items.total.value }, (_, i) => items.at(i) as AlbumJson);
  const { unfinished, books, podcasts } = shelvesOf(all);
  const shelves = [
    { title: words.unfinished, albums: unfinished },
    { title: common.booksPage, albums: books },
    { title: words.podcasts, albums: podcasts },
  ].filter(({ albums }) => albums.length > 0);

  return (
    <>
      {shelves.map(({ title, albums }, i) => (
        <section key={title} class="book-shelf">
          {/* The page's own title stands just above the first shelf. */}
          <h2 class={i === 0 && albums === books ? 'unseen' : undefined}>{title}</h2>
          <LongTiles items={allOf(albums)} label={title} tile={tile} />
        </section>
      ))}
    </>
  );
}

export function Books(): VNode {
  const [{ q, only }] = useChoice();
  const [order, chooseOrder] = useRememberedChoice('order', ORDERS);
  const query = { q, order, books: 'only', progressOf: profile.value } as const;
  const chosen = useChosen('GET /api/albums', query, ({ albums }) => albums, only);
  const nameOf = (one: (typeof ORDERS)[number]): string => (one === 'artist' ? words.byAuthor : lists.albumOrders[one]);

  return (
    <ListPage
      {...chosen}
      title={common.booksPage}
      heading={common.booksPage}
      filter={words.filter}
      tile={tile}
      sections={<Shelves items={chosen.items} />}
      nothing={<NoBooks q={q} only={only} />}
      orders={ORDERS.map((one) => sortOption(nameOf(one), one === order, () => chooseOrder(one)))}
    />
  );
}
