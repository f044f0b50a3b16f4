// Finds a subnet's router and its hardware (MAC) address, from the system's routing table and ARP cache.
import { execFile } from 'node:child_process';
import { openSync, readSync } from 'node:fs';
import type { Subnet } from './subnets.ts';

interface ArpEntry {
  readonly address: string;
  readonly mac: string;
  /** The interface's name, or on Windows its address. */
  readonly device: string;
}

export interface RouterTables {
  /** Gateways of default routes come first. The others matter when a VPN has replaced the default route.
   *  Undefined if the routing table can't be read. */
  readonly gateways: readonly string[] | undefined;
  readonly arp: readonly ArpEntry[];
  /** Set if a router that is missing from `arp` really hasn't answered. macOS may hide entries without an error. */
  readonly isArpReliable?: boolean;
}

export interface Router {
  readonly address: string;
  /** Undefined if the router is not in the ARP cache. */
  readonly mac: string | undefined;
}

const COMMAND_TIMEOUT_MS = 5_000;
const PROC_READ_BYTES = 4_096;
const IPV4 = /^\d+\.\d+\.\d+\.\d+$/;
const MAC = /^[\da-f]{1,2}([:-][\da-f]{1,2}){5}$/i;
/** An unresolved entry, and the placeholder with which Apple's systems and Android mask an address. */
const NO_MAC = /^0[02](:00){5}$/;

/** Linux offers the tables as files, which are cheap enough to read every second. Elsewhere it takes commands. */
export const HAS_PROC = process.platform === 'linux' || process.platform === 'android';

const rowsOf = (text: string): string[][] => text.split('\n').map((line) => line.trim().split(/\s+/));

/** macOS drops leading zeros, and Windows uses hyphens. */
const normalise = (mac: string): string =>
  mac
    .toLowerCase()
    .split(/[:-]/)
    .map((byte) => byte.padStart(2, '0'))
    .join(':');

function tablesOf(routes: readonly { gateway: string; isDefault: boolean }[], arp: readonly ArpEntry[]): RouterTables {
  return {
    gateways: routes
      .filter(({ gateway }) => IPV4.test(gateway) && gateway !== '0.0.0.0')
      .sort((a, b) => Number(b.isDefault) - Number(a.isDefault))
      .map(({ gateway }) => gateway),
    arp: arp
      .filter(({ mac }) => MAC.test(mac) && !NO_MAC.test(normalise(mac)))
      .map((entry) => ({ ...entry, mac: normalise(entry.mac) })),
  };
}

/** Parses /proc/net/route and /proc/net/arp. */
export function parseLinux(routes: string, arp: string): RouterTables {
  const dotted = (hex: string): string => [...Buffer.from(hex, 'hex')].reverse().join('.');
  const isResolved = (flags: string | undefined): boolean => (Number(flags) & 2) !== 0;
  return tablesOf(
    rowsOf(routes).map(([, destination, gateway = '']) => ({
      gateway: dotted(gateway),
      isDefault: destination === '00000000',
    })),
    rowsOf(arp)
      .filter(([, , flags]) => isResolved(flags))
      .map(([address = '', , , mac = '', , device = '']) => ({ address, mac, device })),
  );
}

/** Parses `netstat -rn -f inet` and `arp -an` of macOS and the BSDs. */
export function parseBsd(routes: string, arp: string): RouterTables {
  return tablesOf(
    rowsOf(routes)
      .filter(([, , flags]) => flags?.includes('G'))
      .map(([destination, gateway = '']) => ({ gateway, isDefault: destination === 'default' })),
    rowsOf(arp).map(([, address = '', , mac = '', , device = '']) => ({ address: address.slice(1, -1), mac, device })),
  );
}

/** Parses `route print -4` and `arp -a`. Their headings are translated, so only the columns are used. */
export function parseWindows(routes: string, arp: string): RouterTables {
  const entries: ArpEntry[] = [];
  let device = '';
  for (const row of rowsOf(arp)) {
    if (row.includes('---')) device = row.find((word) => IPV4.test(word)) ?? '';
    else entries.push({ address: row[0] ?? '', mac: row[1] ?? '', device });
  }
  return tablesOf(
    rowsOf(routes)
      .filter(([destination = '']) => IPV4.test(destination))
      .map(([, netmask, gateway = '']) => ({ gateway, isDefault: netmask === '0.0.0.0' })),
    entries,
  );
}

/** Reads a table in /proc, or nothing if that is forbidden. The file stays open, because opening it costs more than
 *  reading it, and Linux writes the table anew for each read from the start. */
function procReader(path: string): () => string {
  let descriptor: number | undefined;
  let buffer: Buffer | undefined;
  return () => {
    try {
      descriptor ??= openSync(path, 'r');
      buffer ??= Buffer.alloc(PROC_READ_BYTES);
      let text = '';
      for (;;) {
        const length = readSync(descriptor, buffer, 0, buffer.length, text.length);
        if (length === 0) return text;
        text += buffer.toString('latin1', 0, length);
      }
    } catch {
      return '';
    }
  };
}

/** Runs a program, and resolves with its output, which is empty if it can't be run. */
type Run = (program: string, args: readonly string[], input?: string) => Promise<string>;

// For some failures, such as Windows' UNKNOWN, execFile throws instead of calling back.
export const runProgram: Run = (program, args, input) =>
  new Promise<string>((resolve) => {
    const options = { timeout: COMMAND_TIMEOUT_MS, windowsHide: true };
    const { stdin } = execFile(program, args, options, (_error, stdout) => resolve(stdout));
    stdin?.on('error', () => undefined).end(input);
  }).catch(() => '');

/** A readable table has at least a heading, so empty output counts as a table that couldn't be read. */
function parseOutputs(parse: typeof parseLinux, [routes, arp]: readonly [string, string]): RouterTables {
  const tables = parse(routes, arp);
  return routes === '' ? { ...tables, gateways: undefined } : { ...tables, isArpReliable: arp !== '' };
}

/** macOS records the router's hardware address in the configuration of each connected network service. */
async function readNetworkSignatures(run: Run): Promise<readonly ArpEntry[]> {
  const scutil = (commands: readonly string[]) => run('/usr/sbin/scutil', [], `${commands.join('\n')}\nquit\n`);
  const keys = (await scutil(['list State:/Network/Service/[^/]+/IPv4'])).match(/State:\S+\/IPv4$/gm);
  const services = keys ? await scutil(keys.map((key) => `show ${key}`)) : '';
  const entries = services.split(/^<dictionary>/m).map((service) => {
    const [, address = '', mac = ''] = /IPv4\.Router=([\d.]+);IPv4\.RouterHardwareAddress=(\S+)/.exec(service) ?? [];
    return { address, mac, device: /\bInterfaceName : (\S+)/.exec(service)?.[1] ?? '' };
  });
  return tablesOf([], entries).arp;
}

export async function readBsdTables(run: Run): Promise<RouterTables> {
  const outputs = [run('/usr/sbin/netstat', ['-rn', '-f', 'inet']), run('/usr/sbin/arp', ['-an'])] as const;
  const { gateways, arp } = parseOutputs(parseBsd, await Promise.all(outputs));
  const isComplete = (gateways ?? []).every((gateway) => arp.some(({ address }) => address === gateway));
  return { gateways, arp: isComplete ? arp : [...arp, ...(await readNetworkSignatures(run))] };
}

/** The result reads both tables at each call, and returns the same object for as long as their text is the same. */
export function linuxTables(readRoutes: () => string, readArp: () => string): () => RouterTables {
  let last: { readonly routes: string; readonly arp: string; readonly tables: RouterTables } | undefined;
  return () => {
    const routes = readRoutes();
    const arp = readArp();
    if (last?.routes !== routes || last.arp !== arp)
      last = { routes, arp, tables: parseOutputs(parseLinux, [routes, arp]) };
    return last.tables;
  };
}

const readLinuxTables = linuxTables(procReader('/proc/net/route'), procReader('/proc/net/arp'));

export async function readRouterTables(): Promise<RouterTables> {
  if (HAS_PROC) return readLinuxTables();
  if (process.platform !== 'win32') return readBsdTables(runProgram);
  const system = `${process.env['SystemRoot'] ?? 'C:\\Windows'}\\System32`;
  const outputs = [
    runProgram(`${system}\\route.exe`, ['print', '-4']),
    runProgram(`${system}\\arp.exe`, ['-a']),
  ] as const;
  return parseOutputs(parseWindows, await Promise.all(outputs));
}

export function routerOf(subnet: Subnet, { gateways, arp }: RouterTables): Router | undefined {
  const address = gateways?.find((gateway) => subnet.contains(gateway));
  if (address === undefined) return undefined;
  const entries = arp.filter((entry) => entry.address === address);
  const own = entries.find(({ device }) => device === subnet.interface || subnet.addresses.includes(device));
  // With a cable and Wi-Fi on the same LAN, the system only looks up the router on the one that it prefers.
  return { address, mac: (own ?? entries[0])?.mac };
}
