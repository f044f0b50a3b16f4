// Decides which holders of a song may be relied on. Every rule that calls a song safe, or lets a copy or a computer go,
// asks this first, so that a doubt about a computer reaches all of them.
import type { PeerId } from '../../../lib/ids.ts';
import type { Holders } from '../../../storage/library/song-view.ts';
import type { Roll } from './roll-call.ts';

/** The computers that count for a decision, and the doubts about them, including those of a roll call. */
export interface Reliance extends Partial<Roll> {
  readonly includes: (peer: PeerId) => boolean;
  /** Whether it has found damage, and has yet to check its other files. Disks fail as a whole, so nothing there counts. */
  readonly isSuspect?: (peer: PeerId) => boolean;
  /** A computer that is refused as too old only looks switched off. It may be running, and evict its copies unheard. */
  readonly isRefused?: (peer: PeerId) => boolean;
  /** Computers that may lack a music folder, and haven't said which files are in it. */
  readonly missing?: ReadonlySet<PeerId>;
}

export function reliableHolders(holders: Holders, reliance: Reliance): Holders {
  const { includes, isSuspect, isRefused, silent, unsure, missing } = reliance;
  const counts = (peer: PeerId): boolean => includes(peer) && !silent?.has(peer) && !isSuspect?.(peer);
  const keepsOriginals = (peer: PeerId): boolean => counts(peer) && !missing?.has(peer);
  const keepsCopies = (peer: PeerId): boolean => counts(peer) && !unsure?.has(peer) && !isRefused?.(peer);

  const { owners, copiers, outdated } = holders;
  return {
    owners: owners.filter(keepsOriginals),
    copiers: copiers.filter(keepsCopies),
    ...(outdated && { outdated: outdated.filter(keepsCopies) }),
  };
}
