// Inspects this computer for an examination: its ports, its routes, its neighbours on the LAN, and the system's packet
// counters.
import { createSocket } from 'node:dgram';
import { readFile } from 'node:fs/promises';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import { type Interface, isOnLink, numberOf } from '../../discovery/interfaces.ts';
import { socketDropsIn } from '../../discovery/kernel-drops.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../discovery/mdns-socket.ts';
import { sourceTowards } from '../../discovery/route.ts';
import { codeOf } from '../../lib/errors.ts';

/** The system sends to the LAN address `to` through the interface `by`, instead of the one that is on that subnet. */
export interface WrongRoute {
  readonly to: string;
  readonly by: string;
  readonly insteadOf: string;
}

export interface PortTaken {
  readonly port: number;
  /** The port's purpose: mDNS names, or the peers' multicast groups. */
  readonly use: 'names' | 'groups';
}

const readText = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

/** Finds the ports that peers open in shared mode, but that another program has bound exclusively. */
export async function portsTaken(group: {
  readonly host: string;
  readonly port: number;
}): Promise<readonly PortTaken[]> {
  const shared = [
    { port: MDNS_PORT, host: MDNS_ADDRESS, use: 'names' },
    { port: group.port, host: group.host, use: 'groups' },
  ] as const;
  const taken = await Promise.all(
    shared.map(async ({ port, host, use }) => ((await isTaken(host, port)) ? [{ port, use }] : [])),
  );
  return taken.flat();
}

function isTaken(host: string, port: number): Promise<boolean> {
  // Only on Linux is the socket bound to the group's address.
  const address = process.platform === 'linux' ? host : '0.0.0.0';
  return new Promise((resolve) => {
    const socket = createSocket({ type: 'udp4', reuseAddr: true });
    const end = (isTaken: boolean): void => void socket.close(() => resolve(isTaken));
    socket.once('error', (error) => end(codeOf(error) === 'EADDRINUSE'));
    socket.bind({ port, address }, () => end(false));
  });
}

/** @param hosts addresses in the home's network */
export async function wrongRoutes(
  interfaces: readonly Interface[],
  hosts: readonly string[],
): Promise<readonly WrongRoute[]> {
  const lan = interfaces.filter((one) => kindOfInterface(one) === 'lan' && !one.loopback);
  const ways = hosts.map(async (to) => {
    const right = lan.find((one) => isOnLink(one, to));
    if (!right) return [];
    const source = await sourceTowards(to);
    const chosen = interfaces.find(({ address }) => address === source);
    return !chosen || chosen.loopback || isOnLink(chosen, to) ? [] : [{ to, by: chosen.name, insteadOf: right.name }];
  });
  return (await Promise.all(ways)).flat();
}

/** The first and the last host of an interface's subnet. A VPN that takes over the subnet's traffic routes one half of
 *  it, or both, so each half is sampled. */
export function sampleHosts({ address, netmask }: Interface): readonly string[] {
  const own = numberOf(address);
  const size = 2 ** 32 - numberOf(netmask);
  const first = own - (own % size);
  return [first + 1, first + size - 2].filter((number) => number !== own && size >= 4).map(addressOf);
}

export const addressOf = (number: number): string =>
  [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');

/** Multicasts of joined groups that reached this computer, before its firewall; undefined where nothing counts them. */
export async function multicastsArrived(): Promise<number | undefined> {
  const [names, values] = (await readText('/proc/net/netstat')).split('\n').filter((line) => line.startsWith('IpExt:'));
  const at = names?.split(' ').indexOf('InMcastPkts') ?? -1;
  return at < 0 ? undefined : Number(values?.split(' ')[at]);
}

/** Datagrams for these ports that the system dropped since their sockets were opened. */
export async function datagramsDropped(ports: readonly number[]): Promise<number> {
  const sockets = socketDropsIn(await readText('/proc/net/udp')).filter(({ port }) => ports.includes(port));
  return sockets.reduce((sum, { drops }) => sum + drops, 0);
}

/** Neighbours that this computer has found by ARP, without routers and containers.
 *  @returns undefined on other systems than Linux */
export async function neighboursByArp(): Promise<readonly string[] | undefined> {
  const [table, routes] = await Promise.all([readText('/proc/net/arp'), readText('/proc/net/route')]);
  return table === '' ? undefined : neighboursIn(table, routes);
}

/** @param table /proc/net/arp @param routes /proc/net/route */
export function neighboursIn(table: string, routes: string): readonly string[] {
  const gateways = routes
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t')[2] ?? '');
  // The routing table lists gateways as hexadecimal numbers with their bytes reversed.
  const isRouter = (address: string): boolean =>
    gateways.includes(Buffer.from(address.split('.').map(Number)).reverse().toString('hex').toUpperCase());
  const rows = table
    .split('\n')
    .slice(1)
    .map((line) => line.split(/\s+/));
  // The flag 0x2 means that the neighbour has answered.
  return rows.flatMap(([address = '', , flags = '', , , name = '']) =>
    (Number(flags) & 2) !== 0 && !isRouter(address) && kindOfInterface({ name }) !== 'inside' ? [address] : [],
  );
}

/** Detects a container or WSL, whose own network may be cut off from the LAN. */
export async function isInside(): Promise<'docker' | 'wsl' | undefined> {
  if (process.platform !== 'linux') return undefined;
  if (/microsoft/i.test(await readText('/proc/version'))) return 'wsl';
  const cgroup = await readText('/proc/1/cgroup');
  const marks = await Promise.all(
    ['/.dockerenv', '/run/.containerenv'].map((path) =>
      readFile(path).then(
        () => true,
        () => false,
      ),
    ),
  );
  return marks.includes(true) || /docker|containerd|libpod/.test(cgroup) ? 'docker' : undefined;
}
