// Checks the Host and Origin headers of requests. A page can fail over to this machine when the one that served it goes
// offline. So pages from other machines of this network may read the API, and pages from all other sites may not.
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { FastifyRequest } from 'fastify';
import { type Address, isLoopback, isPrivate } from '../../../discovery/address.ts';
import { ownAddresses } from '../../../discovery/interfaces.ts';
import { isTailscaleHost } from '../../transport/overlay.ts';
import { forwardedAddresses } from './proxy.ts';

/**
 * The origin of a request: `here` was served under the request's Host, and `house` by a machine of this network.
 * Programs send no Origin, nor do browsers when a page reads from its own machine.
 */
export type PageOrigin = 'none' | 'here' | 'house' | 'foreign';

/** Whether pages from other machines may use a path. Music apps have their own rules, under /rest. */
const isShared = (path: string): boolean => path.startsWith('/api/') || path.startsWith('/play/');

/**
 * The response to a CORS preflight from another machine's page. Chromium caches it for at most two hours, and still
 * checks each request.
 */
export const PREFLIGHT = {
  'access-control-allow-methods': 'GET, POST',
  'access-control-allow-headers': 'authorization, content-type, range, if-range, if-match',
  'access-control-max-age': '7200',
} as const;

/** The player on a Cast device is a web page from Google, which needs these headers to load a song or a cover.
 *  They are only for a renderer's URLs, which are secret and work from its address alone. */
export const RENDERER_CORS = {
  'access-control-allow-origin': '*',
  'cross-origin-resource-policy': 'cross-origin',
} as const;

/** Host name or address of 'host:port' or '[v6]:port', in lower case; undefined if the text is neither. */
export function hostnameOf(host: string): string | undefined {
  const match = /^(?:\[([0-9a-f:.%]+)\]|([^:[\]/@\s]+))(?::\d{1,5})?$/i.exec(host);
  return (match?.[1] ?? match?.[2])?.toLowerCase().replace(/\.$/, '');
}

const socketAddressOf = (request: FastifyRequest): string =>
  (request.socket.remoteAddress ?? '').replace(/^::ffff:/, '');

/** The client's address, for rate limits. Forwarded addresses are only trusted from a proxy on this computer. */
export function addressOf(request: FastifyRequest): string {
  const address = socketAddressOf(request);
  return (isLoopback(address) ? forwardedAddresses(request).at(-1) : undefined) ?? address;
}

/** The address of this computer that the client connected to. */
export const localAddressOf = (request: FastifyRequest): string =>
  (request.socket.localAddress ?? '').replace(/^::ffff:/, '');

/** Whether a request from loopback is for a Tailscale host. Tailscale's userspace mode and `tailscale serve` relay
 *  other devices that way. A client chooses its Host header, so this may restrict access but must never grant it. */
export function isRelayed(request: FastifyRequest): boolean {
  const host = hostnameOf(request.headers.host ?? '') ?? '';
  return isTailscaleHost(host) && isLoopback(socketAddressOf(request));
}

/** Whether a request comes from a program on this machine. */
export function isLocalRequest(request: FastifyRequest): boolean {
  if (isRelayed(request)) return false;
  const address = addressOf(request);
  return isLoopback(address) || address === localAddressOf(request);
}

/** The address of an http origin; undefined if no browser would send this origin for an http page. */
function pageAddress(origin: string): Address | undefined {
  const url = URL.canParse(origin) ? new URL(origin) : undefined;
  if (url?.protocol !== 'http:' || url.origin !== origin) return undefined;
  return { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || 80) };
}

export interface OriginsOptions {
  /** Whether another machine of the network serves its page at exactly this address, or did within the last day. */
  readonly servesPageAt: (address: Address) => Promise<boolean>;
  /** The names by which others reach this machine, apart from its hostname, in lower case. */
  readonly names: () => readonly string[];
}

export class Origins {
  readonly #servesPageAt: OriginsOptions['servesPageAt'];
  readonly #hostnames: readonly string[];
  readonly #names: OriginsOptions['names'];

  constructor({ servesPageAt, names }: OriginsOptions) {
    const own = hostname().toLowerCase();
    this.#servesPageAt = servesPageAt;
    this.#hostnames = [own, own.split('.', 1)[0] as string];
    this.#names = names;
  }

  /** Whether the Host of a request is safe: no stranger on the internet can make it point to this machine.
   *
   *  Names below `.local` are looked up by multicast on the local link and belong to nobody's DNS (RFC 6762, section 3;
   *  RFC 6761). So a page from outside cannot use one for DNS rebinding. Every peer accepts the gateway's names
   *  (`spotify-peer.local`, `spotify-peer-2.local`, `spotify-peer-<network>.local`), because a name moves to another
   *  machine before its users know.
   *
   *  All other `.local` names have to be accepted too, because this machine does not choose its own: Avahi makes
   *  `nas-2.local` of a hostname that is taken, and macOS has a name beside its hostname. Nothing is lost by that: an
   *  attacker on the link who can claim any of these names can claim the gateway's too.
   *
   *  In a router's domain, only this machine's own name is accepted (`homeNamesOf`). Such names are looked up in DNS,
   *  and `fritz.box` also exists on the internet.
   *
   *  A private address may be that of a container's host, which forwards a port. A public one has to be this machine's
   *  own, or the visitor comes from the internet as well, through a port that a router forwards. */
  knowsHost(request: FastifyRequest): boolean {
    const name = hostnameOf(request.headers.host ?? '');
    if (name === undefined) return false;
    if (this.#hostnames.includes(name) || this.#names().includes(name)) return true;
    if (/^localhost$|\.local(host)?$/.test(name)) return true;
    if (isIP(name.split('%', 1)[0] as string) === 0) return false;
    return isPrivate(name) || ownAddresses().includes(name) || !isPrivate(socketAddressOf(request));
  }

  /** Whether the request is cross-origin. The browser's cookies are then ignored. */
  isElsewhere({ headers: { host, origin } }: FastifyRequest): boolean {
    if (origin === undefined) return false;
    const own = `http://${host}`;
    return !URL.canParse(origin) || !URL.canParse(own) || new URL(origin).host !== new URL(own).host;
  }

  async pageOf(request: FastifyRequest): Promise<PageOrigin> {
    const { origin } = request.headers;
    if (origin === undefined) return 'none';
    if (!this.isElsewhere(request)) return 'here';
    const page = pageAddress(origin);
    return page && (await this.#isHouse(page, request)) ? 'house' : 'foreign';
  }

  /** The CORS headers that let pages from other machines of the network, and no other pages, read the response. */
  async headersFor(request: FastifyRequest): Promise<Readonly<Record<string, string>>> {
    if (!isShared(request.url)) return {};
    // Browsers cache responses, and must not reuse one origin's permission for another.
    const vary = { vary: 'Origin' };
    if ((await this.pageOf(request)) !== 'house') return vary;
    return {
      ...vary,
      'access-control-allow-origin': request.headers.origin as string,
      'access-control-expose-headers': 'ETag, Content-Range, Accept-Ranges, Content-Length',
      'cross-origin-resource-policy': 'cross-origin',
    };
  }

  async #isHouse({ host, port }: Address, request: FastifyRequest): Promise<boolean> {
    const own = ownAddresses();
    const client = addressOf(request);
    const isFromHere = isLoopback(client) || own.includes(client);
    // `localhost` refers to the browser's machine.
    const hosts = !isLoopback(host) ? [host] : isFromHere ? ['127.0.0.1', ...own] : [client];
    const isOwn = this.#names().includes(host) || hosts.some((one) => own.includes(one));
    if (port === request.socket.localPort && isOwn) return true;
    for (const one of hosts) if (await this.#servesPageAt({ host: one, port })) return true;
    return false;
  }
}
