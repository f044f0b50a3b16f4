// What a laptop trusts unasked, and for how long. test/lab/scenarios/new-laptops.ts uses real networks.
import t from 'tap';
import type { StoredLan } from '../../../peer/transport/trusted-lans.ts';
import { CAFE, computerOnLan as computer, HOME } from '../../fixtures/parts/simulated-lan.ts';

const WIFI = { eth0: '192.168.1.20' };
const NEIGHBOUR = '192.168.1.5';
const isLaptop = true;

const HERE: StoredLan = { subnet: '192.168.1.0/24', router: HOME, trust: 'setup' };
const WORK: StoredLan = { subnet: '10.1.0.0/24', router: CAFE, trust: 'setup' };
const WORK_VPN: StoredLan = { subnet: '10.8.0.0/24', leases: [], trust: 'setup' };
const GUESSED: StoredLan = { subnet: '10.2.0.0/24', router: CAFE, trust: 'confirmed', assumed: true };
const COTTAGE: StoredLan = { subnet: '10.3.0.0/24', router: CAFE, trust: 'confirmed' };
const HOTEL: StoredLan = { subnet: '10.4.0.0/24', router: CAFE, trust: 'refused' };
const ELSEWHERE = [WORK, WORK_VPN, GUESSED, COTTAGE, HOTEL];

t.test('a new laptop trusts no network, and stores none, until someone answers', async (t) => {
  const { lans, store, change } = await computer(t, {}, { isLaptop });
  t.equal(lans.asksIfHome, false, 'there is nothing to ask without a network');

  for (const address of ['169.254.3.4', '10.1.0.20', WIFI.eth0]) {
    await change({ addresses: { eth0: address } });
    await lans.enterHouse({ isAnother: true });
    t.strictSame([lans.asksIfHome, lans.trustsAddress(address), store.lans], [true, false, undefined], address);
  }
  t.strictSame([lans.locate(NEIGHBOUR), lans.locate('10.7.0.10')], ['untrusted', 'untrusted']);

  await lans.decide('confirmed');
  t.strictSame([lans.asksIfHome, lans.locate(NEIGHBOUR)], [false, 'trusted']);
});

t.test('after a no, the laptop does not ask again, and does not trust the next network either', async (t) => {
  const first = await computer(t, WIFI, { isLaptop, router: CAFE });
  await first.lans.decide('refused');
  const { lans } = await computer(t, WIFI, { isLaptop, stored: first.store.lans });
  t.strictSame([first.lans.asksIfHome, lans.asksIfHome, lans.isAway], [false, false, true]);
});

t.test('a desktop, a private house and --join trust the first network unasked', async (t) => {
  for (const options of [{}, { isLaptop, isOpen: false }, { isLaptop, joined: [NEIGHBOUR] }]) {
    const { lans, store } = await computer(t, WIFI, options);
    t.strictSame([lans.asksIfHome, store.lans], [false, [HERE]]);
  }
});

t.test('a laptop that joins a private house without answering can look for speakers', async (t) => {
  const { lans, world } = await computer(t, WIFI, { isLaptop });
  world.isOpen = false;
  await lans.enterHouse({ isAnother: true });
  world.isOpen = true;
  t.strictSame([lans.asksIfHome, lans.trustsAddress(WIFI.eth0)], [false, true]);
});

t.test('a VPN that is connected at the first start is only trusted if an option names it', async (t) => {
  const vpns = { wg0: '10.8.0.2', tailscale0: '100.64.0.2' };
  const trusted = async (addresses: Record<string, string>, options = {}): Promise<string[]> =>
    (await computer(t, addresses, options)).lans.all.filter((lan) => lan.trusted).map((lan) => lan.interface);

  t.strictSame(await trusted(vpns), [], 'without a LAN');
  t.strictSame(await trusted({ ...WIFI, ...vpns }), ['eth0']);
  t.strictSame(await trusted({ ...WIFI, ...vpns }, { joined: [NEIGHBOUR, 'nas.local'] }), ['eth0']);
  t.strictSame(await trusted({ ...WIFI, ...vpns }, { joined: ['10.8.0.1'] }), ['eth0', 'wg0']);
  t.strictSame(await trusted({ ...WIFI, ...vpns }, { joined: ['nas.example.ts.net'] }), ['eth0', 'tailscale0']);
  t.strictSame(await trusted({ ...WIFI, ...vpns }, { interfaces: ['eth0', 'wg0'] }), ['eth0', 'wg0']);
});

t.test('an update keeps all stored trust, and asks nothing', async (t) => {
  const stored = [HERE, ...ELSEWHERE];
  const { lans, store } = await computer(t, { ...WIFI, wg0: '10.8.0.2' }, { isLaptop, stored });
  await lans.enterHouse({ isAnother: false });
  t.strictSame([lans.asksIfHome, lans.locate('10.8.0.3'), store.lans], [false, 'trusted', stored]);
});

t.test('confirming a LAN ends unconfirmed trust in other networks, on a laptop only', async (t) => {
  const confirmed = { ...HERE, trust: 'confirmed' };
  const laptop = await computer(t, WIFI, { isLaptop, stored: ELSEWHERE });
  await laptop.lans.decide('refused');
  t.equal(laptop.store.lans?.length, ELSEWHERE.length + 1, 'a refusal ends nothing');
  await laptop.lans.decide('confirmed');
  t.strictSame(laptop.store.lans, [COTTAGE, HOTEL, confirmed]);

  const desktop = await computer(t, WIFI, { stored: ELSEWHERE });
  await desktop.lans.decide('confirmed');
  t.strictSame(desktop.store.lans, [...ELSEWHERE, confirmed]);
});

t.test('changing house ends unconfirmed trust in the networks that a laptop is not on', async (t) => {
  const { lans, store } = await computer(t, WIFI, { isLaptop, stored: [HERE, ...ELSEWHERE] });
  await lans.enterHouse({ isAnother: true });
  t.strictSame(store.lans, [HERE, COTTAGE, HOTEL]);
});

t.test('a laptop that is left with no network asks again, and trusts none meanwhile', async (t) => {
  const { lans, world, change } = await computer(t, WIFI, { isLaptop, stored: [WORK], isOpen: false });
  await lans.enterHouse({ isAnother: true });
  await change({ router: CAFE });
  world.isOpen = true;
  t.strictSame([lans.asksIfHome, lans.locate(NEIGHBOUR)], [true, 'untrusted']);
});
