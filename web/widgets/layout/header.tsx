// The row above the page. It holds the library's chips or a phone's Back button, and the person's button.
import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { ErrorBoundary, lazy, useLocation } from 'preact-iso';
import { IconButton } from '../../components/controls.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { goBack } from '../../components/navigate.ts';
import { common, frame as words } from '../../locales/texts.ts';
import { AccountButton } from '../profiles/account-button.tsx';
import './header.css';
import { Logo } from './logo.tsx';
import {
  ALL_DOWNLOADS,
  currentIf,
  hasChip,
  isLibraryPage,
  LIBRARY_CHIPS,
  useDownloadedOnly,
  rememberLibraryPage,
  WISHLIST,
} from './places.ts';
import { downloaded } from '../../api/offline.ts';
import { isGuest } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { chosenLibrary } from '../../api/chosen-library.ts';
import { useWishlist } from '../wishlist/use-wishlist.ts';
import { TitleBar } from './title-bar.tsx';

const loadBrowse = lazyModule(() => import('./browse-button.tsx'));
const BrowseButton = lazy(() => loadBrowse().then((module) => module.BrowseButton));
const loadChoice = lazyModule(() => import('./library-choice.tsx'));
const LibraryChoice = lazy(() => loadChoice().then((module) => module.LibraryChoice));

export const BackButton = (): VNode => <IconButton icon="back" label={words.back} onClick={goBack} />;

function LibraryChips({ path }: { readonly path: string }): VNode {
  const isDownloadedOnly = useDownloadedOnly();
  useLayoutEffect(() => rememberLibraryPage(path), [path]);
  const wishlist = useWishlist(isGuest.value ? null : { limit: 1 }).value;
  const hasWishlist = path === WISHLIST || Boolean(wishlist?.total);
  const firstBook = useQuery('GET /api/albums', { query: { books: 'only', limit: 1 } }).value.value;
  const hasBooks = path === '/books' || Boolean(firstBook?.albums.length);
  const hasDownloads = isDownloadedOnly || downloaded.value.pages.size > 0;
  const keepsFilter = isDownloadedOnly && path !== ALL_DOWNLOADS;

  const chip = (place: string, name: string, query = ''): VNode => (
    <a key={place} class="chip" href={place + query} aria-current={currentIf(path === place)}>
      {name}
    </a>
  );
  return (
    <nav class="shelves" aria-label={words.library}>
      {Object.entries(LIBRARY_CHIPS)
        .filter(([place]) => hasChip(place) && (place !== '/books' || hasBooks))
        .map(([place, name]) => chip(place, name, keepsFilter && place !== '/stations' ? '?downloaded=1' : ''))}
      {hasWishlist && chip(WISHLIST, words.wishlist)}
      {hasDownloads && chip(ALL_DOWNLOADS, common.downloadsPage)}
    </nav>
  );
}

export function Header(): VNode {
  const { path } = useLocation();
  const hasChips = isLibraryPage(path);
  return (
    <>
      <TitleBar />
      <header class={`top ${hasChips ? '' : 'slim'}`}>
        {hasChips ? <LibraryChips path={path} /> : <span>{path === '/' ? <Logo /> : <BackButton />}</span>}
        <span class="wide push">
          <ErrorBoundary>{hasChips && <BrowseButton />}</ErrorBoundary>
        </span>
        <span class="slim push">
          <AccountButton />
        </span>
      </header>
      <ErrorBoundary>{chosenLibrary.value && <LibraryChoice />}</ErrorBoundary>
    </>
  );
}
