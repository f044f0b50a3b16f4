// Recognising tunnel interfaces, and connections that leave the LAN.
import type { NetworkInterfaceInfo } from 'node:os';
import t from 'tap';
import { leavesLan, listTunnels, routeOf, tunnelAddresses } from '../../../discovery/tunnels.ts';

const MAC = '02:00:00:00:00:01';
const NO_MAC = '00:00:00:00:00:00';

const entry = (cidr: string, mac: string): NetworkInterfaceInfo[] => {
  const address = cidr.split('/')[0] as string;
  const netmask = cidr.endsWith('/24') ? '255.255.255.0' : '255.255.255.255';
  return [{ address, cidr, mac, netmask, family: 'IPv4', internal: address === '127.0.0.1' }];
};

const laptop = () => ({
  lo: entry('127.0.0.1/32', NO_MAC),
  wlan0: entry('192.168.1.20/24', MAC),
  tailscale0: entry('100.64.0.3/32', NO_MAC),
  parents: entry('10.8.0.3/24', NO_MAC),
  ztabc: entry('10.147.0.3/24', MAC),
});

t.test('tunnels are recognised by name, or by lacking a MAC address', async (t) => {
  t.same(tunnelAddresses(laptop), ['100.64.0.3', '10.8.0.3']);
  const hidesMacs = () => ({ wlan0: entry('192.168.1.20/24', NO_MAC), tun0: entry('100.64.0.3/32', NO_MAC) });
  t.same(tunnelAddresses(hidesMacs), ['100.64.0.3']);
  const refuses = () => {
    throw new Error('permission denied');
  };
  t.same(listTunnels(refuses), []);
});

t.test("a connection's route follows from its two ends", async (t) => {
  const route = (local: string, remote: string) => routeOf({ local, remote }, laptop);
  t.equal(route('192.168.1.20', '192.168.1.5'), 'lan');
  t.equal(route('127.0.0.1', '127.0.0.2'), 'lan');
  t.equal(route('100.64.0.3', '100.64.0.3'), 'lan', 'another peer on this computer');
  t.equal(route('100.64.0.3', '100.64.0.1'), 'tunnel');
  t.equal(route('10.8.0.3', '10.8.0.1'), 'tunnel', "a tunnel's subnet is no LAN");
  t.equal(route('10.8.0.3', '192.168.1.5'), 'tunnel', 'the other home uses the same subnet');
  t.equal(route('192.168.1.20', '192.168.2.5'), 'routed');
});

t.test('both ends decide whether a connection leaves the LAN', async (t) => {
  const cases = [
    ['lan', 'lan', false, 'neighbours'],
    ['lan', 'routed', false, 'a container'],
    ['routed', 'routed', true, 'a tunnel between routers'],
    ['lan', 'tunnel', true, 'a laptop behind a VPN router'],
    ['tunnel', 'tunnel', true, 'an overlay'],
  ] as const;
  for (const [one, other, expected, what] of cases)
    t.same([leavesLan(one, other), leavesLan(other, one)], [expected, expected], what);
});
