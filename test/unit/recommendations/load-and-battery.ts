// How busy a machine is and whether it runs on battery power, with the system's answers supplied by the tests.
import t from 'tap';
import { createLoadMeter } from '../../../peer/coordination/load.ts';
import { createBatteryCheck, type PowerSystem } from '../../../peer/recommendations/battery.ts';

t.test('on Windows, load follows sustained CPU usage and ignores a short burst', async (t) => {
  const times = { busy: 0, total: 1_000_000 };
  const meter = createLoadMeter('win32', () => ({ ...times }));
  let now = 0;
  const run = (seconds: number, usage: number): number => {
    for (let i = 0; i < seconds; i += 1) {
      times.busy += 1_000 * usage;
      times.total += 1_000;
      meter((now += 1_000));
    }
    return meter(now);
  };
  t.equal(run(60, 0), 0);
  t.ok(run(5, 1) < 0.1);
  t.ok(run(180, 1) > 0.9);
  t.ok(run(180, 0) < 0.1);
});

t.test('processor times that are missing or stand still give a load of 0', async (t) => {
  const meter = createLoadMeter('win32', () => ({ busy: 0, total: 0 }));
  t.same([meter(0), meter(10_000)], [0, 0]);
});

const linux: PowerSystem = { platform: 'linux', supplies: '', powerShell: async () => undefined, now: () => 0 };

t.test('Windows is on battery while its power line is offline, and is asked only now and then', async (t) => {
  const answers = ['Offline', 'Online', undefined];
  let now = 0;
  const isOnBattery = createBatteryCheck({
    ...linux,
    platform: 'win32',
    powerShell: async () => answers.shift(),
    now: () => now,
  });
  t.equal(await isOnBattery(), true);
  now += 5_000;
  t.equal(await isOnBattery(), true, 'the answer is reused');
  now += 120_000;
  t.equal(await isOnBattery(), false);
  now += 120_000;
  t.equal(await isOnBattery(), false, 'PowerShell failed');
});

t.test('on Linux, the battery of a laptop counts and that of a mouse does not', async (t) => {
  const mouse = { status: 'Discharging\n', scope: 'Device\n' };
  const folder = t.testdir({ laptop: { mouse, BAT0: { status: 'Discharging\n' } }, desktop: { mouse: { ...mouse } } });
  const isOnBattery = (name: string): Promise<boolean> =>
    createBatteryCheck({ ...linux, supplies: `${folder}/${name}` })();
  t.same(await Promise.all(['laptop', 'desktop', 'missing'].map(isOnBattery)), [true, false, false]);
});
