// Tells album artists from guests, and finds a cover for an artist who has none.
import type { ArtistJson } from '../../lib/api/library.ts';
import type { Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { otherSongsIdOf } from '../../storage/library/names.ts';
import { toArtistJson } from './album-json.ts';
import { artistsWithMusic } from './books.ts';
import { followingByKey } from './following.ts';

export interface ArtistFilter {
  readonly books?: 'without' | undefined;
  readonly albumArtists?: boolean | undefined;
}

/** The cached lists of album artists, with and without authors. */
const albumArtistLists = followingByKey<readonly Artist[]>(2);

export function selectArtists(library: Library, { books, albumArtists }: ArtistFilter): readonly Artist[] {
  const all = books === 'without' ? artistsWithMusic(library) : library.artists;
  if (!albumArtists) return all;

  // Songs on no album count as their first artist's own, because no album's page leads to them.
  const hasOwnMusic = (artist: Artist): boolean =>
    artist.albumCount > 0 || library.otherSongs(otherSongsIdOf(artist.id)) !== undefined;
  const build = (): readonly Artist[] => all.filter(hasOwnMusic);
  return albumArtistLists(library, books ?? '', { build, update: build });
}

/** Gives an artist without a cover a `songCover` from one of their songs. The lowest cover id wins, so that all
 *  computers choose the same one. */
export function withSongCover(artist: Artist, library: Library): ArtistJson {
  const json = toArtistJson(artist, library);
  if (json.cover !== null) return json;

  let songCover = '';
  for (const song of artist.songs) {
    const cover = song.album?.of.cover || song.cover;
    if (cover && (songCover === '' || cover < songCover)) songCover = cover;
  }
  return songCover === '' ? json : { ...json, songCover };
}
