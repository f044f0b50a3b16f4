// Chooses the addresses of this computer that a phone can use, and orders them by how likely it is to reach them. The
// operating system's own order says nothing about that: a VPN or a host-only adapter often comes before the Wi-Fi.
import { isIPv4 } from 'node:net';
import { isLoopback } from './address.ts';
import { kindOfInterface } from './interface-kind.ts';
import { type Interface, isLinkLocal, isOnLink } from './interfaces.ts';

export interface LanHints {
  /** The address that the web server is bound to, if it does not listen on all of them. */
  readonly bound?: string | undefined;
  /** The address of the interface that has the default route. */
  readonly defaultRoute?: string | undefined;
  /** The addresses of other peers. */
  readonly peers?: readonly string[] | undefined;
  /** The names given with `--interface`, and the hosts given with `--advertise`. */
  readonly chosen?: readonly string[] | undefined;
  /** The names of interfaces that are known to be tunnels, whatever they are called. */
  readonly tunnels?: readonly string[] | undefined;
  /** Given for an open house, which only admits devices on the LANs that it trusts. */
  readonly isTrusted?: ((address: string) => boolean) | undefined;
}

type Criterion = (own: Interface) => boolean;

/** @returns the addresses to offer to people, best first. It is only empty if there is nothing but loopback. */
export function lanAddresses(interfaces: readonly Interface[], hints: LanHints): readonly string[] {
  const { bound, defaultRoute, peers = [], chosen = [], tunnels = [], isTrusted } = hints;
  if (bound !== undefined && isIPv4(bound) && bound !== '0.0.0.0' && !isLoopback(bound)) return [bound];

  // Tunnels can have any name, but many have a netmask that leaves no room for neighbours.
  const isTunnel: Criterion = (own) =>
    kindOfInterface(own) === 'vpn' || tunnels.includes(own.name) || own.netmask === '255.255.255.255';
  // A bridge that has the default route leads out of this computer, whatever its name suggests.
  const isOutward: Criterion = (own) => kindOfInterface(own) !== 'inside' || own.address === defaultRoute;
  const isAdmitted: Criterion = (own) => isTrusted === undefined || (!isTunnel(own) && isTrusted(own.address));
  const isChosen: Criterion = ({ name, address }) => chosen.includes(name) || chosen.includes(address);
  const isUsable: Criterion = (own) =>
    isChosen(own) || (isOutward(own) && isAdmitted(own) && !isLinkLocal(own.address));

  const all = interfaces.filter(({ loopback }) => !loopback);
  const offered = [all.filter(isUsable), all.filter(isOutward)].find((some) => some.length > 0) ?? all;

  // Most important first. Each criterion only breaks the ties of those above it.
  const criteria: readonly Criterion[] = [
    // A VPN may hold the default route, but the phone is not inside the tunnel.
    (own) => own.address === defaultRoute && !isTunnel(own),
    (own) => kindOfInterface(own) === 'lan' && !isTunnel(own),
    (own) => peers.some((peer) => peer !== own.address && isOnLink(own, peer)),
    (own) => !isLinkLocal(own.address),
    // Windows gives host-only adapters names like "Ethernet 2". The host is usually .1 there; on a LAN, the router is.
    (own) => !own.address.endsWith('.1'),
  ];
  const compare = (a: Interface, b: Interface): number => {
    const deciding = criteria.find((holds) => holds(a) !== holds(b));
    if (!deciding) return 0;
    return deciding(a) ? -1 : 1;
  };
  return offered.sort(compare).map(({ address }) => address);
}
