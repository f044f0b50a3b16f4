// Names for playlists that are called the same. Machines that cannot reach each other may both create a playlist
// "Party", and nobody can be asked which one keeps the name. So names are settled when they are read. The playlist
// that was born first keeps its name. The others are shown as `name-2`, `name-3`, ….
//
// Edits and renames do not change when a playlist was born (playlist-records.ts). So no edit makes two playlists swap
// their names. Only after a deletion do the later ones move up.
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { PlaylistRecord } from './playlist-records.ts';

export type NamedPlaylist = Pick<PlaylistRecord, 'name' | 'born'> & { readonly id: PlaylistId };

/** Sorts playlists by birth. Machines that do not hear each other may create two at the same time: ids decide then. */
export const byBirth = (a: NamedPlaylist, b: NamedPlaylist): number => a.born - b.born || (a.id < b.id ? -1 : 1);

/** @param playlists all of one profile
 *  @returns a name for each, no two of them equal as `comparable` sees it */
export function shownNames(playlists: readonly NamedPlaylist[]): Map<PlaylistId, string> {
  const byName = groupBy(playlists, ({ name }) => comparable(name));
  const shown = new Map<PlaylistId, string>();
  for (const namesakes of byName.values()) {
    let number = 1;
    for (const { id, name } of namesakes.sort(byBirth)) {
      let candidate = name;
      // skip a name such as `name-2` if somebody really chose it
      if (number > 1) while (byName.has(comparable((candidate = `${name}-${number}`)))) number += 1;
      shown.set(id, candidate);
      number += 1;
    }
  }
  return shown;
}

/** The names that the playlists of any number of profiles would be shown under. */
export function withShownNames<Of extends NamedPlaylist & Pick<PlaylistRecord, 'profile'>>(
  playlists: readonly Of[],
): (Of & { readonly shownName: string })[] {
  return [...groupBy(playlists, ({ profile }) => profile).values()].flatMap((siblings) => {
    const names = shownNames(siblings);
    return siblings.map((playlist) => ({ ...playlist, shownName: names.get(playlist.id) as string }));
  });
}
