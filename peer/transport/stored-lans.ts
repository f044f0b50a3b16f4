// Recognises a LAN among those that the computer remembers. The best evidence that both the LAN and the stored entry
// have decides: the router's hardware address, then its UPnP id, and last this computer's own lease, which is its IP
// and MAC address on that LAN.
import type { Lan } from '../../discovery/lan-watcher.ts';

export interface StoredLan {
  readonly subnet: string;
  /** The router's hardware address. */
  readonly router?: string | undefined;
  readonly upnpIds?: readonly string[];
  /** This computer's latest leases there. Empty if the LAN has no router. Absent where the hardware address is enough,
   *  and in the entries of release 0.3. */
  readonly leases?: readonly string[];
  /** Set if nothing showed that this is the LAN that release 0.3 had stored, until a person confirms it. */
  readonly assumed?: boolean;
  /** `setup`: the computer was on it when it was first started. The others record `house trust` and `untrust`. */
  readonly trust: 'setup' | 'confirmed' | 'refused';
}

/** Enough for Wi-Fi, a cable and a dock. Each further lease is one more that another LAN could happen to repeat. */
const LEASES_MAX = 3;

export function identifiedBy({ router, upnpIds, hasRouter }: Lan): 'hardware' | 'upnp' | 'address' | 'subnet' {
  if (router !== null) return 'hardware';
  if (upnpIds.length > 0) return 'upnp';
  return hasRouter ? 'address' : 'subnet';
}

export function matches(lan: Lan, { subnet, router, upnpIds, leases = [] }: StoredLan): boolean {
  if (subnet !== lan.cidr) return false;
  if (!lan.hasRouter) return !router && leases.length === 0;
  // If the system reliably shows routers' hardware addresses, a missing one counts as a mismatch too.
  if (router && (lan.router !== null || lan.isArpReliable)) return router === lan.router;
  if (upnpIds && lan.router === null) return upnpIds.some((id) => lan.upnpIds.includes(id));
  return leases.includes(lan.lease);
}

/** If several entries match, a refusal wins. */
export function findStored(lan: Lan, all: readonly StoredLan[]): StoredLan | undefined {
  const found = all.filter((stored) => matches(lan, stored));
  return found.find(({ trust }) => trust === 'refused') ?? found[0];
}

/** Adds what can be seen of a LAN now to its entry, because a system update may hide the hardware address later. */
export function withEvidence(stored: StoredLan, lan: Lan): StoredLan {
  if (!lan.hasRouter) return { ...stored, leases: [] };
  const { leases = [] } = stored;
  const needsLease = (lan.router === null || !lan.isArpReliable) && !leases.includes(lan.lease);
  return {
    ...stored,
    ...(lan.router !== null && { router: lan.router }),
    ...(lan.upnpIds.length > 0 && { upnpIds: lan.upnpIds }),
    ...(needsLease && { leases: [...leases, lan.lease].slice(-LEASES_MAX) }),
  };
}

/** Finds the entry of release 0.3 that may stand for an unrecognised LAN. Such an entry has only a subnet, or a hardware
 *  address that can't be read any more. Dropping it would lock out the home, so the first LAN that fits inherits it. */
function inheritedBy(lan: Lan, all: readonly StoredLan[]): StoredLan | undefined {
  const entries = all.filter(({ subnet }) => subnet === lan.cidr);
  if (entries.some(({ leases }) => leases !== undefined)) return undefined;
  const subnetOnly = entries.find(({ router }) => !router);
  if (lan.router !== null) return lan.isArpReliable || entries.length > 1 ? undefined : subnetOnly;
  if (subnetOnly || lan.isArpReliable) return subnetOnly;
  // Otherwise a friend's LAN, trusted long ago, would pass to the next café with its subnet.
  const hasFoundHome = all.some(({ leases = [], trust }) => leases.length > 0 && trust !== 'refused');
  return hasFoundHome || entries.some(({ trust }) => trust === 'refused') ? undefined : entries.at(-1);
}

/** Brings the entry of a LAN up to date, if it has one. */
export function learn(all: readonly StoredLan[], lan: Lan): readonly StoredLan[] {
  // A system sets the address a moment before the route, so a missing router proves nothing.
  if (!lan.hasRouter) return all;
  const known = findStored(lan, all);
  const entry = known ?? inheritedBy(lan, all);
  if (entry === undefined) return all;
  const updated = known ? withEvidence(entry, lan) : { ...withEvidence(entry, lan), assumed: true };
  return all.map((stored) => (stored === entry ? updated : stored));
}
