// LAN trust on systems that hide the router's hardware address.
import t, { type Test } from 'tap';
import { kindOfInterface } from '../../../discovery/interface-kind.ts';
import { readBsdTables } from '../../../discovery/routers.ts';
import type { StoredLan } from '../../../peer/transport/stored-lans.ts';
import { CAFE, computerOnLan, HIDDEN, HOME, type World } from '../../fixtures/parts/simulated-lan.ts';

const subnet = '192.168.1.0/24';
const USUAL = { en0: '192.168.1.20' };
const OTHER = { en0: '192.168.1.57' };

/** @returns a function that restarts the Mac somewhere, and resolves with whether it trusts that place */
function mac(t: Test, stored?: readonly StoredLan[]) {
  return async (place: Partial<World> = {}): Promise<boolean> => {
    const { lans, store } = await computerOnLan(t, USUAL, { ...HIDDEN, ...place, stored });
    stored = store.lans;
    return !lans.isAway;
  };
}

t.test("a computer that can't identify its router trusts its home, but not a café with the same subnet", async (t) => {
  const trusts = mac(t);
  t.ok(await trusts());
  t.notOk(await trusts({ addresses: OTHER }));
  t.notOk(await trusts({ mac: '5e:00:00:00:00:02' }), 'the same address on another Wi-Fi network');
  t.notOk(await trusts({ gateways: [] }), 'a LAN without a router');
  t.ok(await trusts());
});

t.test('an unreadable routing table is not taken for a LAN without a router', async (t) => {
  const trusts = mac(t);
  await trusts({ gateways: undefined });
  t.notOk(await trusts({ gateways: undefined, addresses: OTHER }));
  t.ok(await trusts({ gateways: undefined }));
});

t.test('a LAN without a router stays trusted at any address, and lends its trust to no router', async (t) => {
  const trusts = mac(t);
  await trusts({ gateways: [] });
  t.notOk(await trusts());
  t.ok(await trusts({ gateways: [], addresses: OTHER }));
});

t.test("the router's UPnP id counts for more than the computer's address", async (t) => {
  const trusts = mac(t);
  await trusts({ upnpIds: ['home'] });
  t.notOk(await trusts({ upnpIds: ['cafe'] }));
  t.notOk(await trusts());
  t.ok(await trusts({ upnpIds: ['home'], addresses: OTHER }));
});

t.test('a UPnP id outlasts a lost answer, but not a new address', async (t) => {
  const { lans, change } = await computerOnLan(t, USUAL, { ...HIDDEN, upnpIds: ['home'] });
  for (let wall = 0; wall < 60_000; wall += 2_000) await change({ wall, upnpIds: [] });
  t.notOk(lans.isAway);
  await change({ addresses: OTHER });
  t.ok(lans.isAway);
});

t.test('a router is not asked through an interface that --interface leaves out', async (t) => {
  const { lans } = await computerOnLan(t, USUAL, { ...HIDDEN, upnpIds: ['home'], interfaces: ['lo'] });
  t.equal(lans.all[0]?.identifiedBy, 'address');
});

t.test('a system update that hides the hardware address changes nothing, even if it happens in a café', async (t) => {
  const trusts = mac(t);
  await trusts({ router: HOME });
  t.notOk(await trusts({ addresses: OTHER }));
  t.ok(await trusts());
  t.notOk(await trusts({ router: CAFE }));
});

for (const [what, router, now] of [
  ['a hardware address that is now hidden', HOME, undefined],
  ['only a subnet', undefined, undefined],
  ['only a subnet, whose router can now be read', undefined, HOME],
] as const) {
  t.test(`trust from release 0.3 with ${what} passes to one LAN`, async (t) => {
    const stored = [{ subnet, router, trust: 'confirmed' }] as const;
    const trusts = mac(t, stored);
    t.ok(await trusts({ router: now }));
    t.notOk(await trusts({ router: now && CAFE, addresses: OTHER }));
    t.ok(await trusts({ router: now }));

    const { lans } = await computerOnLan(t, USUAL, { ...HIDDEN, router: now, stored });
    t.strictSame([lans.all[0]?.assumed, lans.isConfirmed(subnet, now ?? null)], [true, false]);
    await lans.decide('confirmed');
    t.match(lans.all, [{ trusted: true, assumed: false }]);
    await lans.decide('refused');
    t.ok(lans.isAway);
  });
}

t.test('trust from release 0.3 does not pass to a LAN when something speaks against it', async (t) => {
  const home = { subnet, router: HOME, trust: 'setup' } as const;
  const subnetOnly = { subnet, trust: 'confirmed' } as const;
  t.notOk(await mac(t, [home, { subnet, trust: 'refused' }])(), 'the subnet was refused');
  t.notOk(await mac(t, [{ subnet, router: CAFE, trust: 'refused' }, home])(), 'it may be a refused LAN');
  t.notOk(await mac(t, [home, subnetOnly])({ router: CAFE }), 'the router is another');
  t.notOk(await mac(t, [home])({ isArpReliable: true }), 'the router is silent, not hidden');
  t.notOk(await mac(t, [subnetOnly])({ isArpReliable: true, router: CAFE }), 'the stored LAN had no router');
  const elsewhere = { subnet: '10.0.0.0/24', leases: ['10.0.0.2'], trust: 'setup' } as const;
  t.notOk(await mac(t, [home, elsewhere])(), 'home was found elsewhere');
});

t.test("on macOS, a hardware address that `arp` hides or masks is read from the network's signature", async (t) => {
  const key = 'State:/Network/Service/7F-01/IPv4';
  const signature = 'IPv4.Router=192.168.1.1;IPv4.RouterHardwareAddress=3c:a6:2f:0:0:1';
  for (const arp of ['', '? (192.168.1.1) at 2:0:0:0:0:0 on en0 ifscope [ethernet]\n']) {
    const tables = await readBsdTables(async (program, _args, input) => {
      if (program.endsWith('netstat')) return 'default 192.168.1.1 UGScg en0\n';
      if (program.endsWith('arp')) return arp;
      if (!input?.startsWith(`show ${key}\n`)) return `  subKey [0] = ${key}\n`;
      return `<dictionary> {\n  InterfaceName : en0\n  NetworkSignature : ${signature}\n}\n`;
    });
    t.strictSame(tables.arp, [{ address: '192.168.1.1', mac: HOME, device: 'en0' }]);
  }
  t.strictSame(await readBsdTables(async () => ''), { gateways: undefined, arp: [] });
});

t.test('a Hyper-V external switch is a real interface', async (t) => {
  const { lans, change } = await computerOnLan(t, { 'vEthernet (External)': '192.168.1.20' });
  t.equal(lans.locate('192.168.1.5'), 'trusted');
  await change({ router: CAFE });
  t.strictSame([lans.all.length, lans.locate('192.168.1.5')], [1, 'untrusted']);

  const inside = ['Default Switch', 'WSL', 'WSL (Hyper-V firewall)', 'nat', 'DockerNAT', 'InternalSwitch'];
  const isInside = (name: string): boolean => kindOfInterface({ name: `vEthernet (${name})` }) === 'inside';
  t.strictSame([...inside, 'New Virtual Switch', 'WSL Bridge', 'Nathan'].filter(isInside), inside);
  t.equal(kindOfInterface({ name: 'vethe41f2a' }), 'inside');
});
