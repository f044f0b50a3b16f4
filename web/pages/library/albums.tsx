// The list of albums.
import type { AlbumJson } from '../../../lib/api/library.ts';
import { EmptyList } from '../../components/empty-state.tsx';
import { artistPage, lists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { BooksOr } from '../../widgets/library/book-shelf.tsx';
import { UploadLink } from '../../widgets/library/upload-link.tsx';
import { type Choice, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';
import { sortOption, useListsDownloads } from '../../widgets/library/filters.ts';
import { NoMatches } from '../../components/no-matches.tsx';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

const ORDERS = ['newest', 'artist', 'name', 'year', 'played'] as const;

export const withYear = ({ year, artist }: AlbumJson): string =>
  `${year || artistPage.noYear} · ${artist || common.unknownArtist}`;

const NoAlbums = ({ q, only, order }: Choice & { readonly order: string }) => {
  if (q) return <NoMatches text={q} advice={noResultsAdvice(words.noneWithMore)} />;
  if (only === 'loved') return <EmptyList title={words.noLovedAlbums} text={words.noLovedMore} />;
  if (order === 'played') return <EmptyList title={words.nonePlayed} text={words.nonePlayedMore} />;
  return (
    <BooksOr>
      <EmptyList title={words.noAlbums} text={words.noAlbumsMore}>
        <UploadLink />
      </EmptyList>
    </BooksOr>
  );
};

export function Albums() {
  const [choice] = useChoice();
  const listsDownloads = useListsDownloads();
  const orders = ORDERS.filter((one) => one !== 'played' || !listsDownloads);
  // Only links lead to the random order.
  const [order, chooseOrder] = useRememberedChoice('order', [...orders, 'random']);
  const query = { q: choice.q, order, books: 'without' } as const;
  const chosen = useChosen('GET /api/albums', query, ({ albums }) => albums, choice.only);

  return (
    <ListPage
      {...chosen}
      title={common.albumsPage}
      heading={words.albumOrders[order as 'newest'] ?? common.albumsPage}
      filter={words.filterAlbums}
      tile={(album) => <AlbumTile album={album} detail={order === 'year' ? withYear(album) : undefined} />}
      action={<UploadLink />}
      nothing={<NoAlbums {...choice} order={order} />}
      orders={orders.map((one) => sortOption(words.albumOrders[one], one === order, () => chooseOrder(one)))}
    />
  );
}
