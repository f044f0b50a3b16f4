// Tests LAN trust on a simulated operating system. test/lab/scenarios/away.ts uses a real one.
import t from 'tap';
import { isPublicHost } from '../../../discovery/address.ts';
import { isContainerNetwork } from '../../../discovery/container.ts';
import { parseBsd, parseLinux, parseWindows, routerOf } from '../../../discovery/routers.ts';
import type { Subnet } from '../../../discovery/subnets.ts';
import {
  CAFE,
  computerOnLan as computer,
  HOME,
  PROVIDER_TUNNEL,
  subnetsOf,
} from '../../fixtures/parts/simulated-lan.ts';

t.test('switching from cable to Wi-Fi, or to a new address, stays at home', async (t) => {
  const { lans, change } = await computer(t, { eth0: '192.168.1.20' });
  await change({ addresses: { wlan0: '192.168.1.77' } });
  t.equal(lans.locate('192.168.1.5'), 'trusted');
  t.equal(lans.locate('192.168.9.5', '192.168.1.77'), 'trusted');
  t.equal(lans.locate('::ffff:203.0.113.5', '::ffff:192.168.1.77'), 'internet');
});

t.test('after sleep, nothing is trusted until the router has been checked', async (t) => {
  const { lans, world } = await computer(t, { eth0: '192.168.1.20' });
  Object.assign(world, { wall: 600_000, router: CAFE });
  t.equal(lans.locate('192.168.1.5'), 'untrusted');
  await lans.settled();
  t.same([lans.isAway, lans.locate('192.168.1.5'), lans.locate('127.0.0.1')], [true, 'untrusted', 'here']);
});

for (const [origin, addresses] of [
  ['from home', { eth0: '192.168.1.20' }],
  ['after a time without a network', {}],
  ['with only a VPN before', { wg0: '10.8.0.2' }],
] as const) {
  t.test(`a neighbour on a LAN that was joined ${origin} is not trusted before the next poll`, async (t) => {
    const { lans, world, change } = await computer(t, { eth0: '192.168.1.20' });
    await change({ addresses });
    world.addresses = { ...addresses, eth0: '10.7.0.20' };
    t.equal(lans.locate('10.7.0.10'), 'untrusted');
    await lans.settled();
    t.strictSame([lans.isAway, lans.locate('10.7.0.10')], [true, 'untrusted']);
  });
}

t.test('a move to a LAN with the same subnet as home is noticed before the next poll', async (t) => {
  const { lans, world } = await computer(t, { eth0: '192.168.1.20' });
  Object.assign(world, { wall: 300, addresses: { eth0: '192.168.1.57' }, router: CAFE });
  t.equal(lans.locate('192.168.1.5'), 'untrusted');
});

t.test('without a network nobody is trusted, unless the system never lists its interfaces', async (t) => {
  const { lans, change } = await computer(t, { eth0: '192.168.1.20' });
  t.equal(lans.locate('10.7.0.10'), 'trusted', 'at home, another private subnet is');
  await change({ addresses: {} });
  t.equal(lans.locate('10.7.0.10'), 'untrusted');
  t.equal((await computer(t, {})).lans.locate('10.7.0.10'), 'trusted');
});

t.test('a router that stops answering is still home, but only while the computer stays connected', async (t) => {
  const { lans, change } = await computer(t, { eth0: '192.168.1.20' });
  await change({ router: undefined, addresses: { eth0: '192.168.1.21' } });
  t.notOk(lans.isAway);
  await change({ addresses: {} });
  await change({ addresses: { eth0: '192.168.1.21' } });
  t.ok(lans.isAway);
});

t.test('a first start without DHCP waits for a real LAN', async (t) => {
  const { lans, store, change } = await computer(t, { eth0: '169.254.3.4', docker0: '172.17.0.1' });
  t.same([store.lans, lans.isAway], [undefined, false]);
  await change({ addresses: { eth0: '192.168.1.20', docker0: '172.17.0.1' } });
  t.same(store.lans, [{ subnet: '192.168.1.0/24', router: HOME, trust: 'setup' }]);
  t.notOk(lans.isConfirmed('192.168.1.0/24', HOME), 'which it does not vouch for');
  await change({ addresses: { eth0: '10.1.1.20', docker0: '172.17.0.1' } });
  t.equal(lans.locate('172.17.0.2'), 'trusted', 'containers on this computer are trusted anywhere');
  t.equal(lans.locate('10.200.0.1', '172.17.0.1'), 'untrusted', "but not whoever routes to the bridge's address");
});

t.test('a VPN that appears later is only trusted by name', async (t) => {
  const { lans, change } = await computer(t, { eth0: '192.168.1.20' }, { interfaces: ['eth0', 'wg1'] });
  await change({ addresses: { eth0: '192.168.1.20', wg0: '10.8.0.2', wg1: '10.9.0.2' } });
  await lans.decide('confirmed');
  t.same([lans.isAway, lans.locate('10.8.0.3'), lans.locate('10.9.0.3')], [false, 'untrusted', 'trusted']);
  await lans.decide('confirmed', 'wg0');
  t.equal(lans.locate('10.8.0.3'), 'trusted');
  await t.rejects(lans.decide('confirmed', 'wg7'), { code: 'NOT_FOUND' });
});

t.test("trusting a new LAN leaves out a provider's VPN, whatever it is called", async (t) => {
  const { lans, change } = await computer(t, { eth0: '192.168.1.20' });
  await change({ router: CAFE, addresses: { eth0: '192.168.1.57', [PROVIDER_TUNNEL]: '10.8.0.2', zt0: '10.9.0.2' } });
  await lans.decide('confirmed');
  t.strictSame([lans.locate('192.168.1.5'), lans.locate('10.8.0.3')], ['trusted', 'untrusted']);
  t.strictSame(
    lans.all.map(({ vpn }) => vpn),
    [false, true, true],
  );
  t.strictSame(
    ['192.168.1.57', '10.8.0.2', '10.9.0.2'].map((own) => lans.isVpnAddress(own)),
    [false, true, true],
  );
});

t.test("a container's network, as the system's own files describe it, is not one of the LANs", async (t) => {
  const container = { '/.dockerenv': '', '/sys/class/net/eth0/ifindex': '2', '/sys/class/net/eth0/iflink': '7' };
  const inContainer = await computer(t, { eth0: '172.19.0.2' }, { files: container });
  const outside = await computer(t, { eth0: '172.19.0.2' });
  t.same([inContainer.lans.all.length, outside.lans.all.length], [0, 1]);
});

t.test('a LAN that the owner refused is not up for other computers to vouch for', async (t) => {
  const { lans } = await computer(t, { eth0: '192.168.1.20' });
  await lans.decide('refused');
  t.same([lans.isAway, lans.undecided], [true, []]);
});

t.test('the router is found in the tables of each system', async (t) => {
  const [subnet] = subnetsOf({ en0: '192.168.1.20' }) as [Subnet];
  const tables = [
    parseLinux(
      'Iface\tDestination\tGateway\nen0\t0000000A\t0901A8C0\t0003\nen0\t00000000\t0101A8C0\t0003\n',
      `IP address HW type Flags HW address Mask Device\n192.168.1.1 0x1 0x2 ${CAFE} * eth9\n192.168.1.1 0x1 0x2 ${HOME} * en0\n`,
    ),
    parseBsd(
      'Destination Gateway Flags Netif\ndefault link#20 UCSg utun3\ndefault 192.168.1.1 UGScIg en0\n',
      '? (192.168.1.1) at 3c:a6:2f:0:0:1 on en0 ifscope [ethernet]\n? (192.168.1.9) at (incomplete) on en0\n',
    ),
    parseWindows(
      'Aktive Routen:\r\n  0.0.0.0  0.0.0.0  192.168.1.1  192.168.1.20  25\r\n  127.0.0.0  255.0.0.0  Auf Verbindung  127.0.0.1  331\r\n',
      '\r\nSchnittstelle: 192.168.1.20 --- 0x4\r\n  192.168.1.1  3c-a6-2f-00-00-01  dynamisch\r\n',
    ),
  ];
  for (const one of tables) t.same(routerOf(subnet, one), { address: '192.168.1.1', mac: HOME });
});

t.test('only a public name or address opts in to the internet', async (t) => {
  const hosts = [
    'music.example.org',
    '203.0.113.5',
    '2001:db8::1',
    'nas.speedport.ip.example.org',
    'nas.myspeedport.ip',
  ];
  const atHome = [
    'nas',
    'NAS.Speedport.ip.',
    'nas.local',
    'nas.fritz.box',
    'nas.home.arpa',
    '192.168.1.5',
    '100.100.1.1',
    'fd00::1',
  ];
  t.same([...hosts, ...atHome].filter(isPublicHost), hosts);
});

t.test("a container's own network is told apart from a real LAN", async (t) => {
  const realCable = { '/sys/class/net/eth0/ifindex': '2', '/sys/class/net/eth0/iflink': '2' };
  const virtualCable = { ...realCable, '/sys/class/net/eth0/iflink': '7' };
  const docker = { '/.dockerenv': '' };
  const is = (files: Record<string, string>, cidr: string, { isChosen = false, router = CAFE } = {}) =>
    isContainerNetwork({ interface: 'eth0', cidr, router }, { isChosen, read: (path) => files[path] });
  t.ok(is({ ...docker, ...virtualCable }, '172.19.0.0/16'), "Docker's bridge");
  t.notOk(is({ ...docker, ...realCable }, '172.20.10.0/28'), "host networking, on a phone's hotspot");
  t.notOk(is(virtualCable, '172.19.0.0/16'), 'a VLAN outside a container');
  t.notOk(is({ ...docker, ...virtualCable }, '10.42.0.0/24'), 'another pool');
  t.ok(is({ ...docker, ...virtualCable }, '10.42.0.0/24', { isChosen: true }), 'unless --interface names it');
  t.ok(is({ '/proc/version': 'microsoft-standard-WSL2' }, '172.28.0.0/20', { router: '00:15:5d:01:02:03' }), 'WSL');
});
