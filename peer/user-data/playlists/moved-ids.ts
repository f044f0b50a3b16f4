// The id that a playlist has after a move to another household has given its owner another profile.
import { contentId, hex, idToBytes, type PlaylistId } from '../../../lib/ids.ts';
import type { Profile } from '../base/profile.ts';
import { restoredId } from './deleted.ts';
import type { PlaylistRecord } from './playlist-records.ts';

type Traits = Pick<PlaylistRecord, 'profile' | 'createdAt'>;

/** @returns the id that the playlist had here before any deletion */
export type MovedFinder = (before: Traits & { readonly id: PlaylistId }) => PlaylistId | undefined;

/** XOR makes this reversible, so the playlist has its old id again if it returns. */
export function movedId(id: PlaylistId, profiles: readonly [Profile, Profile]): PlaylistId {
  const masks = profiles.map((profile) => idToBytes(contentId<PlaylistId>('owner', profile)));
  return hex(idToBytes(id).map((byte, i) => masks.reduce((all, mask) => all ^ (mask[i] ?? 0), byte))) as PlaylistId;
}

/** Finds a playlist by its id and owner from before a move, even if it has been renamed or deleted since.
 *  @param records of existing and deleted playlists */
export function movedFinder(records: ReadonlyMap<PlaylistId, Traits>): MovedFinder {
  const restored = new Set([...records.keys()].map(restoredId));
  const byFormerOwner = new Map<Profile, ReadonlyMap<PlaylistId, PlaylistId>>();
  const idsUnder = (former: Profile): ReadonlyMap<PlaylistId, PlaylistId> => {
    const ids = new Map<PlaylistId, PlaylistId>();
    for (const [id, { profile }] of records) {
      if (profile === former || restored.has(id)) continue;
      let before = movedId(id, [profile, former]);
      for (let here = id; records.has(here); [here, before] = [restoredId(here), restoredId(before)])
        ids.set(before, id);
    }
    byFormerOwner.set(former, ids);
    return ids;
  };
  return ({ id, profile, createdAt }) => {
    const found = (byFormerOwner.get(profile) ?? idsUnder(profile)).get(id);
    return found && records.get(found)?.createdAt === createdAt ? found : undefined;
  };
}
