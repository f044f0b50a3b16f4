// An album can have only some of its songs in a library. There it is listed and found by the tags of those songs alone.
import { type Album, type Genre, withVersions } from '../../storage/library/album-artist-genre.ts';
import { factsOf, keywordsIn } from '../../storage/library/album-facts.ts';
import type { Library } from '../../storage/library/library.ts';
import { type Findable, findableWords } from '../../storage/library/matching.ts';
import { latinSpelling } from '../../storage/library/names.ts';
import { hasWholeAlbum, type LibraryScope, tracksOn } from './libraries.ts';

export const yearWithin = (library: Library, scope: LibraryScope | undefined, album: Album): number =>
  hasWholeAlbum(library, scope, album) ? album.year : factsOf(tracksOn(library, scope, album)).year;

/** A genre may be in the list several times. */
export function genresOn(library: Library, scope: LibraryScope | undefined, album: Album): Genre[] {
  const lists = hasWholeAlbum(library, scope, album)
    ? album.genreLists
    : Array.from(tracksOn(library, scope, album), ({ genres }) => genres);
  return lists.flat().map(({ of }) => of);
}

/** Searches albums, without those that only a word of their songs outside the limit would find. */
export function searchWithin(
  library: Library,
  limit: LibraryScope | undefined,
  albums: readonly Album[],
  search: <T extends Findable>(things: readonly T[]) => readonly T[],
): readonly Album[] {
  const found = search(albums);
  if (limit === undefined) return found;

  return found.filter((album) => {
    if (hasWholeAlbum(library, limit, album)) return true;

    const { name, sortName } = album;
    const tracks = [...tracksOn(library, limit, album)];
    const keywords = keywordsIn(tracks.flatMap(withVersions));
    const words = findableWords(name, factsOf(tracks).artist, latinSpelling(name, sortName), ...keywords);
    return words === album.words || search([{ name, words }]).length > 0;
  });
}
