// The rule for protection: a song is protected when it is in two independent places. Its originals together are one
// place, because a NAS or a mirrored folder loses them together, so the other place has to be a spare.
//
// These are pure functions of a song's holders, which the catalog has few combinations of. Callers only choose which
// computers count: reports take those seen recently, and anything that deletes takes those that are present.
//
// A spare is a copy, as opposed to an original in a music folder. Owners have originals, and copiers have spares.
import type { PeerId } from '../../../lib/ids.ts';
import { type Disk, UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { type Holders, machinesOf } from '../../../storage/library/song-view.ts';
import { type Reliance, reliableHolders } from '../holders/reliable.ts';

/** Where a computer stores things. */
export interface Layout {
  /** The disks of its music folders. An original may be on any of them. */
  readonly music: readonly Disk[];
  /** The disk of its copies. */
  readonly spares: Disk;
  /** The ids that a share has if this computer serves it. */
  readonly addresses: readonly string[];
  /** The paths of its music folders, which no other computer learns. */
  readonly folders?: readonly string[];
}

/** The computers that count for a decision, and their disks. */
export interface View extends Reliance {
  /** Undefined for releases before 0.5, which are taken to have one disk of their own. */
  readonly layoutOf: (peer: PeerId) => Layout | undefined;
}

/** A disk, as one computer reaches it. */
export interface Place {
  readonly peer: PeerId;
  readonly disk: Disk;
  readonly isOriginal?: boolean;
}

const overlap = (a: readonly string[], b: readonly string[]): boolean => a.some((id) => b.includes(id));

/** Whether two places fail separately. */
function areIndependent(a: Place, b: Place, { layoutOf }: View): 'yes' | 'probably' | 'no' {
  if (a.disk.isSeparate && a.peer === b.peer && b.isOriginal) return 'yes';
  // One server may have several addresses, so two shares are never known to be on different ones.
  if (overlap(a.disk.ids, b.disk.ids) || (a.disk.isShare && b.disk.isShare)) return 'no';
  const areKnown = a.disk.ids.length > 0 && b.disk.ids.length > 0;
  if (!a.disk.isShare && !b.disk.isShare) return areKnown ? 'yes' : a.peer === b.peer ? 'no' : 'probably';
  const [share, local] = a.disk.isShare ? [a, b] : [b, a];
  if (overlap(share.disk.ids, layoutOf(local.peer)?.addresses ?? [])) return 'no';
  return areKnown ? 'yes' : 'probably';
}

function originalsOn(peer: PeerId, { layoutOf }: View): Place[] {
  const music = layoutOf(peer)?.music ?? [];
  return (music.length > 0 ? music : [UNKNOWN_DISK]).map((disk) => ({ peer, disk, isOriginal: true }));
}

/** @param others further places that are known to have a spare of the song */
export function isProtected(holders: Holders, view: View, others: readonly Place[] = []): boolean {
  const { owners, copiers } = reliableHolders(holders, view);
  const spares = copiers.map((peer) => ({ peer, disk: view.layoutOf(peer)?.spares ?? UNKNOWN_DISK }));
  spares.push(...others);
  return spares.some((spare) => {
    const compare = (place: Place): ReturnType<typeof areIndependent> => areIndependent(spare, place, view);
    // If a spare is on the disk of one original, another computer's original may be that same file, over the network.
    const needsProof =
      spare.disk.isShare ||
      holders.owners.some((peer) => originalsOn(peer, view).some((place) => compare(place) === 'no'));
    const isApart = (place: Place): boolean => (needsProof ? compare(place) === 'yes' : compare(place) !== 'no');
    return (
      owners.some((peer) => originalsOn(peer, view).every(isApart)) ||
      spares.some((other) => (other.disk.isShare ? compare(other) === 'yes' : isApart(other)))
    );
  });
}

/** The candidates that could usefully store a spare of a song that is on several computers, the best first. */
export function sparesFor(holders: Holders, candidates: readonly PeerId[], view: View): PeerId[] {
  const { owners, copiers } = holders;
  if ([...machinesOf(holders)].filter(view.includes).length < 2 || isProtected(holders, view)) return [];
  // An owner copies its own file, without using the network.
  const ranked = candidates
    .filter((peer) => !copiers.includes(peer))
    .sort((a, b) => Number(owners.includes(b)) - Number(owners.includes(a)) || (a < b ? -1 : 1));
  const protecting = ranked.filter((peer) => isProtected({ owners, copiers: [...copiers, peer] }, view));
  // A first spare on the same disk still serves the trash.
  return copiers.some(view.includes) ? protecting : [...new Set([...protecting, ...ranked])];
}

/** Whether a song needs this computer's spare, although it is on enough computers. A spare only relies
 *  on those that rank ahead of it. This holds for every spare that `sparesFor` asks for, so none is copied in a loop. */
export function isSpareNeeded(self: PeerId, { owners, copiers }: Holders, present: View): boolean {
  if (!copiers.includes(self)) return false;
  if (isProtected({ owners, copiers: copiers.filter((peer) => peer < self) }, present)) return false;
  return owners.length > 1 || isProtected({ owners, copiers }, { layoutOf: present.layoutOf, includes: () => true });
}

/** Leaves out the originals that may only be mounts of the original on `server`, and so would go with it. */
export function withoutMountsOf(server: PeerId, holders: Holders, { layoutOf }: Pick<View, 'layoutOf'>): Holders {
  const layout = holders.owners.includes(server) ? layoutOf(server) : undefined;
  if (!layout?.music.some(({ isShare }) => !isShare)) return holders;
  const isMount = ({ isShare, ids }: Disk): boolean => isShare && (ids.length === 0 || overlap(ids, layout.addresses));
  return {
    ...holders,
    owners: holders.owners.filter((peer) => peer === server || !layoutOf(peer)?.music.some(isMount)),
  };
}

/** Whether the only originals that count may be mounts of one that doesn't, such as that of a leaving computer. */
export function hasOnlyMounts(holders: Holders, view: View): boolean {
  const { owners } = reliableHolders(holders, view);
  const counts = (peer: PeerId): boolean => owners.includes(peer);
  return (
    owners.length > 0 &&
    holders.owners.some((peer) => !counts(peer) && !withoutMountsOf(peer, holders, view).owners.some(counts))
  );
}

/** Whether a song survives when `self` leaves, which takes only one holder. The first of those that stay never evicts
 *  it, once it has confirmed that it knows about the departure. */
export function keptWithout(
  self: PeerId,
  {
    owners,
    copiers,
    outdated = [],
    stays,
    confirms,
  }: Holders & Record<'stays' | 'confirms', (peer: PeerId) => boolean>,
): 'yes' | 'unconfirmed' | 'no' {
  const others = (peers: readonly PeerId[]): PeerId[] => peers.filter((peer) => peer !== self && stays(peer));
  const first = others(owners);
  if (first.length === 0) first.push(...others(copiers).sort().slice(0, 1));
  // A computer that has the current tags waits until it has passed them on.
  if (first.length === 0 && !machinesOf({ owners, copiers }).has(self)) first.push(...others(outdated));
  if (first.length === 0) return 'no';
  return first.some(confirms) ? 'yes' : 'unconfirmed';
}
