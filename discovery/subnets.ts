// Lists the subnets that this computer is attached to, one for each network interface.
import { BlockList, isIPv4 } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
import { type InterfaceKind, kindOfInterface } from './interface-kind.ts';
import { readInterfaces, tunnelsByMac } from './interface-table.ts';
import { isLinkLocal, isOnLink, numberOf, type ReadInterfaces } from './interfaces.ts';

export interface Subnet {
  readonly interface: string;
  readonly kind: InterfaceKind;
  /** Such as 192.168.1.0/24. It is an IPv6 prefix only on an interface that has no IPv4 address. */
  readonly cidr: string;
  /** This computer's addresses on the interface, IPv4 and IPv6. */
  readonly addresses: readonly string[];
  /** This computer's address in `cidr`. */
  readonly address: string;
  /** The address plus the interface's MAC address, which Macs and phones randomise for each Wi-Fi network. A change
   *  suggests that the computer is on another LAN, even if the subnet is the same. */
  readonly lease: string;
  /** Whether a host is reached through this interface without a router. */
  contains(host: string): boolean;
}

/** DHCPv6 assigns single addresses (/128), but the LAN around them is still a /64. */
const IPV6_LAN_BITS = 64;

/** Every interface has an address in this range, so it doesn't tell them apart. */
const isIPv6LinkLocal = (address: string): boolean => /^fe80:/i.test(address);

function prefixBits({ family, cidr }: NetworkInterfaceInfo): number {
  const bits = Number(cidr?.split('/')[1] ?? 32);
  return family === 'IPv6' ? Math.min(bits, IPV6_LAN_BITS) : bits;
}

function cidrOf(entry: NetworkInterfaceInfo): string {
  if (entry.family === 'IPv6') {
    const [head = ''] = entry.address.split('::');
    return `${head.split(':').slice(0, 4).join(':')}::/${prefixBits(entry)}`;
  }
  const network = numberOf(entry.address) & numberOf(entry.netmask);
  return `${[24, 16, 8, 0].map((shift) => (network >>> shift) & 0xff).join('.')}/${prefixBits(entry)}`;
}

function prefixesOf(entries: readonly NetworkInterfaceInfo[]): BlockList {
  const prefixes = new BlockList();
  for (const entry of entries)
    prefixes.addSubnet(entry.address, prefixBits(entry), entry.family === 'IPv4' ? 'ipv4' : 'ipv6');
  return prefixes;
}

function subnetOf(name: string, kind: InterfaceKind, entries: readonly NetworkInterfaceInfo[]): Subnet[] {
  const usable = entries.filter(({ internal, address }) => !internal && !isIPv6LinkLocal(address));
  const ipv4 = usable.filter(({ family }) => family === 'IPv4');
  const primary = ipv4.find(({ address }) => !isLinkLocal(address)) ?? ipv4[0] ?? usable[0];
  if (primary === undefined) return [];

  // Subnets are listed every second, and most of these lists are only compared with the previous one.
  let prefixes: BlockList | undefined;
  // Every datagram is checked, and a BlockList allocates a native object each time, so IPv4 is compared as numbers.
  const contains = (host: string): boolean =>
    isIPv4(host) ? ipv4.some((entry) => isOnLink(entry, host)) : (prefixes ??= prefixesOf(usable)).check(host, 'ipv6');

  const { address, mac } = primary;
  const addresses = entries.map((entry) => entry.address);
  return [{ interface: name, kind, cidr: cidrOf(primary), addresses, address, lease: `${address} ${mac}`, contains }];
}

export function listSubnets(read: ReadInterfaces = readInterfaces): readonly Subnet[] {
  try {
    const table = read();
    const tunnels = tunnelsByMac(table);
    return Object.entries(table).flatMap(([name, entries = []]) => {
      const byName = kindOfInterface({ name });
      return subnetOf(name, byName === 'lan' && tunnels.has(name) ? 'vpn' : byName, entries);
    });
  } catch {
    // Android 13 and later don't let programs list interfaces.
    return [];
  }
}

/** The names of the LAN interfaces if they only have IPv6, over which peers don't find each other. Otherwise none. */
export function ipv6OnlyLans(read: ReadInterfaces = readInterfaces): readonly string[] {
  const lans = listSubnets(read).filter(({ kind }) => kind === 'lan');
  return lans.some(({ address }) => isIPv4(address)) ? [] : lans.map((lan) => lan.interface);
}
