// The library that this browser shows its listener. It applies from the first request on, so that other music doesn't
// flash up. libraries.ts, which loads later, keeps it valid.
import { effect, signal } from '@preact/signals';
import type { LibraryJson } from '../../lib/api/library.ts';
import type { BOOKS } from '../../lib/music/libraries.ts';
import { isFromDownloads } from './offline.ts';
import { permanentName } from './session.ts';
import { storedJson } from './stored.ts';

/** Importing the value would add its module to the first page. */
const BOOKS_ID: typeof BOOKS = 2;

export const storedName = (): string => `library of ${permanentName.value}`;

/** Undefined unless the listener has a named library. */
export const chosenLibrary = signal<LibraryJson | undefined>(undefined);
effect(() => void (chosenLibrary.value = storedJson(storedName())));

/** Narrows a list's query to the chosen library, or to Books if it asks for books. A named library's lists include its
 *  books, because the Books page doesn't. Downloads don't record their library, and aren't narrowed. */
export function inLibrary<const Query extends object>(query: Query): Query & { readonly library?: number } {
  const chosen = chosenLibrary.value;
  if (!chosen || isFromDownloads.value) return query;
  if ((query as { books?: string }).books === 'only') return { ...query, library: BOOKS_ID };
  return { ...query, library: chosen.id, ...(chosen.kind === 'named' && { books: undefined }) };
}
