// The ids of libraries. They follow from the names alone, so they are the same on every computer.
import { folded } from '../typed-names.ts';
import { fold } from './fold.ts';

/** All songs that are in no named library and are no books. */
export const MUSIC = 1;
/** All books and podcasts that are in no named library. */
export const BOOKS = 2;

/** The names of the two libraries that need no setup, in each language of the app. */
const BUILT_IN: ReadonlyMap<string, number> = new Map([
  ['music', MUSIC],
  ['musica', MUSIC],
  ['books', BOOKS],
  ['libros', BOOKS],
]);

/** Music apps keep the id of a music folder in a signed 32-bit number. */
const ID_MAX = 2 ** 31 - 1;

/** Names that differ only in case, accents or spacing have the same id. Music apps store it, so it must not change. */
export function libraryIdOf(name: string): number {
  const key = fold(folded(name));
  // FNV-1a, because the web app has no synchronous hash function.
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(key)) hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  return BUILT_IN.get(key) ?? BOOKS + 1 + (hash % (ID_MAX - BOOKS));
}

export const isNamedLibrary = (id: number): boolean => id > BOOKS;
