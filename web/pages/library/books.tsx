// The list of audiobooks and podcasts, with the listener's unfinished ones first.
import type { VNode } from 'preact';
import { profile } from '../../api/session.ts';
import { EmptyList } from '../../components/empty-state.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { books as words, lists } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { BookTile } from '../../widgets/library/book-shelf.tsx';
import { sortOption } from '../../widgets/library/filters.ts';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';
import { type Choice, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';

const ORDERS = ['newest', 'artist', 'name'] as const;

function NoBooks({ q, only }: Choice): VNode {
  if (q) return <NoMatches text={q} advice={noResultsAdvice(lists.noneWithMore)} />;
  return <EmptyList title={only === 'loved' ? words.noneLiked : words.none} text={words.noneMore} />;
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
      heading={words.unfinishedFirst}
      filter={words.filter}
      tile={(book) => <BookTile book={book} />}
      nothing={<NoBooks q={q} only={only} />}
      orders={ORDERS.map((one) => sortOption(nameOf(one), one === order, () => chooseOrder(one)))}
    />
  );
}
