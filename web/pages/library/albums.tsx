// The list of albums.
import { signal } from '@preact/signals';
import type { AlbumJson } from '../../../lib/api/library.ts';
import { store, stored } from '../../api/stored.ts';
import { IconButton } from '../../components/controls.tsx';
import { EmptyList, EmptyState } from '../../components/empty-state.tsx';
import { artistPage, browse, lists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { BooksOr } from '../../widgets/library/book-shelf.tsx';
import { UploadLink } from '../../widgets/library/upload-link.tsx';
import { chosenLibrary } from '../../api/chosen-library.ts';
import { withQuery } from '../../components/navigate.ts';
import { albumByAlbum } from '../../state/library/album-list.ts';
import { chosenComputer } from '../../state/library/computer-filter.ts';
import { playWhenLoaded } from '../../state/player/player.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import { useAlbumFilters } from './album-filters.tsx';
import { type Choice, firstOf, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';
import { sortOption, useListsDownloads } from '../../widgets/library/filters.ts';
import { NoMatches } from '../../components/no-matches.tsx';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

const ORDERS = ['newest', 'artist', 'name', 'year', 'played', 'random'] as const;

/** Play looks at more albums than it queues, because some may be hidden. */
const CONSIDERED_ALBUMS = 200;

const SEED = 'albums-seed';
const SEEDS = 2 ** 31;
/** The random order stays until the listener draws another, so that pages fit together and Back finds its place. */
const seed = signal(Number(stored(SEED)) || 0);

function drawOrder(): void {
  seed.value = Math.floor(Math.random() * SEEDS);
  store(SEED, String(seed.value));
}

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
  const [order, chooseOrder] = useRememberedChoice('order', orders);
  const isRandom = order === 'random';
  const sortBy = (wanted: typeof order): void => {
    if (wanted === 'random') drawOrder();
    chooseOrder(wanted);
  };

  const { genre, decade, items: filters } = useAlbumFilters();
  const query = {
    q: choice.q,
    order,
    seed: isRandom ? seed.value : undefined,
    genre,
    decade,
    books: 'without',
  } as const;
  const chosen = useChosen('GET /api/albums', query, ({ albums }) => albums, choice.only);

  // The address tells this list from the others, so that Play only resumes the albums that the page shows.
  const view = [order, query.seed, chosenLibrary.value?.id, chosenComputer.value, useDownloadedOnly() || ''].join('.');
  const href = withQuery('/albums', { q: choice.q, only: choice.only, genre, decade: decade?.toString(), view });
  const source = { name: common.albumsPage, href };
  const play = (): Promise<void> =>
    playWhenLoaded(firstOf(chosen.items, CONSIDERED_ALBUMS).then((albums) => albumByAlbum(albums, source)));

  return (
    <ListPage
      {...chosen}
      title={common.albumsPage}
      heading={words.albumOrders[order]}
      filter={words.filterAlbums}
      tile={(album) => <AlbumTile album={album} detail={order === 'year' ? withYear(album) : undefined} />}
      action={<UploadLink />}
      nothing={
        genre || decade ? (
          <EmptyState title={browse.noneFit} text={browse.noneFitMore} />
        ) : (
          <NoAlbums {...choice} order={order} />
        )
      }
      filters={filters}
      orders={orders.map((one) => sortOption(words.albumOrders[one], one === order, () => sortBy(one)))}
    >
      {isRandom && <IconButton icon="shuffle" label={browse.reshuffle} onClick={drawOrder} />}
      <PlayButton source={source} disabled={chosen.items.total.value === 0} play={play} isOnCover />
    </ListPage>
  );
}
