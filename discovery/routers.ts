// Finds a subnet's router and its hardware (MAC) address, from the system's routing table and ARP cache.
import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import type { Subnet } from './subnets.ts';

interface ArpEntry {
  readonly address: string;
  readonly mac: string;
  /** The interface's name, or on Windows its address. */
  readonly device: string;
}

export interface RouterTables {
  /** Gateways of default routes come first. The others matter when a VPN has replaced the default route. */
  readonly gateways: readonly string[];
  readonly arp: readonly ArpEntry[];
}

export interface Router {
  readonly address: string;
  /** Undefined if the router is not in the ARP cache. */
  readonly mac: string | undefined;
}

const COMMAND_TIMEOUT_MS = 5_000;
const DISCARD_PORT = 9;
const IPV4 = /^\d+\.\d+\.\d+\.\d+$/;
const MAC = /^[\da-f]{1,2}([:-][\da-f]{1,2}){5}$/i;

/** Linux offers the tables as files, which are cheap enough to read every second. Elsewhere it takes two commands. */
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
      .filter(({ mac }) => MAC.test(mac) && /[1-9a-f]/i.test(mac))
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

function readProc(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

const run = (program: string, ...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    execFile(program, args, { timeout: COMMAND_TIMEOUT_MS, windowsHide: true }, (_error, stdout) => resolve(stdout));
  });

/** A table that can't be read counts as empty. */
export async function readRouterTables(): Promise<RouterTables> {
  if (HAS_PROC) return parseLinux(readProc('/proc/net/route'), readProc('/proc/net/arp'));
  if (process.platform === 'win32') {
    const system = `${process.env['SystemRoot'] ?? 'C:\\Windows'}\\System32`;
    const outputs = [run(`${system}\\route.exe`, 'print', '-4'), run(`${system}\\arp.exe`, '-a')] as const;
    return parseWindows(...(await Promise.all(outputs)));
  }
  return parseBsd(...(await Promise.all([run('/usr/sbin/netstat', '-rn', '-f', 'inet'), run('/usr/sbin/arp', '-an')])));
}

export function routerOf(subnet: Subnet, { gateways, arp }: RouterTables): Router | undefined {
  const address = gateways.find((gateway) => subnet.contains(gateway));
  if (address === undefined) return undefined;
  const entries = arp.filter((entry) => entry.address === address);
  const own = entries.find(({ device }) => device === subnet.interface || subnet.addresses.includes(device));
  // With a cable and Wi-Fi on the same LAN, the system only looks up the router on the one that it prefers.
  return { address, mac: (own ?? entries[0])?.mac };
}

/** Makes the system look up a router's hardware address, by sending it a datagram that it discards. */
export function probeRouter(address: string): void {
  const socket = createSocket('udp4').unref();
  socket.on('error', () => socket.close());
  socket.send('\0', DISCARD_PORT, address, () => socket.close());
}
