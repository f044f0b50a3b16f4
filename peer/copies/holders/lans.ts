// Each LAN protects its own songs with copies on its own computers. These rules say which songs those are. Subnets with
// a fast link between them count as one LAN here (peer/transport/distant-links.ts).
//
// ../survey.ts uses these rules to count the copies that this LAN still has to make, although any online computer
// counts towards a song being safe. ../director.ts uses them to plan those copies. One computer plans for all subnets
// of a LAN. Its fencing token, which shuts out an earlier planner, is of no use across subnets, so a song may get an
// extra copy.
import type { PeerId } from '../../../lib/ids.ts';
import { type Holders, machinesOf } from '../../../storage/library/song-view.ts';

/** The other computers, as seen from this LAN. */
export interface Lan {
  /** Whether a computer is on another LAN. One that has been offline since this peer started counts as being on this
   *  LAN, which can cause spare copies here, but never a download from another LAN. */
  readonly isDistant: (peer: PeerId) => boolean;
  /** Whether a computer has announced that it is leaving the network. */
  readonly leaves: (peer: PeerId) => boolean;
  /** Whether a computer is online. */
  readonly lives: (peer: PeerId) => boolean;
}

/** Whether all original files of a song are on other LANs. A cached copy here doesn't change that. */
export const isForeign = ({ owners }: Holders, { isDistant }: Pick<Lan, 'isDistant'>): boolean =>
  owners.length > 0 && owners.every(isDistant);

/** Whether this LAN keeps spare copies of a song. Once its owners have left, any LAN that has it looks after it. */
export const isOurs = (holders: Holders, lan: Pick<Lan, 'isDistant' | 'leaves'>): boolean =>
  !isForeign(holders, lan) || holders.owners.every(lan.leaves);

/** The computers on this LAN that have a song, online or not. */
export const nearbyHolders = (holders: Holders, { isDistant }: Pick<Lan, 'isDistant'>): PeerId[] =>
  [...machinesOf(holders)].filter((peer) => !isDistant(peer));

/** Whether this LAN makes copies of a song, and has an online computer to copy it from. */
export const isCopiedHere = (holders: Holders, lan: Lan): boolean =>
  isOurs(holders, lan) && nearbyHolders(holders, lan).some(lan.lives);
