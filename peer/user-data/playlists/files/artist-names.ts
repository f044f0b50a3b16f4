// Finds artists by any of the names in a credit. Stores write "A, B" or "A;B" where tags have "A & B" or only "A".
import { setImmediate } from 'node:timers/promises';
import { bothSpellings } from '../../../../lib/music/typed-letters.ts';
import type { Artist } from '../../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { matchName, nameInIds } from './match-name.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';

/** Stored ids depend on these separators, so add new ones to `BETWEEN_NAMES`. */
const BETWEEN_NAMES_IN_IDS = /[,;/&]|[\s([](?:(?:and|with|x|\+|vs|feat|ft|featuring)\s|(?:vs|feat|ft)\.)/i;
/** Navidrome joins the values of a tag with a bullet. */
const BETWEEN_NAMES = new RegExp(`${BETWEEN_NAMES_IN_IDS.source}| • `, 'i');
/** Artists indexed before the event loop gets its turn: a few milliseconds of work. */
const ARTISTS_PER_TURN = 1_000;

const plainNames = (names: readonly string[]): string[] => names.flatMap((name) => matchName(name) || []);

/** The plain names in a credit, the main artist first. */
export const namesIn = (credit: string): readonly string[] => plainNames(credit.split(BETWEEN_NAMES));

/** The plain name of the main artist, for stored ids. It must be the same in every release. */
export const mainArtistKey = (credit: string): string =>
  credit.split(BETWEEN_NAMES_IN_IDS).map(nameInIds).find(Boolean) ?? nameInIds(credit);

/** The first name in a credit, in its own spelling. Try the whole credit first, since "AC/DC" gives "AC". */
export const firstArtist = (credit: string): string => credit.split(BETWEEN_NAMES)[0]?.trim() || credit;

/** The whole credit and its names, since a band's own name may have a comma or a slash. */
export const keysOf = (credit: string): ReadonlySet<string> =>
  new Set(bothSpellings(credit).flatMap((spelled) => [matchName(spelled), ...namesIn(spelled)]));

const OTHER_SCRIPT = /(?!\p{Script=Latin})\p{Letter}/u;
const BETWEEN_SORT_NAMES = /[;/&]|\s(?:feat|ft)\.?\s/i;

/** Taggers put the Latin spelling of a name in another script into its sort tag. The sort tag of a Latin name may file
 *  it under something else entirely, so that gives an empty text. */
export const latinName = (name: string, sortName: () => string | undefined): string =>
  OTHER_SCRIPT.test(name) ? (sortName() ?? '') : '';

/** The plain Latin spellings of an artist's name. "Morikawa, Hikaru" is written in either order. */
export const latinKeysOf = (artist: Artist): readonly string[] =>
  latinName(artist.name, () => artist.sortName)
    .split(BETWEEN_SORT_NAMES)
    .flatMap((name) => (name.trim() === '' ? [] : [name, name.split(',').reverse().join(' ')]))
    .map((name) => matchName(name.trim()));

export const allKeysOf = (artist: Artist): readonly string[] => [...keysOf(artist.name), ...latinKeysOf(artist)];

/** A renamed or deleted artist stays under their former keys, so lookups check what they find. */
type Index = Map<string, Artist[]>;

const indexes = new WeakMap<Library, { readonly version: number; readonly index: Promise<Index> }>();

async function addTo(index: Index, artists: readonly Artist[]): Promise<Index> {
  for (const [i, artist] of artists.entries()) {
    if (i % ARTISTS_PER_TURN === ARTISTS_PER_TURN - 1) await setImmediate();
    for (const key of allKeysOf(artist)) {
      const known = index.get(key);
      if (known === undefined) index.set(key, [artist]);
      else if (!known.includes(artist)) known.push(artist);
    }
  }
  return index;
}

/** Finds the library's artists by one of their keys, in the order of their names. */
export async function artistsByName(library: Library): Promise<(key: string) => readonly Artist[]> {
  const known = indexes.get(library);
  const changes = known && library.changesSince(known.version);
  const updated =
    known && changes
      ? known.index.then((index) => addTo(index, [...changes.artists]))
      : addTo(new Map(), [...library.artists]);
  indexes.set(library, { version: library.version, index: updated });
  const index = await updated;
  return remembering((key) =>
    (index.get(key) ?? [])
      .filter((artist) => !artist.isEmpty && allKeysOf(artist).includes(key))
      .sort((a, b) => ((a.sort === b.sort ? a.id < b.id : a.sort < b.sort) ? -1 : 1)),
  );
}
