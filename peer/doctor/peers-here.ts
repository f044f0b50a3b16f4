// Tells the peers that run on this computer, such as the demo's, from those that are reached over the network.
import { ownAddresses } from '../../discovery/interfaces.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import type { KnownMachine } from '../transport/known-peers.ts';
import type { ProbedMachine } from './probed-machine.ts';
import type { Prober } from './prober.ts';

interface PeersHere {
  /** The names of the other peers on this computer, in any house. */
  readonly alsoHere: readonly string[];
  /** The peers of other houses, without those on this computer. */
  readonly elsewhere: ReadonlySet<PeerId>;
  readonly isWholeHouseHere: boolean;
}

/** Addresses from earlier runs don't count, because this computer may have been given another machine's old address. */
export function isOnThisComputer({ answersAt, heardAt }: ProbedMachine): boolean {
  const own = ownAddresses();
  return [answersAt, heardAt].some((address) => address && own.includes(address.host));
}

export function peersOnThisComputer(
  { machines, elsewhere }: Pick<Prober, 'machines' | 'elsewhere'>,
  { self, known }: { readonly self: PeerId; readonly known: readonly KnownMachine[] },
): PeersHere {
  const own = ownAddresses();
  const ofThisHouse = [...machines.values()].filter(isOnThisComputer);
  const ofOtherHouses = new Map([...elsewhere].filter(([, { host }]) => own.includes(host)));

  const names = new Map([...ofOtherHouses].map(([peer, { name }]) => [peer, name || shortId(peer)]));
  for (const { peer, label } of ofThisHouse) names.set(peer, label);
  names.delete(self);

  // A peer that this data folder doesn't know is usually this computer's own, running as a service under another user.
  const hasMemberHere = ofThisHouse.some(({ peer }) => known.some((member) => member.peer === peer));
  const isOrWasHere = (machine: ProbedMachine): boolean =>
    isOnThisComputer(machine) || machine.addresses.some(({ host }) => own.includes(host));

  return {
    alsoHere: [...names.values()].sort(),
    elsewhere: new Set([...elsewhere.keys()].filter((peer) => !ofOtherHouses.has(peer))),
    isWholeHouseHere: hasMemberHere && [...machines.values()].every(isOrWasHere),
  };
}
