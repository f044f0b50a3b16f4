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

/** The playlists whose ids change. */
export function newPlaylistIds({ source, target, newProfile }: PlaylistIdOptions): Map<PlaylistId, PlaylistId> {
  const records = source.playlists.records();
  const twinOf = twinFinder(target.playlists.records());
  const copyOf = copyFinder(records, target.playlists.records());
  const restored = new Set([...records.keys()].map(restoredId));
  const ids = new Map<PlaylistId, PlaylistId>();
  for (const [id, record] of records) {
    const owner = newProfile(record.profile);
    if (restored.has(id) || [id, source.playlists.currentId(id)].some((one) => ownerOf(target, one) === owner))
      continue;
    const moved = copyOf(id, owner) ?? twinOf({ ...record, profile: owner }) ?? movedId(id, [record.profile, owner]);
    if (moved === id) continue;
    for (let [from, to] = [id, moved]; records.has(from); [from, to] = [restoredId(from), restoredId(to)])
      ids.set(from, to);
  }
  return ids;
}
