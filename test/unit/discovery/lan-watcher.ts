import t from 'tap';
import { LanWatcher } from '../../../discovery/lan-watcher.ts';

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
