// Tests which addresses a browser is given for other computers, and which names count as theirs.
import type { NetworkInterfaceInfo } from 'node:os';
import t from 'tap';
import { homeNamesOf } from '../../../discovery/address.ts';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { type BootId, randomId } from '../../../lib/ids.ts';
import * as limits from '../../../lib/limits.ts';
import { systemClock } from '../../../lib/time.ts';
import { type PageLink, WebPages } from '../../../peer/transport/http-addresses.ts';
import { type BrowserRequest, locateBrowser } from '../../../peer/transport/overlay.ts';
import { OwnNames } from '../../../peer/transport/own-names.ts';
import {
  type Addresses,
  decodeAddresses,
  decodeHello,
  encodeHello,
  PROTOCOL_VERSION,
} from '../../../peer/transport/stream/hello.ts';
import { OLDEST_RELEASE } from '../../../peer/transport/stream/program-version.ts';

const NO_MAC = '00:00:00:00:00:00';
const nic = (address: string, bits: 24 | 32, mac: string): NetworkInterfaceInfo[] => [
  {
    address,
    family: 'IPv4',
    mac,
    internal: false,
    cidr: `${address}/${bits}`,
    netmask: bits === 24 ? '255.255.255.0' : '255.255.255.255',
  },
];
const LAN_ONLY = { eth0: nic('192.168.1.11', 24, '02:00:00:00:00:01') };
const INTERFACES = { ...LAN_ONLY, tailscale0: nic('100.64.0.1', 32, NO_MAC), wg0: nic('10.8.0.1', 32, NO_MAC) };

const identity = generateIdentity();
const { peer } = identity;
const HELLO = {
  peer,
  bootId: randomId<BootId>(),
  name: 'nas',
  port: 1,
  httpPort: 7700,
  version: PROTOCOL_VERSION,
  programVersion: OLDEST_RELEASE,
};

const NEARBY: PageLink = { host: '192.168.1.12', route: 'lan', distant: false, dialled: true };
const DISTANT: PageLink = { host: '100.99.0.2', route: 'tunnel', distant: true, dialled: true };
const ADDRESSES: Addresses = {
  hosts: ['192.168.1.12', '172.20.0.2', '100.99.0.2'],
  tunnels: ['172.20.0.2', '100.99.0.2'],
};

const ON_LAN = { local: '192.168.1.11', client: '192.168.1.50', host: 'spotify-peer.local' };
const VIA_ROUTER = { ...ON_LAN, client: '10.6.0.2' };
const IN_TUNNEL = { local: '100.64.0.1', client: '100.70.0.9', host: '100.64.0.1' };
const IN_OTHER_TUNNEL = { local: '10.8.0.1', client: '10.8.0.9', host: '10.8.0.1' };
const HERE = { local: '127.0.0.1', client: '127.0.0.1', host: 'localhost' };

function pagesWith(link: PageLink, addresses: Addresses, isOpen = false): WebPages {
  const pages = new WebPages({ clock: systemClock, isOpen, gatewayName: () => undefined });
  pages.linked({ ...HELLO, ...addresses }, link);
  pages.heardFrom(peer);
  return pages;
}

function hostFor(
  request: BrowserRequest,
  link: PageLink,
  { addresses = ADDRESSES, distant = link.distant, interfaces = INTERFACES as typeof LAN_ONLY } = {},
): string | undefined {
  return pagesWith(link, addresses).addressOf(
    { peer, distant },
    locateBrowser(request, () => interfaces),
  )?.host;
}

t.test('a browser in a tunnel only gets addresses in that tunnel', async (t) => {
  t.equal(hostFor(IN_TUNNEL, NEARBY), '100.99.0.2');
  t.equal(hostFor(IN_TUNNEL, DISTANT), '100.99.0.2');
  t.equal(hostFor(IN_OTHER_TUNNEL, DISTANT), undefined);
  t.equal(hostFor(IN_OTHER_TUNNEL, NEARBY, { addresses: { tunnels: ['100.99.0.2', '10.8.0.2'] } }), '10.8.0.2');
  t.equal(hostFor(IN_TUNNEL, NEARBY, { addresses: { hosts: ['192.168.1.12'] } }), undefined, 'it has no tunnel');
  t.equal(hostFor(IN_TUNNEL, NEARBY, { addresses: { hosts: ADDRESSES.hosts } }), '100.99.0.2', 'a released version');
  for (const host of ['nas.tail1.ts.net', '100.64.0.1'])
    t.equal(hostFor({ ...ON_LAN, host }, NEARBY, { interfaces: LAN_ONLY }), '100.99.0.2', `a container, as ${host}`);
});

t.test("a browser on the LAN or behind its VPN router never gets the other home's LAN address", async (t) => {
  for (const browser of [ON_LAN, VIA_ROUTER]) {
    t.equal(hostFor(browser, NEARBY), '192.168.1.12');
    t.equal(hostFor(browser, DISTANT), '100.99.0.2');
    t.equal(hostFor(browser, NEARBY, { distant: true }), '100.99.0.2', 'it has left since it connected');
    const lanOnly = { addresses: { hosts: ['192.168.1.12', '192.168.2.12'] } };
    t.equal(hostFor(browser, DISTANT, lanOnly), undefined);
    t.equal(hostFor(browser, { ...DISTANT, host: '192.168.2.12' }, lanOnly), undefined, 'only our tunnel leads there');
    const translated: PageLink = { host: '192.168.1.1', route: 'lan', distant: true, dialled: false };
    t.equal(hostFor(browser, translated, lanOnly), undefined, "the router's address");
  }
  const routed: PageLink = { host: '192.168.2.12', route: 'routed', distant: true, dialled: true };
  t.equal(hostFor(ON_LAN, routed), '192.168.2.12', 'a second subnet that the router leads to');
});

t.test("a browser on the computer itself uses the computer's own routes", async (t) => {
  t.equal(hostFor(HERE, NEARBY), '192.168.1.12');
  t.equal(hostFor(HERE, DISTANT), '100.99.0.2');
  t.equal(hostFor(HERE, { ...DISTANT, host: '192.168.1.12' }), '192.168.1.12', "through the home's VPN router");
});

t.test("a member's public names are only believed on a private network", async (t) => {
  const names = ['nas.tail1.ts.net', 'music.example', '203.0.113.9', 'nas', 'nas.lan'];
  const believed = (pages: WebPages): string[] => names.filter((host) => pages.has({ host, port: 7700 }));
  t.same(believed(pagesWith(NEARBY, { names })), names);
  t.same(believed(pagesWith(NEARBY, { names }, true)), ['nas', 'nas.lan']);
  const pages = pagesWith(NEARBY, {});
  pages.update(peer, decodeAddresses({ names: ['nas.tail1.ts.net'] }));
  t.same(believed(pages), ['nas.tail1.ts.net'], 'also when they arrive later');
  t.same(decodeAddresses({ names: [7, '*.ts.net', 'localhost', 'a/b', 'nas'] }).names, ['nas']);
  for (const damaged of [null, 7, { names: 'nas' }]) t.same(decodeAddresses(damaged).names, []);
});

t.test(
  "a router's names are made of the host name and fixed domains, never of the host name's own domain",
  async (t) => {
    const names = homeNamesOf('nas');
    for (const hostname of ['NAS', 'nas.', 'Nas.local', 'nas.fritz.box', 'nas.example.com'])
      t.strictSame(homeNamesOf(hostname), names, hostname);
    t.strictSame(homeNamesOf('nas.attic.lan'), [...names, 'nas.attic.lan']);
    for (const hostname of ['', 'my nas']) t.strictSame(homeNamesOf(hostname), [], `'${hostname}' is no name in DNS`);
  },
);

t.test('the largest hello is within its limit', async (t) => {
  const end = { side: 'client', binding: new Uint8Array(32) } as const;
  const longest = Array(4).fill('a'.repeat(63)).join('.').slice(0, limits.HOST_CHARACTERS_MAX);
  const advertised = Array.from({ length: limits.WEB_NAMES_MAX }, (_, i) => `${i}${longest.slice(2)}`);
  const names = new OwnNames({ advertised, hostname: 'nas', clock: systemClock }).announced({ isOpen: false });
  t.same(names, advertised.slice(0, 6));
  const hello = {
    ...HELLO,
    name: '音'.repeat(limits.NAME_CHARACTERS_MAX),
    hosts: Array(limits.WEB_HOSTS_MAX).fill(Array(8).fill('fd00').join(':')),
    names,
    tunnels: Array(limits.TUNNELS_MAX).fill('100.100.100.100'),
  };
  t.same(decodeHello(encodeHello({ hello, purpose: 'control' }, identity, end), end).hello.names, hello.names);
});

t.test('a computer takes the Tailscale name of its tunnel address, and no other name that DNS offers', async (t) => {
  let now = 0;
  let tunnels = ['10.8.0.1'];
  let reverse: string | Error = 'NAS.tail1.ts.net.';
  let forward = ['100.64.0.1'];
  let lookups = 0;
  let changes = 0;
  const nameOf = async (): Promise<string> => {
    lookups += 1;
    if (reverse instanceof Error) throw reverse;
    return reverse;
  };
  const names = new OwnNames({
    hostname: '',
    advertised: ['Music.example'],
    clock: { ...systemClock, now: () => now, wall: () => now },
    tunnels: () => tunnels,
    resolver: { nameOf, addressesOf: async () => forward },
  }).on('change', () => (changes += 1));
  const after = async (ms: number): Promise<readonly string[]> => {
    now += ms;
    await names.refresh();
    return names.all;
  };
  const all = ['nas.tail1.ts.net', 'nas', 'music.example'];

  t.same([await after(0), lookups], [['music.example'], 0], 'nothing is looked up without Tailscale');
  tunnels = ['100.64.0.1'];
  t.same(await after(1), all);
  changes = 0;
  t.same([await after(1), lookups], [all, 1]);
  reverse = new Error('timed out');
  t.same([await after(60_000), changes], [all, 0], 'the name outlasts a DNS outage');
  for (reverse of ['evil.example', 'ts.net', 'nas.tail1.ts.net.evil.example'])
    t.same(await after(60_000), ['music.example'], reverse);
  t.equal(changes, 1);
  [reverse, forward] = ['other.tail1.ts.net', ['100.64.0.7']];
  t.same(await after(60_000), ['music.example'], 'the name leads elsewhere');
});
