// A playlist that a backup or an import brings back gets the strictest visibility that it is known to have had.
import { VISIBILITIES, type Visibility } from '../../../lib/api/playlists.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { ActionsOf } from '../base/kind.ts';
import { restoredId } from './derived-ids.ts';
import type { Playlist, playlists as playlistKind } from './playlist.ts';

type Playlists = ActionsOf<typeof playlistKind>;
type Named = Pick<Playlist, 'profile' | 'name'>;

/** A new installation has no record of deletions, but a newer backup may have added the playlist under a later id. */
const LATER_IDS_CHECKED = 8;

export const strictest = (...some: readonly (Visibility | undefined)[]): Visibility =>
  VISIBILITIES.find((visibility) => some.includes(visibility)) ?? 'collaborative';

/** The strictest visibility under this id, and under those that deleting and restoring have given the playlist. */
export function strictestSince(playlists: Playlists, first: PlaylistId): Visibility {
  const current = playlists.currentId(first);
  const found = new Set<Visibility>();
  let id = first;
  for (; id !== current; id = restoredId(id)) found.add(playlists.visibilityOf(id));
  for (let n = 0; n <= LATER_IDS_CHECKED; n += 1, id = restoredId(id)) found.add(playlists.visibilityOf(id));
  return strictest(...found);
}

/** Looks up today's visibility by owner and name, because people also replace a shared playlist with a private copy. */
export function visibilityByName(playlists: Playlists): (playlist: Named) => Visibility | undefined {
  const keyOf = ({ profile, name }: Named): string => JSON.stringify([profile, comparable(name)]);
  const byName = new Map<string, Visibility>();
  for (const one of playlists.all()) byName.set(keyOf(one), strictest(one.visibility, byName.get(keyOf(one))));
  return (playlist) => byName.get(keyOf(playlist));
}
