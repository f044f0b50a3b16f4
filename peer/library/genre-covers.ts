// Chooses the covers that stand for each genre.
import { GENRE_COVERS } from '../../lib/music/browsing.ts';
import type { Library } from '../../storage/library/library.ts';
import type { LibraryScope } from './libraries.ts';
import { genresOn } from './partial-albums.ts';
import { selectAlbums } from './selections.ts';

/** The covers of each genre's most recent albums, by the genre's id. */
export function coversByGenre(
  library: Library,
  libraries: LibraryScope | undefined,
): ReadonlyMap<string, readonly string[]> {
  const byGenre = new Map<string, string[]>();
  for (const album of selectAlbums(library, 'year', { libraries })) {
    if (!album.hasCover) continue;

    for (const genre of genresOn(library, libraries, album)) {
      const covers = byGenre.get(genre.id) ?? [];
      if (covers.length < GENRE_COVERS && !covers.includes(album.cover))
        byGenre.set(genre.id, [...covers, album.cover]);
    }
  }
  return byGenre;
}
