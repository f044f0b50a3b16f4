// Tracks the addresses at which the other computers of this network serve the web app. Pages from these origins
// may make cross-origin requests to this computer. A page stays open in browsers after its computer has gone offline,
// so each origin is allowed for another day.
import { LRUCache } from 'lru-cache';
import { type Address, formatAddress, isLoopback, isPublicHost } from '../../discovery/address.ts';
import { hostName } from '../../discovery/instance.ts';
import { ownAddresses } from '../../discovery/interfaces.ts';
import type { Route } from '../../discovery/tunnels.ts';
import { HTTP_PORT_DEFAULT } from '../../lib/text/http-address.ts';
import type { PeerId } from '../../lib/ids.ts';
import { GONE_PAGE_LIFE_MS, PEERS_REMEMBERED_MAX, WEB_HOSTS_MAX } from '../../lib/limits.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import { type Browser, type Choice, chooseHost, isTailscaleAddress } from './overlay.ts';
import type { Addresses, Hello } from './stream/hello.ts';

/** Updates the addresses in a peer's hello, because a tunnel may come up long after the handshake. */
export const WEB_ADDRESSES_METHOD = 'web-addresses';

export interface MachineAddress extends Address, Choice {
  readonly id: PeerId;
  readonly name: string;
}

/** This computer's IP addresses, without the loopback and IPv6 link-local ones, which others can't use. */
export const webHosts = (): readonly string[] =>
  ownAddresses()
    .filter((host) => !isLoopback(host) && !/^fe80:/i.test(host))
    .slice(0, WEB_HOSTS_MAX);

/** The control connection to a peer. */
export interface PageLink {
  /** The address at its other end. */
  readonly host: string;
  readonly route: Route;
  readonly distant: boolean;
  readonly dialled: boolean;
}

/** The addresses and port at which a peer serves the web app. */
interface WebServer extends Addresses {
  readonly link: PageLink;
  readonly port: number;
}

/** A saved origin: its 'host:port', and the time at which it expires. */
export type PageTuple = readonly [address: string, expiresAt: WallClock];

/** Unchanged origins are saved this often, so their expiry times are at most this stale after a crash. */
const SAVE_INTERVAL_MS: Millis = 3_600_000;

/** Sizes the cache of origins. A typical computer has a few IP addresses and a dozen names. */
const ADDRESSES_PER_PEER = 16;

export interface WebPagesOptions {
  readonly clock: Clock;
  readonly isOpen: boolean;
  /** Saves the allowed origins for the next start. */
  readonly onRemember?: (tuples: readonly PageTuple[]) => void;
  /** The host name of the network's gateway, which resolves to one of its computers. */
  readonly gatewayName: () => string | undefined;
}

export class WebPages {
  readonly #clock: Clock;
  readonly #isOpen: boolean;
  readonly #gatewayName: () => string | undefined;
  readonly #servers = new LRUCache<PeerId, WebServer>({ max: PEERS_REMEMBERED_MAX });
  /** The keys are 'host:port'. Each expires a day after its computer was last heard from. */
  readonly #allowedOrigins: LRUCache<string, true>;
  /** The members that have been heard from. Their addresses only arrive with a connection, which may come later. */
  readonly #members = new LRUCache<PeerId, true>({ max: PEERS_REMEMBERED_MAX });
  readonly #onRemember: (tuples: readonly PageTuple[]) => void;
  #savedAt: Millis = -Infinity;

  constructor({ clock, isOpen, gatewayName, onRemember = () => undefined }: WebPagesOptions) {
    this.#onRemember = onRemember;
    this.#clock = clock;
    this.#isOpen = isOpen;
    this.#gatewayName = gatewayName;
    this.#allowedOrigins = new LRUCache({
      max: ADDRESSES_PER_PEER * PEERS_REMEMBERED_MAX,
      ttl: GONE_PAGE_LIFE_MS,
      perf: clock,
      ttlResolution: 0,
    });
  }

  /** Records the addresses in the hello of an authenticated peer. Port 0 means that it serves no web app. */
  linked({ peer, httpPort: port, hosts, names, tunnels }: Hello, link: PageLink): void {
    if (port === 0) this.#servers.delete(peer);
    else this.#servers.set(peer, { link, port, hosts, names, tunnels });
    if (this.#members.has(peer)) this.heardFrom(peer);
  }

  /** A connected peer reports that its addresses have changed. */
  update(peer: PeerId, addresses: Addresses): void {
    const server = this.#servers.get(peer);
    if (server === undefined) return;
    this.#servers.set(peer, { ...server, ...addresses });
    if (this.#members.has(peer)) this.heardFrom(peer);
  }

  /** Allows a member's origins and the gateway's for another day. */
  heardFrom(peer: PeerId): void {
    this.#members.set(peer, true);
    const name = this.#gatewayName();
    const addresses = [
      ...this.#originsOf(peer),
      ...(name === undefined ? [] : [{ host: name, port: HTTP_PORT_DEFAULT }]),
    ].map(formatAddress);
    const areKnown = addresses.every((address) => this.#allowedOrigins.has(address));
    for (const address of addresses) this.#allowedOrigins.set(address, true);

    const now = this.#clock.now();
    const isSaveDue = !areKnown || now - this.#savedAt >= SAVE_INTERVAL_MS;
    if (!isSaveDue) return;
    this.#savedAt = now;
    this.#onRemember(this.remember());
  }

  /** Forgets the addresses of a peer that turned out to be in another network of the same name. */
  forget(peer: PeerId): void {
    this.#members.delete(peer);
    for (const address of this.#originsOf(peer)) this.#allowedOrigins.delete(formatAddress(address));
  }

  /** Lists the origins to save, because after a restart this may be the only computer that an open page can reach. */
  remember(): readonly PageTuple[] {
    const now = this.#clock.wall();
    return [...this.#allowedOrigins.keys()].map((address) => [
      address,
      now + this.#allowedOrigins.getRemainingTTL(address),
    ]);
  }

  /** Restores the origins that an earlier run saved, skipping malformed and expired ones. */
  recall(tuples: unknown): void {
    if (!Array.isArray(tuples)) return;
    for (const tuple of tuples.slice(0, this.#allowedOrigins.max)) {
      const [address, expiresAt] = Array.isArray(tuple) ? (tuple as unknown[]) : [];
      const ttl = Math.min(Number(expiresAt) - this.#clock.wall(), GONE_PAGE_LIFE_MS);
      if (typeof address === 'string' && ttl > 0 && !this.#allowedOrigins.has(address))
        this.#allowedOrigins.set(address, true, { ttl });
    }
  }

  /** The address of a member's web app for this browser; undefined if none is known to be reachable. */
  addressOf(
    { peer, distant: isDistant }: { readonly peer: PeerId; readonly distant: boolean },
    browser: Browser,
  ): (Address & Choice) | undefined {
    const server = this.#servers.get(peer);
    if (server === undefined) return undefined;

    const { link, port, hosts = [], names = [], tunnels = [] } = server;
    // The source address of an incoming connection may be that of a router that translates addresses.
    const isOwnHost = link.dialled || [...hosts, ...names].includes(link.host);
    // Open networks don't say which addresses are in tunnels. A container advertises its host's.
    const candidates = tunnels.length > 0 ? tunnels : [...names.filter(isTailscaleAddress), ...hosts];
    const choice = chooseHost({ ...link, isOwnHost, isDistant, tunnels: candidates }, browser);
    return choice && { ...choice, port };
  }

  /** Whether another computer or the gateway has served the web app at this address within the last day. */
  has(address: Address): boolean {
    return this.#allowedOrigins.has(formatAddress(address));
  }

  #originsOf(peer: PeerId): readonly Address[] {
    const server = this.#servers.get(peer);
    if (server === undefined) return [];
    const { link, port, hosts = [], names = [] } = server;
    // Anyone on the LAN can be a member of an open network, and could let a website in by claiming its name.
    const trustedNames = this.#isOpen ? names.filter((name) => !isPublicHost(name)) : names;
    return [link.host, ...hosts, ...trustedNames, hostName(peer)].map((host) => ({ host, port }));
  }
}
