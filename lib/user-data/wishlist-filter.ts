// Filters and pages a wishlist's rows, in the same way on a computer and in a browser that is away from home.
import type { WishlistAlbumJson, WishlistJson } from '../api/wishlist.ts';
import { foldTyped } from '../music/searched-names.ts';
import { inEitherSpelling } from '../music/typed-letters.ts';
import { matcher } from '../music/word-matcher.ts';

export interface WishlistFilter {
  readonly q?: string | undefined;
  readonly offset?: number | undefined;
  readonly limit?: number | undefined;
}

const textOf = ({ artist, artists = [], album, songs }: WishlistAlbumJson): string =>
  [artist, ...artists.map(({ name }) => name), album, ...songs.map(({ title }) => title)].join(' ');

const beginsWithName = inEitherSpelling((query, name) => foldTyped(query).startsWith(`${foldTyped(name)} `));

export function filterWishlist(
  rows: readonly WishlistAlbumJson[],
  { q = '', offset = 0, limit = Infinity }: WishlistFilter,
): Pick<WishlistJson, 'albums' | 'matching'> {
  const exact = rows.filter(matcher(q, textOf));
  // A long row lists only some of its songs, so a search for another one finds the row by its artist.
  const mayHaveSong = ({ artist, songs, songCount }: WishlistAlbumJson): boolean =>
    songCount > songs.length && beginsWithName(q, artist);
  const found = exact.length > 0 ? exact : rows.filter(mayHaveSong);
  return { matching: found.length, albums: found.slice(offset, offset + limit) };
}
