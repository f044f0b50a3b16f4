// Needed for release 0.4.0 and earlier.
//
// Those releases count a computer twice if it has both an original and a spare. They then take their own copy for
// surplus, evict it, and are asked to fetch it again, without end. So an owner gives up its spare in favour of theirs.
import type { PeerId } from '../../../lib/ids.ts';
import type { Holders } from '../../../storage/library/song-view.ts';
import { isProtected, type View } from '../protection/rule.ts';

export function misleadsOlderRelease(
  self: PeerId,
  { owners, copiers }: Holders,
  present: View,
  wanted: number,
): boolean {
  if (!owners.includes(self) || !copiers.includes(self) || owners.filter(present.counts).length >= wanted) return false;
  const misled = copiers.filter((peer) => peer > self && !owners.includes(peer) && !present.layoutOf(peer));
  return isProtected({ owners, copiers: misled }, present);
}
