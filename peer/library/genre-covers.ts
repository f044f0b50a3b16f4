// Chooses the covers that stand for each genre.
import { GENRE_COVERS } from '../../lib/music/browsing.ts';
import type { Library } from '../../storage/library/library.ts';

/** The covers of each genre's most recent albums, by the genre's id. */
export function coversByGenre(library: Library): ReadonlyMap<string, readonly string[]> {
  const byGenre = new Map<string, string[]>();
  for (const album of library.albums('year')) {
    if (!album.hasCover) continue;

    for (const { of: genre } of album.genreLists.flat()) {
      const covers = byGenre.get(genre.id) ?? [];
      if (covers.length < GENRE_COVERS && !covers.includes(album.cover))
        byGenre.set(genre.id, [...covers, album.cover]);
    }
  }
  return byGenre;
}
