// Chooses the covers that stand for each genre.
import { GENRE_COVERS } from '../../lib/music/browsing.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';

/** The covers of each genre's most recent albums, by the genre's id. @param albums the latest first */
export function coversByGenre(albums: readonly Album[]): ReadonlyMap<string, readonly string[]> {
  const byGenre = new Map<string, string[]>();
  for (const album of albums) {
    if (!album.hasCover) continue;

    for (const { of: genre } of album.genreLists.flat()) {
      const covers = byGenre.get(genre.id) ?? [];
      if (covers.length < GENRE_COVERS && !covers.includes(album.cover))
        byGenre.set(genre.id, [...covers, album.cover]);
    }
  }
  return byGenre;
}
