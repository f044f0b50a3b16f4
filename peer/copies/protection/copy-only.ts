// Songs that exist only as copies, because the computers with their files have left, were forgotten or can't read them.
// They stay in the library for good, but only spotify-peer can read them, so people are asked to restore them as files.
import type { PeerId } from '../../../lib/ids.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Holders } from '../../../storage/library/song-view.ts';

export const isCopyOnly = ({ owners, copiers }: Holders, leaves: (peer: PeerId) => boolean): boolean =>
  copiers.length > 0 && owners.every(leaves);

/** Whether a computer has a copy, and no other one that is staying has. */
export const isLastCopier = (self: PeerId, copiers: readonly PeerId[], catalog: Pick<Catalog, 'leaves'>): boolean =>
  copiers.includes(self) && copiers.every((peer) => peer === self || catalog.leaves(peer));

/** @returns their number, how many of them no other computer that is staying has a copy of, and how many still have a
 *  readable file on a retiring computer that is online */
export function countCopyOnly(
  catalog: Pick<Catalog, 'holderCounts' | 'leaves'>,
  self: PeerId,
  isOnline: (peer: PeerId) => boolean,
): { readonly songs: number; readonly onlyHere: number; readonly onRetiring: number } {
  const leaves = (peer: PeerId): boolean => catalog.leaves(peer);
  const counts = { songs: 0, onlyHere: 0, onRetiring: 0 };
  for (const [holders, songs] of catalog.holderCounts ?? []) {
    if (!isCopyOnly(holders, leaves)) continue;
    counts.songs += songs;
    if (isLastCopier(self, holders.copiers, catalog)) counts.onlyHere += songs;
    if (holders.owners.some(isOnline)) counts.onRetiring += songs;
  }
  return counts;
}
