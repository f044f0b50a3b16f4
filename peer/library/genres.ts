// Lists the genres of some libraries, with the number of songs and albums that they have there.
import type { GenreJson } from '../../lib/api/library.ts';
import type { Genre } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { followingByKey } from './following.ts';
import { type LibraryScope, scopeKey, SCOPES_MAX, within } from './libraries.ts';
import { genresOn } from './partial-albums.ts';
import { albumCountsByGenre, selectAlbums } from './selections.ts';

interface Genres {
  readonly all: readonly Genre[];
  readonly toJson: (genre: Genre) => GenreJson;
}

const scopedGenres = followingByKey<Genres>(SCOPES_MAX);

function countWithin(library: Library, libraries: LibraryScope): Genres {
  const songs = new Map<Genre, number>();
  const albums = new Map<Genre, number>();
  const count = (counts: Map<Genre, number>, genre: Genre): unknown => counts.set(genre, (counts.get(genre) ?? 0) + 1);

  for (const row of library.rowsWhere(within(library, libraries).track))
    for (const { of } of library.glanceAtRow(row).genres) count(songs, of);
  for (const album of selectAlbums(library, 'name', { libraries }))
    for (const genre of new Set(genresOn(library, libraries, album))) count(albums, genre);

  return {
    all: library.genres.filter((genre) => songs.has(genre)),
    toJson: (genre) => ({
      id: genre.id,
      name: genre.name,
      songs: songs.get(genre) ?? 0,
      albums: albums.get(genre) ?? 0,
    }),
  };
}

export function genresWithin(library: Library, libraries: LibraryScope | undefined): Genres {
  if (libraries) {
    const build = (): Genres => countWithin(library, libraries);
    return scopedGenres(library, scopeKey(libraries), { build, update: build });
  }

  const albums = albumCountsByGenre(library);
  return {
    all: library.genres,
    toJson: (genre) => ({ id: genre.id, name: genre.name, songs: genre.songs, albums: albums.get(genre) }),
  };
}
