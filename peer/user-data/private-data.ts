// Finds what people have made private. Unlike a `Viewer`, this also honours settings that a network without accounts
// doesn't enforce, because they apply again as soon as it has accounts.
import type { PlaylistId } from '../../lib/ids.ts';
import type { KindWith } from '../../lib/user-data/kinds.ts';
import type { Profile } from './base/profile.ts';
import { detailsOf } from './playlists/playlist-details.ts';
import { rulesIn } from './playlists/playlist-records.ts';
import { textTest } from './playlists/smart/fits.ts';
import { sourcesOf } from './playlists/smart/sources.ts';
import type { People } from './user-data.ts';

export interface PrivateData {
  /** Includes deleted playlists, and smart playlists that are based on private data. */
  readonly playlists: ReadonlySet<PlaylistId>;
  readonly playlistOwners: ReadonlySet<Profile>;
  /** The people with private listening, a private playlist or data of a `personal` kind. */
  readonly owners: ReadonlySet<Profile>;
}

/** Also finds the owner of a deleted playlist, unless an old release deleted it. */
export const ownerOf = ({ shown: { playlists } }: People, id: PlaylistId): Profile | undefined =>
  (playlists.playlists.get(id) ?? playlists.lastRecords.get(id))?.profile;

/** Personal data isn't private by anyone's choice, so it only counts where accounts have been hiding it. */
function peopleWithPersonalData({ accounts, imports, lateLikes, wishlist }: People): Profile[] {
  if (accounts.all().length === 0) return [];
  const byKind: Record<KindWith<{ privacy: 'personal' }>, Profile[]> = {
    imports: imports.all().map(({ profile }) => profile),
    lateLikes: lateLikes.waiting().map(({ profile }) => profile),
    wishlist: wishlist.profiles(),
  };
  return Object.values(byKind).flat();
}

export function privateDataOf(people: People): PrivateData {
  const { privacy, shown } = people;
  const stored = shown.playlists;
  const playlists = new Set(
    [...stored.visibility.keys(), ...stored.earlierIds.keys()].filter(
      (id) => detailsOf(stored, id).visibility === 'private',
    ),
  );

  const named = people.playlists.all().filter(({ id }) => playlists.has(id));
  for (const [id, record] of [...stored.lastRecords, ...stored.playlists]) {
    const rules = rulesIn(record);
    if (rules === null) continue;
    const { usesListening, playlists: names } = sourcesOf(rules);
    const usesPrivateList = names
      .map((name) => textTest('is', name))
      .some((isMeant) => named.some(({ profile, shownName }) => profile === record.profile && isMeant(shownName)));
    if (usesPrivateList || (usesListening && privacy.isListeningPrivate(record.profile))) playlists.add(id);
  }

  // A restored playlist has a new id, but its songs are still stored under the old one too.
  for (const id of stored.lastRecords.keys()) if (playlists.has(people.playlists.currentId(id))) playlists.add(id);

  const listeners = [...shown.privacy.keys()].filter(privacy.isListeningPrivate);
  const playlistOwners = new Set([...playlists].flatMap((id) => ownerOf(people, id) ?? []));
  const owners = new Set([...listeners, ...playlistOwners, ...peopleWithPersonalData(people)]);
  return { playlists, playlistOwners, owners };
}
