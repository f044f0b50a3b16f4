// The library that this browser shows its listener. Every request for a list of music names it, from the first request
// on, so that other music doesn't flash up. session.ts restores it, and libraries.ts later keeps it valid.
import { signal } from '@preact/signals';
import type { LibraryJson } from '../../lib/api/library.ts';
import { type AnyInput, prepare, type PreparedRequest, type RouteName } from '../../lib/api/request.ts';
import type { BOOKS } from '../../lib/music/libraries.ts';
import { isFromDownloads } from './offline.ts';

/** Importing the value would add its module to the first page. */
const BOOKS_ID: typeof BOOKS = 2;

/** The routes whose scope is `chosen`, except for folders, which show the disk as it is. A test keeps this complete,
 *  because the routes' declarations are too large for the app. */
const LISTS = /^GET .api.(albums$|artists|charts|composers|decades|genres|history.|mixes|songs($|.ids|.letters))/;

/** Undefined unless the listener has a named library. */
export const chosenLibrary = signal<LibraryJson | undefined>(undefined);

/** Spread this into a query to cover all libraries, whichever is chosen. */
export const EVERY_LIBRARY = { library: undefined } as const;

/** Adds the chosen library to a query that has no `library` key. Books come from Books unless the chosen library has
 *  some. Downloads don't record their library, and aren't narrowed.
 *  A list that loads page by page calls this itself, so that all its pages come from one library. */
export function inLibrary<const Query extends object>(query: Query): Query & { readonly library?: number } {
  const chosen = isFromDownloads.value ? undefined : chosenLibrary.value;
  const usesBooks = (query as { books?: string }).books === 'only' && !chosen?.hasBooks;
  return { library: chosen && (usesBooks ? BOOKS_ID : chosen.id), ...query };
}

export const prepareInLibrary = (name: RouteName, input?: AnyInput): PreparedRequest =>
  prepare(name, LISTS.test(name) ? { ...input, query: inLibrary(input?.query ?? {}) } : input);
