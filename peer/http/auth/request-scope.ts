// The scope of one request to the API or from a music app, through which its handler reads the library.
import type { Core } from '../../core/core.ts';
import type { LibraryApi } from '../../library/browse.ts';
import { isWithinLimit, type Scope, scopeOf } from '../../library/scope.ts';
import type { SongLookup } from '../../library/song-lookup.ts';
import type { Profile } from '../../user-data/base/profile.ts';

export interface RequestScope extends Scope {
  /** The person whose limit applies. */
  readonly profile: Profile | undefined;
  readonly library: LibraryApi;
  readonly songs: SongLookup;
}

/** @param profile the person whose limit applies; undefined if nobody in particular is asking
 *  @param chosen the ids of the libraries that the request names */
export async function openScope(
  core: Core,
  profile: Profile | undefined,
  chosen?: readonly number[],
): Promise<RequestScope> {
  const { people, library } = await core.session();
  if (profile) await people.settled();

  const scope = scopeOf(people, profile, chosen);
  return { ...scope, profile, library: library.within(scope), songs: core.songs.within(scope) };
}

/** Returns a test of whether the song, album, artist or genre with an id may be named to the caller. */
export async function limitTest(core: Core, { limit }: Scope): Promise<(id: string) => boolean> {
  if (limit === undefined) return () => true;
  const library = await (await core.session()).catalog.library();
  return (id) => isWithinLimit(library, limit, id);
}
