// Marks the rows of a wishlist whose album is in the library, so that nobody buys it twice.
import type { WishlistAlbumJson, WishlistJson } from '../../../lib/api/wishlist.ts';
import { remembering } from '../../../lib/collections/remembering.ts';
import { bothSpellings } from '../../../lib/music/typed-letters.ts';
import type { Library } from '../../../storage/library/library.ts';
import { artistsByName, keysOf } from '../../user-data/playlists/files/artist-names.ts';
import { matchName } from '../../user-data/playlists/files/match-name.ts';
import { plainAlbum } from '../../user-data/playlists/files/store-title.ts';

export async function markOwnedAlbums(list: WishlistJson, library: Library): Promise<WishlistJson> {
  const artistsOf = await artistsByName(library);
  const keyOf = remembering((album) => matchName(plainAlbum(album)));
  const albumsBy = remembering((name) => {
    const all = artistsOf(name).flatMap(({ songs, albums }) => [
      ...[...songs].flatMap((song) => song.album?.of ?? []),
      ...albums.keys(),
    ]);
    return new Map(all.flatMap(({ name, id }) => bothSpellings(name).map((spelled) => [keyOf(spelled), id])));
  });
  const marked = (row: WishlistAlbumJson): WishlistAlbumJson => {
    const credits = [row.artist, ...(row.artists ?? []).map(({ name }) => name)];
    const names = row.album === '' ? [] : credits.flatMap((credit) => [...keysOf(credit)]);
    const keys = bothSpellings(row.album).map(keyOf);
    const libraryAlbum = names.flatMap((name) => keys.map((key) => albumsBy(name).get(key))).find(Boolean);
    return libraryAlbum ? { ...row, libraryAlbum } : row;
  };
  return { ...list, albums: list.albums.map(marked) };
}
