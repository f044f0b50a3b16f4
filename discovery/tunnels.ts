// Finds this computer's tunnels (WireGuard, Tailscale and the like), and the route by which a connection reaches it.
import { isIPv4 } from 'node:net';
import { isLoopback } from './address.ts';
import { kindOfInterface } from './interface-kind.ts';
import { type ReadInterfaces, readInterfaces, tunnelsByMac } from './interface-table.ts';
import { listSubnets } from './subnets.ts';

/** A connection's route as one end sees it: within its own LAN, through one of its tunnels, or through a router. */
export const ROUTES = ['lan', 'tunnel', 'routed'] as const;
export type Route = (typeof ROUTES)[number];

export interface Tunnel {
  readonly name: string;
  /** This computer's IPv4 and IPv6 addresses in the tunnel. */
  readonly addresses: readonly string[];
}

/** ZeroTier and OpenVPN's tap devices emulate Ethernet, multicast included, so they count as a LAN. */
const VIRTUAL_ETHERNET = /^(zt|tap)/i;

export function listTunnels(read: ReadInterfaces = readInterfaces): readonly Tunnel[] {
  let table: ReturnType<ReadInterfaces>;
  try {
    table = read();
  } catch {
    // Android 13 and later don't let programs list interfaces.
    return [];
  }
  const withoutMac = tunnelsByMac(table);
  return Object.entries(table).flatMap(([name, entries = []]) => {
    const addresses = entries.filter(({ internal, address }) => !internal && !/^fe80:/i.test(address));
    const isVpn = kindOfInterface({ name }) === 'vpn' && !VIRTUAL_ETHERNET.test(name);
    const isTunnel = addresses.length > 0 && (isVpn || withoutMac.has(name));
    return isTunnel ? [{ name, addresses: addresses.map(({ address }) => address) }] : [];
  });
}

/** This computer's IPv4 addresses in tunnels, at which other peers can dial it from anywhere. */
export const tunnelAddresses = (read?: ReadInterfaces): readonly string[] =>
  listTunnels(read).flatMap(({ addresses }) => addresses.filter((address) => isIPv4(address)));

/** The names of the tunnels that have an IPv4 address. macOS has several without one for its own services. */
export const tunnelNames = (read?: ReadInterfaces): readonly string[] =>
  listTunnels(read).flatMap(({ name, addresses }) => (addresses.some((address) => isIPv4(address)) ? [name] : []));

/** Returns a test for addresses that are on this computer or in the subnet of one of its LANs. Two homes often use the
 *  same subnet, so only a handshake proves who has such an address. */
export function lanTest(read?: ReadInterfaces): (host: string) => boolean {
  const tunnels = new Set(listTunnels(read).map(({ name }) => name));
  const lans = listSubnets(read).filter((subnet) => !tunnels.has(subnet.interface));
  return (host) => isLoopback(host) || lans.some((lan) => lan.contains(host));
}

/** @param endpoints the IP addresses of a connection's two ends */
export function routeOf(endpoints: { readonly local: string; readonly remote: string }, read?: ReadInterfaces): Route {
  const { local, remote } = endpoints;
  if (local === remote) return 'lan';
  if (listTunnels(read).some(({ addresses }) => addresses.includes(local))) return 'tunnel';
  return lanTest(read)(remote) ? 'lan' : 'routed';
}

/** Whether a connection leaves the LAN. It takes both views: a container only sees a router where its neighbour sees the
 *  LAN, and a VPN router makes a laptop abroad look local to the home. */
export function leavesLan(own: Route, other: Route): boolean {
  return own === 'tunnel' || other === 'tunnel' || (own !== 'lan' && other !== 'lan');
}
