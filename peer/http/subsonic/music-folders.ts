// Offers the house's libraries to music apps, which call them music folders.
import { PeerError } from '../../../lib/errors.ts';
import { librariesCovered, type LibraryScope, listLibraries } from '../../library/libraries.ts';
import type { SuggestionQuery } from '../../recommendations/suggestions.ts';
import type { Call } from './endpoint.ts';

/** The folder that holds everything. Apps have stored its id, so it works even while it isn't listed. */
export const FOLDER = { id: 0, name: 'Music' } as const;

type Asker = Pick<Call, 'peer' | 'who'>;

/** The libraries that the person may use. */
export const allowedLibraries = ({ peer, who }: Asker): Promise<LibraryScope | undefined> =>
  peer.people((people) => librariesCovered(people, who.profile));

/** Music apps choose no library for suggestions, so these come from all that the person may use. */
export const suggestedTo = async (call: Asker): Promise<Pick<SuggestionQuery, 'profile' | 'libraries'>> => ({
  profile: call.who.profile,
  libraries: (await allowedLibraries(call)) ?? {},
});

/** A house with only one library lists it as `FOLDER`. */
export async function musicFolders(call: Asker): Promise<{ id: number; name: string }[]> {
  const library = await (await call.peer.session()).catalog.soFar();
  const allowed = listLibraries(library, await allowedLibraries(call));
  const isOnlyOne = listLibraries(library, undefined).length === 1;
  return allowed.map(({ id, name }) => (isOnlyOne ? FOLDER : { id, name }));
}

/** The libraries that a call covers. Some apps name several.
 *  @throws PeerError NOT_FOUND for a folder that doesn't exist, or that the person may not use */
export async function librariesIn(call: Call): Promise<LibraryScope | undefined> {
  const named = new Set(call.parameters.texts('musicFolderId').filter((id) => id !== ''));
  const allowed = await allowedLibraries(call);
  if (named.size === 0 || named.has(String(FOLDER.id))) return allowed;

  const library = await (await call.peer.session()).catalog.soFar();
  const ids = listLibraries(library, allowed).flatMap(({ id }) => (named.has(String(id)) ? id : []));
  if (ids.length < named.size) throw new PeerError('NOT_FOUND', 'there is no such music folder');
  return { ids };
}
