// Needed for release 0.4.0 and earlier.
//
// Older releases count a computer twice if it has both an original and a spare. They then take their own copy for
// surplus, evict it, and are asked to fetch it again, without end. So an owner gives up its spare in favour of theirs.
// Not every copy can go, so the planner also leaves such copies out of the room that those releases offer.
//
// A spare here is a copy in the cache of a computer that also has the original.
import type { PeerId } from '../../../lib/ids.ts';
import { sizeOf } from '../../../lib/music/song.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Holders } from '../../../storage/library/song-view.ts';
import { withOverhead } from '../planning/shortfall.ts';
import { isProtected, type View } from '../protection/rule.ts';

/** Whether this computer should give up its spare of a song. Computers rank by id, so the spare misleads the copiers
 *  with greater ids. A computer that has published no layout of its disks is taken for an older release. */
export function misleadsOlderRelease(
  self: PeerId,
  { owners, copiers }: Holders,
  present: View,
  wanted: number,
): boolean {
  if (!owners.includes(self) || !copiers.includes(self) || owners.filter(present.includes).length >= wanted)
    return false;
  const misled = copiers.filter((peer) => peer > self && !owners.includes(peer) && !present.layoutOf(peer));
  return isProtected({ owners, copiers: misled }, present);
}

interface Room {
  readonly roomBytes: number;
  readonly space?: { readonly favouriteBytes: number } | undefined;
}

interface House {
  readonly library: Pick<Library, 'entry' | 'holderCounts' | 'holders'>;
  readonly isExpected: (peer: PeerId) => boolean;
  readonly wanted: number;
}

/** Whether `peer` only finds enough holders ahead of itself by counting one computer twice. */
function isTakenForSurplus(peer: PeerId, { owners, copiers }: Holders, { isExpected, wanted }: House): boolean {
  if (owners.includes(peer) || !copiers.includes(peer)) return false;
  const ahead = [...owners, ...copiers.filter((other) => other < peer)].filter(isExpected);
  return ahead.length >= wanted && new Set(ahead).size < wanted;
}

function trashBytesOn(peer: PeerId, { library }: House): number {
  const { holders } = library;
  return [...holders.deletedAudios()]
    .flatMap((audio) => (library.entry(audio)?.exists ? [] : holders.deletedFilesOf(audio)))
    .filter(({ payload }) => holders.copiesOf(payload).some((copy) => copy.peer === peer))
    .reduce((sum, file) => sum + withOverhead(sizeOf(file), 1), 0);
}

/** The room that an older release can fill without evicting a copy that it would be asked for again. */
export function usableRoom<R extends Room>(peer: PeerId, room: R, house: House): R {
  const misjudgedBytes = house.library.holderCounts
    .filter(([holders]) => isTakenForSurplus(peer, holders, house))
    .reduce((sum, [, songs, bytes]) => sum + withOverhead(bytes, songs), 0);
  if (misjudgedBytes === 0) return room;
  // These copies would be evicted before the trash, and before the ordinary copies that a favourite may replace.
  const roomBytes = Math.max(0, Math.floor(room.roomBytes - misjudgedBytes - trashBytesOn(peer, house)));
  return { ...room, roomBytes, space: room.space && { ...room.space, favouriteBytes: roomBytes } };
}
