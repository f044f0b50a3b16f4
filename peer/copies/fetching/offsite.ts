// The progress of the off-site backup, in which a computer that a person chose keeps the songs of other LANs.
import type { OffsiteJson } from '../../../lib/api/copies.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { type Holders, machinesOf } from '../../../storage/library/song-view.ts';
import { isForeign, type Lan } from '../holders/lans.ts';

export interface OffsiteFacts {
  readonly self: PeerId;
  readonly lan: Lan;
  /** The number and the size of the songs, for each combination of holders. */
  readonly holderCounts: Iterable<readonly [Holders, number, number]>;
  readonly isOn: boolean;
  readonly hasOtherHome: boolean;
  /** Whether any song of the backup is queued. */
  readonly isQueued: boolean;
  readonly roomBytes: number;
}

/** Whether the off-site backup lacks a song of another LAN, and can fetch it now. Only computers with the original are
 *  asked, because a laptop that happens to have a copy may be on mobile data. */
export const isDueOffsite = (holders: Holders, self: PeerId, lan: Lan): boolean =>
  isForeign(holders, lan) && !machinesOf(holders).has(self) && holders.owners.some(lan.lives);

export function offsiteProgress(facts: OffsiteFacts): Omit<OffsiteJson, 'bytesPerSecond'> {
  const { self, lan, isOn, hasOtherHome, isQueued, roomBytes } = facts;
  const totals = { songs: 0, copied: 0, bytesLeft: 0, homeSongs: 0, homeSongsOffsite: 0 };
  let dueBytes = 0;
  for (const [holders, songs, bytes] of facts.holderCounts) {
    const peers = [...machinesOf(holders)];
    if (isForeign(holders, lan)) {
      totals.songs += songs;
      if (peers.includes(self)) totals.copied += songs;
      else totals.bytesLeft += bytes;
      if (isDueOffsite(holders, self, lan)) dueBytes += bytes;
    } else {
      totals.homeSongs += songs;
      if (peers.some((peer) => lan.isDistant(peer) && lan.lives(peer))) totals.homeSongsOffsite += songs;
    }
  }
  const state = (): OffsiteJson['state'] => {
    if (!isOn) return 'off';
    if (!hasOtherHome) return 'no-other-home';
    if (totals.copied === totals.songs) return 'complete';
    if (dueBytes === 0) return 'offline';
    return isQueued || dueBytes <= roomBytes ? 'copying' : 'no-space';
  };
  return { ...totals, state: state(), hasOtherHome, fits: totals.bytesLeft <= roomBytes };
}
