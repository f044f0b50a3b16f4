import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { LanWatcher } from '../../../discovery/lan-watcher.ts';
import { linuxTables } from '../../../discovery/routers.ts';
import { CAFE, HOME, subnetsOf } from '../../fixtures/parts/simulated-lan.ts';

for (const [pauseMs, isCurrent] of [
  [60_000, false],
  [100, true],
] as const) {
  t.test(`after a pause of ${pauseMs} ms in a poll, the LANs are ${isCurrent ? 'known' : 'in doubt'}`, async (t) => {
    const time = { wall: 0, pauseMs: 0 };
    const watcher = new LanWatcher([], {
      subnets: () => {
        time.wall += time.pauseMs;
        time.pauseMs = 0;
        return [];
      },
      tables: async () => ({ gateways: [], arp: [] }),
      probe: () => undefined,
      upnpIds: async () => [],
      readFile: () => undefined,
      sleep: async () => {},
      wall: () => time.wall,
    });
    await watcher.settled();
    time.pauseMs = pauseMs;
    watcher.poll();
    t.equal(watcher.isCurrent, isCurrent);
    await watcher.settled();
    t.ok(watcher.isCurrent);
  });
}

/** A Linux computer that has polled an unchanged network for a minute. */
async function restingOnLinux() {
  const world = { subnets: subnetsOf({ eth0: '192.168.1.5' }), router: HOME as string | undefined, wall: 0 };
  const counts = { changes: 0, probes: 0 };
  const tables = linuxTables(
    () => 'Iface Destination Gateway\neth0 00000000 0101A8C0\n',
    () => `IP address HW type Flags\n${world.router ? `192.168.1.1 0x1 0x2 ${world.router} * eth0\n` : ''}`,
  );
  const watcher = new LanWatcher([], {
    subnets: () => world.subnets,
    tables: async () => tables(),
    probe: () => void (counts.probes += 1),
    upnpIds: async () => [],
    readFile: () => undefined,
    sleep: async () => {},
    wall: () => world.wall,
  });
  const passSecond = (): Promise<void> => {
    world.wall += 1_000;
    watcher.poll();
    return setImmediate();
  };

  await passSecond();
  const firstLans = watcher.lans;
  watcher.on('change', () => (counts.changes += 1));
  for (let i = 0; i < 60; i++) await passSecond();
  return { watcher, world, counts, firstLans, passSecond };
}

t.test('an unchanged network is not identified again, and another router is noticed at the next poll', async (t) => {
  const { watcher, world, counts, firstLans, passSecond } = await restingOnLinux();
  t.equal(watcher.lans, firstLans);
  t.same(counts, { changes: 0, probes: 0 });

  world.router = CAFE;
  await passSecond();
  t.same([watcher.lans[0]?.router, counts.changes], [CAFE, 1]);
});

t.test('a new address is doubted before the next poll, and identified although the tables are the same', async (t) => {
  const { watcher, world, counts } = await restingOnLinux();
  world.subnets = subnetsOf({ eth0: '192.168.1.6' });
  world.wall += 300;
  t.notOk(watcher.isCurrent);
  await watcher.settled();
  t.same([watcher.lans[0]?.address, counts.changes], ['192.168.1.6', 1]);
});

t.test('a router that has left the ARP cache is probed at every poll', async (t) => {
  const { world, counts, passSecond } = await restingOnLinux();
  world.router = undefined;
  await passSecond();
  counts.probes = 0;
  for (let i = 0; i < 3; i++) await passSecond();
  t.equal(counts.probes, 3);
});
