// Selects the artists of some libraries, tells album artists from guests, and finds a cover for an artist who has none.
import type { ArtistJson } from '../../lib/api/library.ts';
import type { Album, Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { otherSongsIdOf } from '../../storage/library/names.ts';
import { toArtistJson } from './album-json.ts';
import { followingByKey } from './following.ts';
import {
  artistsApart,
  coversMusic,
  type LibraryScope,
  scopeKey,
  SCOPES_MAX,
  tracksApart,
  within,
} from './libraries.ts';
import type { Scope } from './scope.ts';

export interface ArtistFilter {
  readonly libraries?: LibraryScope | undefined;
  readonly albumArtists?: boolean | undefined;
}

/** Each scope has a list of all its artists, and one of its album artists. */
const artistLists = followingByKey<readonly Artist[]>(2 * SCOPES_MAX);

function filterArtists(library: Library, { libraries, albumArtists }: ArtistFilter): readonly Artist[] {
  const apart = libraries ? artistsApart(library) : new Set<Artist>();
  const hasMusic = !libraries || coversMusic(libraries);
  const covers = within(library, libraries);
  if (!albumArtists) return library.artists.filter((artist) => (apart.has(artist) ? covers.artist(artist) : hasMusic));

  // Songs on no album count as their first artist's own, because no album's page leads to them.
  return library.artists.filter((artist) => {
    const others = (): Album | undefined => library.otherSongs(otherSongsIdOf(artist.id));
    if (!apart.has(artist)) return hasMusic && (artist.albumCount > 0 || others() !== undefined);
    return [...artist.albums.keys()].some(covers.album) || [...(others()?.songs ?? [])].some(covers.leadsToArtist);
  });
}

export function selectArtists(library: Library, filter: ArtistFilter): readonly Artist[] {
  const { libraries, albumArtists = false } = filter;
  const isNarrowed = libraries && !(coversMusic(libraries) && tracksApart(library).size === 0);
  if (!isNarrowed && !albumArtists) return library.artists;

  const build = (): readonly Artist[] => filterArtists(library, filter);
  return artistLists(library, `${scopeKey(libraries)} ${albumArtists}`, { build, update: build });
}

/** The libraries that an artist's own page shows. A link to an artist of another library opens within the limit.
 *  @returns null if the artist is outside the limit */
export function librariesOfPage(artist: Artist, library: Library, scope: Scope): LibraryScope | undefined | null {
  if (within(library, scope.listed).artist(artist)) return scope.listed;
  return within(library, scope.limit).artist(artist) ? scope.limit : null;
}

/** Gives an artist without a cover a `songCover` from one of their songs. The lowest cover id wins, so that all
 *  computers choose the same one. */
export function withSongCover(artist: Artist, library: Library, libraries: LibraryScope | undefined): ArtistJson {
  const json = toArtistJson(artist, library, libraries);
  if (json.cover !== null) return json;

  const isCovered = within(library, libraries).track;
  let songCover = '';
  for (const song of artist.songs) {
    const cover = song.album?.of.cover || song.cover;
    if (cover && (songCover === '' || cover < songCover) && isCovered(song)) songCover = cover;
  }
  return songCover === '' ? json : { ...json, songCover };
}
