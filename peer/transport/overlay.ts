// Chooses the address of another computer that a browser can reach. A page sends its login to that address, so a wrong
// guess is worse than none: two homes often use the same subnet, and a LAN address means another device in each.
//
// A browser on the LAN, or behind its VPN router, gets LAN addresses for nearby computers. For a distant one it gets an
// address in a tunnel that this computer is in too, or one that this computer reaches through the LAN's router. A
// browser in a tunnel only gets addresses in that tunnel. A browser on this computer gets, for a distant computer, the
// address at which this one is connected to it. Computers without a suitable address are left out.
import { isIPv4 } from 'node:net';
import { isLoopback } from '../../discovery/address.ts';
import type { ReadInterfaces } from '../../discovery/interfaces.ts';
import { listSubnets } from '../../discovery/subnets.ts';
import { lanTest, listTunnels, type Route, type Tunnel } from '../../discovery/tunnels.ts';

/** Whether an address is in 100.64.0.0/10, which Tailscale uses. */
export const isTailscaleAddress = (host: string): boolean =>
  isIPv4(host) && /^100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\./.test(host);

/** Whether a lower-case host is one of Tailscale's names or addresses. */
export const isTailscaleHost = (host: string): boolean =>
  host.endsWith('.ts.net') || host.startsWith('fd7a:115c:a1e0:') || isTailscaleAddress(host);

/** A tunnel's address is usually a /32, which says nothing about its neighbours, so their range has to be inferred. */
const areNeighbours = (a: string, b: string): boolean =>
  (isTailscaleAddress(a) && isTailscaleAddress(b)) || a.replace(/\.\d+$/, '') === b.replace(/\.\d+$/, '');

export interface Browser {
  /** `here` is on this computer. `lan` includes a browser behind a router, such as a home's VPN router: it has reached
   *  this computer's LAN address, so it can reach the others on that LAN. */
  readonly at: 'here' | 'lan' | 'tunnel';
  /** Whether an address is in the tunnel that the browser came through, or else in any tunnel of this computer. */
  readonly isInOverlay: (host: string) => boolean;
}

export interface BrowserRequest {
  /** The address of this computer that the connection arrived at. */
  readonly local: string;
  readonly client: string;
  /** The name or address that the browser opened. */
  readonly host: string;
}

export function locateBrowser({ local, client, host: opened }: BrowserRequest, read?: ReadInterfaces): Browser {
  const tunnels = listTunnels(read);
  const subnets = listSubnets(read);
  const isOnLan = lanTest(read);
  const contains = ({ name, addresses }: Tunnel, host: string): boolean =>
    !isOnLan(host) &&
    (addresses.some((own) => areNeighbours(own, host)) ||
      subnets.some((subnet) => subnet.interface === name && subnet.contains(host)));

  const isHere = isLoopback(client) || client === local;
  const used = tunnels.find(({ addresses }) => addresses.includes(local));
  if (used && !isHere) return { at: 'tunnel', isInOverlay: (host) => contains(used, host) };

  // A proxy or a container's host hides the tunnel, but the address that was opened still reveals Tailscale.
  const isInTailscale = (host: string): boolean => isTailscaleAddress(host) && !isOnLan(host);
  if (!used && (opened.endsWith('.ts.net') || isInTailscale(opened)))
    return { at: 'tunnel', isInOverlay: isInTailscale };

  return { at: isHere ? 'here' : 'lan', isInOverlay: (host) => tunnels.some((tunnel) => contains(tunnel, host)) };
}

/** A member's addresses, according to the last connection to it. */
export interface Reach {
  /** The other end of the connection. */
  readonly host: string;
  /** False if `host` may be a router that translates addresses. */
  readonly isOwnHost: boolean;
  /** The connection's route as this computer sees it. */
  readonly route: Route;
  readonly distant: boolean;
  /** Addresses that may be in a tunnel. */
  readonly tunnels: readonly string[];
}

export interface Choice {
  readonly host: string;
  /** Whether only devices in the overlay, a VPN such as Tailscale, can reach the host. */
  readonly tunnel: boolean;
}

/** @param member.isDistant its state now, which can be newer than its last connection */
export function chooseHost(
  member: Reach & { readonly isDistant: boolean },
  { at, isInOverlay }: Browser,
): Choice | undefined {
  const { host, isOwnHost, route, distant, tunnels, isDistant } = member;
  // A distant connection's address may be a router's. A nearby one's is out of date once the member has left this LAN.
  const isCurrent = distant ? isOwnHost : !isDistant;
  // A browser on this LAN uses the same routers as this computer, but not its tunnels.
  const sharesRoute = at === 'here' || (at === 'lan' && route !== 'tunnel');
  if (isCurrent && sharesRoute) return { host, tunnel: route === 'tunnel' };
  const inOverlay = tunnels.find(isInOverlay);
  return inOverlay === undefined ? undefined : { host: inOverlay, tunnel: true };
}
