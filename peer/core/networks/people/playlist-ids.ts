// The id of an imported playlist is a hash of its profile and its name, so namesakes in two households can have
// different playlists with one id. Such a playlist gets another id when its owner gets another profile.
import { contentId, hex, idToBytes, type PlaylistId } from '../../../../lib/ids.ts';
import type { Profile } from '../../../user-data/base/profile.ts';
import { restoredId } from '../../../user-data/playlists/deleted.ts';
import type { PlaylistRecord } from '../../../user-data/playlists/playlist-records.ts';
import { twinFinder } from '../../../user-data/playlists/twins.ts';
import type { People } from '../../../user-data/user-data.ts';
import { ownerOf } from './private-data.ts';

export interface PlaylistIdOptions {
  readonly source: People;
  readonly target: People;
  readonly newProfile: (profile: Profile) => Profile;
  /** Whether a collision must be ruled out even if nothing points to one. A renamed import can't be recognised. */
  readonly isAtRisk: (id: PlaylistId) => boolean;
}

/** An export rarely has more playlists with the same name. */
const INDEXES = [0, 1, 2, 3];

const isImported = (id: PlaylistId, { profile, name }: PlaylistRecord): boolean =>
  INDEXES.some((index) => id === contentId('import', JSON.stringify([profile, name, index])));

/** XOR makes this reversible, so the playlist has its old id again if it returns. */
function movedId(id: PlaylistId, profiles: readonly Profile[]): PlaylistId {
  const masks = profiles.map((profile) => idToBytes(contentId<PlaylistId>('owner', profile)));
  return hex(idToBytes(id).map((byte, i) => masks.reduce((all, mask) => all ^ (mask[i] ?? 0), byte))) as PlaylistId;
}

/** The playlists whose ids change. */
export function newPlaylistIds({
  source,
  target,
  newProfile,
  isAtRisk,
}: PlaylistIdOptions): Map<PlaylistId, PlaylistId> {
  const records = source.playlists.records();
  const twinOf = twinFinder(target.playlists.records());
  const restored = new Set([...records.keys()].map(restoredId));
  const isThere = (id: PlaylistId): boolean => ownerOf(target, id) !== undefined || target.shown.playlists.gone.has(id);
  const ids = new Map<PlaylistId, PlaylistId>();
  for (const [id, record] of records) {
    const owner = newProfile(record.profile);
    if (restored.has(id) || [id, source.playlists.currentId(id)].some((one) => ownerOf(target, one) === owner))
      continue;
    const twin = twinOf({ ...record, profile: owner });
    const moved = twin ?? movedId(id, [record.profile, owner]);
    if (moved === id || (!isThere(moved) && !isThere(id) && !isImported(id, record) && !isAtRisk(id))) continue;
    for (let [from, to] = [id, moved]; records.has(from); [from, to] = [restoredId(from), restoredId(to)])
      ids.set(from, to);
  }
  return ids;
}
