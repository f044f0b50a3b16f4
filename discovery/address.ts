// Where a peer can be reached: a host and a port, as people type it, as datagrams show it and as it is kept.
import { BlockList, isIP, isIPv4 } from 'node:net';
import { PeerError } from '../lib/errors.ts';
import { HOST_CHARACTERS_MAX } from '../lib/limits.ts';

export interface Address {
  /** An IP address or a host name, without brackets. */
  readonly host: string;
  readonly port: number;
}

export const isPort = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= 65_535;

const HOST_NAME = /^(?!-)[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})*\.?$/i;

export const isHost = (text: unknown): text is string =>
  typeof text === 'string' && text.length <= HOST_CHARACTERS_MAX && (isIP(text) !== 0 || (HOST_NAME.test(text) && !/^[\d.]+$/.test(text)));

/** `host`, `host:port`, `1.2.3.4:port`, `[v6]:port` or a bare IPv6 address.
 *  @throws PeerError ADDRESS_INVALID */
export function parseAddress(text: string, portDefault: number): Address {
  const bracketed = /^\[([^\]]+)\](?::(\d+))?$/.exec(text);
  // Node takes milliseconds to compile its pattern for IPv6 addresses.
  const plain = /:.*:/.test(text) && isIP(text) === 6 ? [text, text, undefined] : /^([^:]+)(?::(\d+))?$/.exec(text);
  const [, host, portText] = bracketed ?? plain ?? [];
  const port = portText === undefined ? portDefault : Number(portText);
  if (!isHost(host) || !isPort(port)) throw new PeerError('ADDRESS_INVALID', `'${text}' is not HOST[:PORT], as in 192.168.1.20:17784`);
  return { host, port };
}

export const formatAddress = ({ host, port }: Address): string => (isIP(host) === 6 ? `[${host}]:${port}` : `${host}:${port}`);

/** Reaches only the machine that says it. */
export const isLoopback = (host: string): boolean =>
  (isIPv4(host) && host.startsWith('127.')) || host === '::1' || /(^|\.)localhost\.?$/i.test(host);

/** Ranges that routers on the internet drop: private ones, links, loopback, and 100.64.0.0/10 of VPNs. */
const PRIVATE = new BlockList();
for (const range of [
  ...['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '169.254.0.0/16', '100.64.0.0/10', '127.0.0.0/8'],
  ...['fc00::/7', 'fe80::/10', '::1/128'],
]) {
  const [address = '', bits] = range.split('/');
  PRIVATE.addSubnet(address, Number(bits), isIPv4(address) ? 'ipv4' : 'ipv6');
}

/** Whether this is an IP address that no website can have. */
export const isPrivate = (host: string): boolean => {
  const address = host.split('%', 1)[0] as string;
  return isIP(address) !== 0 && PRIVATE.check(address, isIPv4(address) ? 'ipv4' : 'ipv6');
};

/** Reaches no peer at all: the wildcard, multicast, broadcast. */
export const isNowhere = (host: string): boolean =>
  host === '::' || /^ff/i.test(host) && isIP(host) === 6 || (isIPv4(host) && (host.startsWith('0.') || Number(host.split('.', 1)[0]) >= 224));

/** Domains that only resolve inside a home, including those that common routers hand out. */
const HOME_DOMAINS = [
  ...['fritz.box', 'lan', 'home', 'localdomain', 'local', 'speedport.ip'],
  ...['home.arpa', 'internal', 'intranet', 'private', 'localhost'],
];

/** A host name in lower case and without a final dot, so that it can be compared. */
export const normaliseName = (name: string): string => name.toLowerCase().replace(/\.$/, '');

const isInHomeDomain = (name: string): boolean => HOME_DOMAINS.some((domain) => normaliseName(name).endsWith(`.${domain}`));

/** Whether an address or a name is one that people on the internet could use. */
export const isPublicHost = (host: string): boolean =>
  isIP(host) === 0 ? /\../.test(host) && !isInHomeDomain(host) : !isPrivate(host);

/** The names that a router may give the computer with this host name, such as `nas`, `nas.fritz.box` and `nas.lan`.
 *  The domain that DHCP or DNS reports is never used, because any network could name a website's. */
export function homeNamesOf(hostname: string): readonly string[] {
  const fullName = normaliseName(hostname);
  const shortName = fullName.split('.', 1)[0] as string;
  const names = new Set([shortName, ...HOME_DOMAINS.map((domain) => `${shortName}.${domain}`), fullName]);
  return [...names].filter((name) => isHost(name) && !isLoopback(name) && !isPublicHost(name));
}
