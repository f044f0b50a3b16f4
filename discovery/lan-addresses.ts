// Orders this computer's addresses by how likely a phone on the LAN is to reach them. The operating system's own order
// says nothing about that: a VPN or a virtual machine's host-only adapter often comes before the Wi-Fi.
import { kindOfInterface } from './interface-kind.ts';
import { type Interface, isLinkLocal, isOnLink } from './interfaces.ts';

export interface LanHints {
  /** The address that the web server is bound to, if it does not listen on all of them. */
  readonly bound?: string | undefined;
  /** The address of the interface that has the default route. */
  readonly defaultRoute?: string | undefined;
  /** The addresses of other peers. */
  readonly peers?: readonly string[] | undefined;
}

/** Tunnels can have any name, but many have a netmask that leaves no room for neighbours. */
const isTunnel = (own: Interface): boolean => kindOfInterface(own) === 'vpn' || own.netmask === '255.255.255.255';

/** @returns every address except loopback, best first */
export function lanAddresses(
  interfaces: readonly Interface[],
  { bound, defaultRoute, peers = [] }: LanHints,
): readonly string[] {
  // Most important first. Each criterion only breaks the ties of those above it.
  const criteria: readonly ((own: Interface) => boolean)[] = [
    (own) => own.address === bound,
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
  return interfaces
    .filter(({ loopback }) => !loopback)
    .sort(compare)
    .map(({ address }) => address);
}
