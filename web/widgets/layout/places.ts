// The pages that the navigation leads to.
import { isGuest } from '../../api/session.ts';
import { store, stored } from '../../api/stored.ts';
import { common } from '../../locales/texts.ts';

const LIBRARY: Readonly<Record<string, string>> = {
  '/playlists': common.playlistsPage,
  '/albums': common.albumsPage,
  '/artists': common.artistsPage,
  '/songs': common.songsPage,
  '/liked': common.likedPage,
  '/downloads': common.downloadsPage,
  '/genres': common.genresPage,
  '/stations': common.stationsPage,
};
const LAST_LIBRARY_PAGE = 'library-page';

/** Guests can't like songs. */
export const libraryPages = (): (readonly [path: string, name: string])[] =>
  Object.entries(LIBRARY).filter(([path]) => path !== '/liked' || !isGuest.value);

export const isAt = (path: string, place: string): boolean => path === place || path.startsWith(`${place}/`);

export const isLibraryPage = (path: string): boolean => path in LIBRARY;

/** Includes the pages of albums, playlists and so on. */
export const isInLibrary = (path: string): boolean => Object.keys(LIBRARY).some((place) => isAt(path, place));

/** Liked Songs has links of its own, in the sidebar and on Home. */
const isRemembered = (path: string): boolean => isLibraryPage(path) && path !== '/liked';

export function rememberLibraryPage(path: string): void {
  if (isRemembered(path)) store(LAST_LIBRARY_PAGE, path);
}

/** Where the Library link leads from a page. */
export const libraryHref = (path: string): string =>
  isRemembered(path) ? path : (stored(LAST_LIBRARY_PAGE) ?? '/albums');

export const currentIf = (isHere: boolean): 'page' | undefined => (isHere ? 'page' : undefined);
