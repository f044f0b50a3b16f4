// Tells the addresses of the public internet from those that lead into a home, a VPN or this computer.
import { BlockList, isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIPv4(address) ? 'ipv4' : 'ipv6');

function listOf(subnets: readonly string[]): BlockList {
  const list = new BlockList();
  for (const [address = '', bits] of subnets.map((subnet) => subnet.split('/')))
    list.addSubnet(address, Number(bits), familyOf(address));
  return list;
}

const RESERVED = listOf([
  ...['0.0.0.0/8', '10.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '169.254.0.0/16', '172.16.0.0/12'],
  ...['192.0.0.0/24', '192.168.0.0/16', '198.18.0.0/15', '224.0.0.0/3'],
  // Teredo and 6to4 can wrap any IPv4 address.
  ...['2001::/32', '2002::/16'],
]);
const GLOBAL_IPV6 = listOf(['2000::/3']);

const ownSubnets = (): string[] =>
  Object.values(networkInterfaces()).flatMap((addresses = []) => addresses.flatMap(({ cidr }) => cidr ?? []));

/** @param subnets this computer's subnets. They count as local, because with IPv6 the devices in a home have global
 *  addresses. */
export function isLocalAddress(address: string, subnets: readonly string[] = ownSubnets()): boolean {
  const family = familyOf(address);
  if (family === 'ipv6' && !GLOBAL_IPV6.check(address, family)) return true;
  return RESERVED.check(address, family) || listOf(subnets).check(address, family);
}
