// Which of this computer's addresses is printed and put into the QR code.
import type { NetworkInterfaceInfo } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import t from 'tap';
import { type Interface, InterfaceWatcher } from '../../../discovery/interfaces.ts';
import { lanAddresses, type LanHints } from '../../../discovery/lan-addresses.ts';
import { sourceTowards } from '../../../discovery/route.ts';

const nic = (name: string, address: string, netmask = '255.255.255.0'): Interface => ({
  name,
  address,
  netmask,
  loopback: false,
});
const wifi = nic('Wi-Fi', '192.168.1.5');
const second = nic('Ethernet 2', '10.0.0.7');
const docker = nic('docker0', '172.17.0.9');
const vpn = nic('tun0', '10.8.0.6');
const open: LanHints = { isTrusted: () => true };

const cases: readonly (readonly [loser: string, Interface, LanHints])[] = [
  ['an interface without the default route', second, { defaultRoute: wifi.address }],
  ['an interface without peers', second, { peers: ['192.168.1.20'] }],
  ['an interface with only a second peer of this computer', second, { peers: [second.address, '192.168.1.20'] }],
  [
    'a host-only adapter with a peer in a virtual machine',
    nic('Ethernet 2', '192.168.56.1'),
    { defaultRoute: wifi.address, peers: ['192.168.56.101'] },
  ],
  ['a host-only adapter, when nothing else is known', nic('Ethernet 2', '192.168.56.1'), {}],
  ['a VPN with the default route', nic('utun3', '10.8.0.2'), { defaultRoute: '10.8.0.2' }],
  [
    'a tunnel of any name with the default route',
    nic('Office', '10.8.0.2', '255.255.255.255'),
    { defaultRoute: '10.8.0.2' },
  ],
  ['a chosen container bridge with a peer', docker, { peers: ['172.17.0.2'], chosen: [docker.name] }],
  ['an advertised VPN address in an open house', vpn, { ...open, chosen: [vpn.address] }],
];

for (const [loser, other, hints] of cases) {
  t.test(`the Wi-Fi comes before ${loser}`, async (t) => {
    t.same(lanAddresses([other, wifi], hints), [wifi.address, other.address]);
    t.same(lanAddresses([wifi, other], hints), [wifi.address, other.address]);
  });
}

const unusable: readonly (readonly [what: string, Interface, LanHints])[] = [
  ['a container bridge', docker, {}],
  ['a cable without DHCP', nic('eth0', '169.254.3.4', '255.255.0.0'), {}],
  ['a VPN in an open house', vpn, { ...open, defaultRoute: vpn.address }],
  ['a tunnel of any name in an open house', nic('office', '10.8.0.6'), { ...open, tunnels: ['office'] }],
  ['a LAN that is not trusted', second, { isTrusted: (own) => own === wifi.address, defaultRoute: second.address }],
];

for (const [what, other, hints] of unusable) {
  t.test(`${what} is only offered if there is nothing else`, async (t) => {
    t.same(lanAddresses([other, wifi], hints), [wifi.address]);
    t.same(lanAddresses([other], hints), [other.address]);
  });
}

t.test('away from home, container networks are still left out', async (t) => {
  t.same(lanAddresses([docker, wifi], { isTrusted: (own) => own === docker.address }), [wifi.address]);
});

t.test('a web server that listens on one address is only offered there', async (t) => {
  t.same(lanAddresses([wifi, docker], { bound: docker.address }), [docker.address]);
  t.same(lanAddresses([wifi, docker], { bound: '0.0.0.0' }), [wifi.address]);
});

t.test('a bridge with the default route is the LAN, and loopback is never listed', async (t) => {
  const loopback = { ...nic('lo', '127.0.0.1'), loopback: true };
  const bridge = nic('br-1a2b', '192.168.1.9');
  t.same(lanAddresses([loopback, second, bridge], { defaultRoute: bridge.address }), [bridge.address, second.address]);
});

t.test('a route lookup finishes before the event loop turns', async (t) => {
  t.equal(await Promise.race([sourceTowards('127.0.0.1'), nextTurn('too late')]), '127.0.0.1');
});

t.test('the watcher looks up the default route when it starts', async (t) => {
  const entry = ({ address, netmask }: Interface) => [
    { address, netmask, family: 'IPv4', internal: false } as NetworkInterfaceInfo,
  ];
  const watcher = new InterfaceWatcher({
    read: () => ({ eth0: entry(second), wlan0: entry(wifi) }),
    readDefaultRoute: async () => wifi.address,
  });
  watcher.start();
  t.teardown(() => watcher.stop());
  await nextTurn();
  t.equal(watcher.defaultRoute, wifi.address);
});
