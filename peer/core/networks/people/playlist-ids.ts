// A playlist gets another id whenever its owner gets another profile, so that one id never has two owners. A namesake may
// have the same id, from an import or a restored backup, on a computer that is offline or in another network.
import type { PlaylistId } from '../../../../lib/ids.ts';
import type { Profile } from '../../../user-data/base/profile.ts';
import { copyFinder, movedId, restoredId, twinFinder } from '../../../user-data/playlists/derived-ids.ts';
import type { People } from '../../../user-data/user-data.ts';
import { ownerOf } from '../../../user-data/private-data.ts';

export interface PlaylistIdOptions {
  readonly source: People;
  readonly target: People;
  readonly newProfile: (profile: Profile) => Profile;
}

/** The playlists whose ids change, and null for those that stay behind. */
export type NewIds = ReadonlyMap<PlaylistId, PlaylistId | null>;

/** A playlist's id, and the one that it got each time it was deleted and put back. */
function idsFrom(first: PlaylistId, records: ReadonlyMap<PlaylistId, unknown>): PlaylistId[] {
  const ids: PlaylistId[] = [];
  for (let id = first; records.has(id); id = restoredId(id)) ids.push(id);
  return ids;
}

export function newPlaylistIds({ source, target, newProfile }: PlaylistIdOptions): NewIds {
  const records = source.playlists.records();
  const theirs = target.playlists.records();
  const twinOf = twinFinder(theirs);
  const copyOf = copyFinder(records, theirs);
  const restored = new Set([...records.keys()].map(restoredId));
  const ids = new Map<PlaylistId, PlaylistId | null>();
  for (const [id, record] of records) {
    const owner = newProfile(record.profile);
    // An id from a restore is handled with its playlist's first id. A playlist that the target already has under the
    // same owner keeps its ids.
    if (restored.has(id) || [id, source.playlists.currentId(id)].some((one) => ownerOf(target, one) === owner))
      continue;
    const ours = idsFrom(id, records);
    // The target may have this playlist under another id: as a copy that was restored from a backup, or as a twin,
    // which has the same owner, name and time of creation.
    const copy = copyOf(id, owner);
    if (copy) {
      // Only the latest versions merge. An earlier deletion would take the copy's own songs with it.
      for (const from of ours) ids.set(from, from === ours.at(-1) ? (idsFrom(copy, theirs).at(-1) ?? copy) : null);
      continue;
    }
    let to = twinOf({ ...record, profile: owner }) ?? movedId(id, [record.profile, owner]);
    if (to === id) continue;
    for (const from of ours) {
      ids.set(from, to);
      to = restoredId(to);
    }
  }
  return ids;
}
