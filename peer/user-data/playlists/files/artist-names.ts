// Finds artists by any of the names in a credit. Stores write "A, B" or "A;B" where tags have "A & B" or only "A".
import { setImmediate } from 'node:timers/promises';
import type { Artist } from '../../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { plainName } from '../../../../storage/library/names.ts';

const BETWEEN_NAMES = /[,;/&]|[\s([](?:(?:and|with|x|\+|vs|feat|ft|featuring)\s|(?:vs|feat|ft)\.)/i;
/** Artists indexed before the event loop gets its turn: a few milliseconds of work. */
const ARTISTS_PER_TURN = 1_000;

/** The plain names in a credit, the main artist first. */
export const namesIn = (credit: string): readonly string[] =>
  credit.split(BETWEEN_NAMES).flatMap((name) => plainName(name) || []);

/** The whole credit and its names, since a band's own name may have a comma or a slash. */
export const keysOf = (credit: string): ReadonlySet<string> => new Set([plainName(credit), ...namesIn(credit)]);

type Index = ReadonlyMap<string, readonly Artist[]>;

const indexes = new WeakMap<Library, { readonly version: number; readonly index: Promise<Index> }>();

async function indexOf(artists: readonly Artist[]): Promise<Index> {
  const index = new Map<string, Artist[]>();
  for (const [i, artist] of artists.entries()) {
    if (i % ARTISTS_PER_TURN === ARTISTS_PER_TURN - 1) await setImmediate();
    for (const key of keysOf(artist.name)) if (!index.get(key)?.push(artist)) index.set(key, [artist]);
  }
  return index;
}

/** The library's artists under each of their keys. */
export function artistsByName(library: Library): Promise<Index> {
  const known = indexes.get(library);
  if (known?.version === library.version) return known.index;
  const index = indexOf([...library.artists]);
  indexes.set(library, { version: library.version, index });
  return index;
}
