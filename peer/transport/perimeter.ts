// Decides whom this peer talks to, and on which interfaces. A private network is protected by its key, so everything is
// allowed. Anyone can derive the key of an open network, so it is only open on trusted LANs. Elsewhere the peer talks
// only to computers that it already knows, and sends data only over connections, which prove who is at the other end.
// A closed computer does the same everywhere, or a visitor's new computer would get its data.
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import { type Interface, type InterfaceWatcher, LOOPBACK } from '../../discovery/interfaces.ts';
import { listTunnels } from '../../discovery/tunnels.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { DatagramGate } from './datagrams.ts';
import type { Endpoints } from './stream/channel.ts';
import type { Connection } from './stream/connection.ts';
import type { StreamGate } from './stream/streams.ts';
import type { TrustedLans } from './trusted-lans.ts';

export interface PerimeterOptions {
  readonly isOpen: boolean;
  readonly lans: TrustedLans;
  readonly interfaces: InterfaceWatcher;
  readonly isKnown: (peer: PeerId) => boolean;
  readonly isClosed: () => boolean;
  readonly connections: () => Iterable<Connection>;
}

/** Lists the untrusted LANs that this computer is on, apart from VPNs, as a text that can be compared. */
const untrustedIn = (lans: TrustedLans): string =>
  lans.all
    .filter(({ trusted, vpn }) => !trusted && !vpn)
    .map(({ subnet, router }) => `${subnet} ${router}`)
    .join();

export class Perimeter implements DatagramGate, StreamGate {
  readonly #options: PerimeterOptions;
  #untrustedLans: string;

  constructor(options: PerimeterOptions) {
    this.#options = options;
    this.#untrustedLans = untrustedIn(options.lans);
  }

  /** Where to multicast and announce names. Loopback stands in, so that peers on this computer still find each other. */
  get interfaces(): readonly Interface[] {
    const all = this.#options.interfaces.interfaces;
    const tunnels = listTunnels();
    // A tunnel that takes all traffic would carry multicast too, for nobody, over mobile data.
    const trusted = all.filter((one) => this.#trusts(one) && !tunnels.some(({ name }) => name === one.name));
    return trusted.length === 0 && all.length > 0 ? [LOOPBACK] : trusted;
  }

  /** Where to look for known computers without revealing anything. */
  get untrustedInterfaces(): readonly Interface[] {
    return this.#options.interfaces.interfaces.filter((one) => !this.#trusts(one) && kindOfInterface(one) === 'lan');
  }

  /** False for a moment after a move, while `interfaces` may be out of date. */
  get isCurrent(): boolean {
    return !this.#options.isOpen || this.#options.lans.isCurrent;
  }

  /** Whether this peer may open a connection to a host. @param peer undefined if it isn't known who is there */
  mayDial(host: string, peer: PeerId | undefined): boolean {
    const { isOpen, isKnown, isClosed, lans } = this.#options;
    // A target of --join may turn out to be a known computer.
    if (!isOpen || peer === undefined || isKnown(peer)) return true;
    if (isClosed()) return false;
    const location = lans.locate(host);
    return location === 'internet' ? !lans.isAway : location !== 'untrusted';
  }

  /** Whether a connection may stay open, once it is known who is at the other end. */
  admits(peer: PeerId, endpoints: Endpoints, how: { readonly dialled: boolean }): boolean {
    return this.#options.isKnown(peer) || this.#admitsUnknown(endpoints, how);
  }

  /** Whether a running computer is only admitted because it is known, so that forgetting it keeps it out.
   *  @param host where it was last heard, which counts while it is reconnecting */
  admitsOnlyAsKnown(peer: PeerId, host: string | undefined): boolean {
    const { isOpen, lans, connections } = this.#options;
    const links = [...connections()].filter(({ hello }) => hello.peer === peer);
    if (links.length > 0) return !links.some((link) => this.#admitsUnknown(link.endpoints, link));
    return isOpen && host !== undefined && lans.locate(host) === 'untrusted';
  }

  /** Call this when a computer has been forgotten. */
  closeForgotten(): void {
    for (const connection of this.#options.connections())
      if (!this.admits(connection.hello.peer, connection.endpoints, connection)) connection.close();
  }

  #admitsUnknown({ local, remote }: Endpoints, { dialled }: { readonly dialled: boolean }): boolean {
    const { isOpen, isClosed, lans } = this.#options;
    if (!isOpen) return true;
    if (isClosed()) return false;
    const location = lans.locate(remote, local);
    if (location !== 'internet') return location !== 'untrusted';
    return dialled ? lans.trustsAddress(local) : lans.publicHost !== undefined;
  }

  /** Call this after a move or a change of trust. A connection from the previous LAN looks alive for some seconds, and
   *  would let heartbeats through to whoever has that address here. */
  closeStaleConnections(): void {
    const { isOpen, lans, connections } = this.#options;
    const before = this.#untrustedLans;
    this.#untrustedLans = untrustedIn(lans);
    const hasArrived = isOpen && this.#untrustedLans !== '' && this.#untrustedLans !== before;
    for (const connection of connections()) {
      const { hello, endpoints } = connection;
      const isStale = hasArrived && !this.#isHome(endpoints.remote);
      if (isStale || !this.admits(hello.peer, endpoints, connection)) connection.close();
    }
  }

  /** Heartbeats and election messages also pass between connected computers, wherever they are. */
  allowsControl(host: string): boolean {
    return this.#isHome(host) || (this.isCurrent && this.#isConnected(host));
  }

  /** Anyone who sees a datagram of an open network can read and forge it. Computers elsewhere sync over connections. */
  allowsData(host: string, direction: 'in' | 'out'): boolean {
    const { isOpen, isClosed } = this.#options;
    // A computer becomes known through its changes, so a closed one takes none from a stranger.
    const needsConnection = direction === 'in' ? isClosed() : isOpen;
    return this.#isHome(host) && (!needsConnection || this.#isConnected(host));
  }

  #trusts({ address, loopback }: Interface): boolean {
    return !this.#options.isOpen || loopback || this.#options.lans.trustsAddress(address);
  }

  #isHome(host: string): boolean {
    if (!this.#options.isOpen) return true;
    const location = this.#options.lans.locate(host);
    return location === 'here' || location === 'trusted';
  }

  #isConnected(host: string): boolean {
    return [...this.#options.connections()].some(
      ({ alive, remote, endpoints }) => alive && [remote.host, endpoints.remote].includes(host),
    );
  }
}
