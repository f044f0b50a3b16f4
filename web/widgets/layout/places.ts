// The pages that the navigation leads to.
import { useLocation } from 'preact-iso';
import { store, stored } from '../../api/stored.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { common, frame } from '../../locales/texts.ts';

export const LIBRARY_CHIPS: Readonly<Record<string, string>> = {
  '/playlists': common.playlistsPage,
  '/albums': common.albumsPage,
  '/artists': common.artistsPage,
  '/songs': common.songsPage,
  '/books': common.booksPage,
  '/stations': frame.stations,
};
const LAST_LIBRARY_PAGE = 'library-page';

/** Has a chip while something is downloaded. */
export const ALL_DOWNLOADS = '/downloads';

/** Has a chip only while something is on it, so the Library link never leads there. */
export const WISHLIST = '/wishlist';

export function useDownloadedOnly(): boolean {
  const { path, query } = useLocation();
  return path === ALL_DOWNLOADS || query['downloaded'] !== undefined;
}

export const isAt = (path: string, place: string): boolean => path === place || path.startsWith(`${place}/`);

export const isLibraryPage = (path: string): boolean =>
  path in LIBRARY_CHIPS || path === ALL_DOWNLOADS || path === WISHLIST;

/** The library's Browse menu leads to these. */
const BROWSE_PAGES = ['/folders', '/genres', '/decades', '/composers'];

/** Includes the pages of albums, playlists and so on. */
export const isInLibrary = (path: string): boolean =>
  [...Object.keys(LIBRARY_CHIPS), ...BROWSE_PAGES, ALL_DOWNLOADS, '/liked', WISHLIST].some((place) =>
    isAt(path, place),
  );

export function rememberLibraryPage(path: string): void {
  if (path in LIBRARY_CHIPS) store(LAST_LIBRARY_PAGE, path);
}

/** Stations are the only part of the library that can't be downloaded. */
export const hasChip = (path: string): boolean => path in LIBRARY_CHIPS && !(path === '/stations' && lacksComputer());

/** Where the Library link leads from a page. */
export const libraryHref = (path: string): string =>
  [path, stored(LAST_LIBRARY_PAGE)].find((place) => place !== null && hasChip(place)) ?? '/albums';

export const currentIf = (isHere: boolean): 'page' | undefined => (isHere ? 'page' : undefined);
