// The part of the house's music that one request reads: a person's limit, and the library that they chose within it.
import { isId, type SongId } from '../../lib/ids.ts';
import type { Library } from '../../storage/library/library.ts';
import { albumOrOthers } from '../../storage/library/other-songs.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { genresWithin } from './genres.ts';
import { type LibraryScope, librariesOfTrack, within } from './libraries.ts';

/** An undefined part covers everything. */
export interface Scope {
  /** The libraries in which anything may be looked up. Only these filter the songs of an album or playlist. */
  readonly limit?: LibraryScope | undefined;
  /** The libraries from which music is listed, counted and picked. They are always within the limit. */
  readonly listed?: LibraryScope | undefined;
}

export const WHOLE_HOUSE: Scope = {};

/** Chosen libraries that don't exist, or are beyond the limit, list nothing.
 *  @param profile undefined if nobody in particular is asking */
export function scopeOf(
  { privacy }: Pick<People, 'privacy'>,
  profile: Profile | undefined,
  chosen?: readonly number[],
): Scope {
  const allowed = profile && privacy.librariesOf(profile);
  const limit = allowed && { ids: allowed };
  return { limit, listed: chosen ? { ids: chosen.filter((id) => allowed?.includes(id) ?? true) } : limit };
}

/** The part of some libraries that is within a limit. */
export function narrowed(libraries: LibraryScope, limit: LibraryScope | undefined): LibraryScope {
  const allowed = limit?.ids;
  return allowed ? { ...libraries, ids: libraries.ids?.filter((id) => allowed.includes(id)) ?? allowed } : libraries;
}

/** The id under which a song is played within a limit: its own, or that of the same recording on an album within the
 *  limit, because likes and plays are stored by recording. @returns undefined if the song is outside the limit */
export function songWithin(library: Library, limit: LibraryScope | undefined, id: SongId): SongId | undefined {
  const allowed = limit?.ids;
  if (allowed === undefined) return id;

  const isAllowed = (one: SongId): boolean => {
    const song = library.song(one);
    return song !== undefined && librariesOfTrack(library, song).some((each) => allowed.includes(each));
  };
  return isAllowed(id) ? id : library.recordings.tracksOf(id).find((track) => track !== id && isAllowed(track));
}

/** Whether a song, album, artist or genre has music within a limit. Music that has left the library is within none. */
export function isWithinLimit(library: Library, limit: LibraryScope | undefined, id: string): boolean {
  if (limit === undefined) return true;
  if (isId(id)) return songWithin(library, limit, id as SongId) !== undefined;

  const album = albumOrOthers(library, id);
  if (album) return within(library, limit).album(album);
  const artist = library.artist(id);
  if (artist) return within(library, limit).artist(artist);
  const genre = library.genre(id);
  return genre !== undefined && genresWithin(library, limit).all.includes(genre);
}
