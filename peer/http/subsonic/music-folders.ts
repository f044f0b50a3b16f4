// Offers the house's libraries to music apps, which call them music folders.
import type { ScopeKind } from '../../../lib/api/route.ts';
import { PeerError } from '../../../lib/errors.ts';
import { listLibraries } from '../../library/libraries.ts';
import type { SuggestionQuery } from '../../recommendations/suggestions.ts';
import { openScope, type RequestScope } from '../auth/request-scope.ts';
import type { Call } from './endpoint.ts';

/** The folder that holds everything. Apps have stored its id, so it works even while it isn't listed. */
export const FOLDER = { id: 0, name: 'Music' } as const;

/** Music apps choose no library for suggestions, so these come from all that the person may use. */
export const suggestedTo = ({ who, scope }: Call): Pick<SuggestionQuery, 'profile' | 'libraries' | 'scope'> => ({
  profile: who.profile,
  libraries: {},
  scope,
});

/** A house with only one library lists it as `FOLDER`. */
export async function musicFolders({ peer, scope }: Call): Promise<{ id: number; name: string }[]> {
  const library = await (await peer.session()).catalog.soFar();
  const isOnlyOne = listLibraries(library, undefined).length === 1;
  return listLibraries(library, scope.limit).map(({ id, name }) => (isOnlyOne ? FOLDER : { id, name }));
}

/** The scope of a call. Some apps choose several music folders.
 *  @throws PeerError NOT_FOUND for a folder that doesn't exist, or that the person may not use */
export async function scopeOfCall(
  { peer, who, parameters }: Pick<Call, 'parameters' | 'peer' | 'who'>,
  kind: ScopeKind,
): Promise<RequestScope> {
  const scope = await openScope(peer, kind === 'unlimited' ? undefined : who.profile);
  const named = new Set(kind === 'chosen' ? parameters.texts('musicFolderId').filter((id) => id !== '') : []);
  if (named.size === 0 || named.has(String(FOLDER.id))) return scope;

  const library = await (await peer.session()).catalog.soFar();
  const ids = listLibraries(library, scope.limit).flatMap(({ id }) => (named.has(String(id)) ? id : []));
  if (ids.length < named.size) throw new PeerError('NOT_FOUND', 'there is no such music folder');
  return openScope(peer, who.profile, ids);
}
