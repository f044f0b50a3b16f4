// What a song in the cache is worth to the network: whether it may be dropped for another. Machines drop without asking each
// other, and two may do so in one moment, each trusting the other. So all who hold a song are ranked, and the first of them never
// drops it, whatever the others do. Who leaves is passed over, and drops nothing itself: so at least one remains also where not
// everybody has heard of it yet. That is so among machines that see the same holders and hear each other; those that do not, the
// two sides of a cut, each keep one as soon as they see it, and what one dropped before that is gone.
import type { PeerId } from '../../lib/ids.ts';
import type { EvictionClassifier } from '../../storage/cache/songs.ts';
import type { Holders } from '../../storage/library/song-view.ts';

/** A class of EVICTION_ORDER, or `last` for a song that is never evicted. */
export type Worth = ReturnType<EvictionClassifier>;

export interface Judged extends Holders {
  readonly self: PeerId;
  /** Is every chunk of it here? It may still lack what surrounds it, and then `self` is no copier. */
  readonly complete: boolean;
  /** Is this machine here, and has not said that it leaves? */
  readonly stays: (peer: PeerId) => boolean;
  readonly isDistant?: (peer: PeerId) => boolean;
  /** Machines for each song. */
  readonly wanted: number;
}

export function worthOf({ self, complete, owners, copiers, stays, isDistant = () => false, wanted }: Judged): Worth {
  // it plays from the file
  if (owners.includes(self)) return 'free';
  // those who have not heard of it yet may be dropping theirs, and rely on this one
  if (!stays(self)) return complete ? 'last' : 'wanted';
  // A LAN doesn't rely on other LANs for its own songs. Leaving holders out of the ranking can only keep more copies.
  const foreign = owners.length > 0 && owners.every(isDistant);
  const others = (peers: readonly PeerId[]): PeerId[] =>
    peers.filter((peer) => peer !== self && stays(peer) && (foreign || !isDistant(peer)));
  // While a foreign song's owner is online, distant copies rank first, because its own LAN keeps them anyway.
  const isAhead = (peer: PeerId): boolean => peer < self || (isDistant(peer) && others(owners).length > 0);
  // An owner that also has a spare is still one computer.
  const copies = others(copiers).filter((peer) => !owners.includes(peer));
  const ranked = copiers.includes(self);
  // who does not count itself comes behind all who do
  const ahead = others(owners).length + (ranked ? copies.filter(isAhead).length : copies.length);
  if (!ranked) return ahead > 0 ? 'free' : complete ? 'last' : 'wanted';
  if (ahead === 0) return 'last';
  return ahead < wanted ? 'wanted' : 'free';
}
