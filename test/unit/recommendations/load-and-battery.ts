// How busy a machine is and whether it runs on battery power, with the system's answers supplied by the tests.
import t from 'tap';
import { createLoadMeter } from '../../../peer/coordination/load.ts';
import { createBatteryCheck, isLaptop, type PowerSystem } from '../../../peer/recommendations/battery.ts';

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

const linux: PowerSystem = {
  platform: 'linux',
  supplies: '',
  powerShell: async () => undefined,
  pmset: async () => '',
  now: () => 0,
};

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

t.test('on Linux, a laptop has a battery of its own, even while it is charging', async (t) => {
  const folder = t.testdir({
    laptop: { AC: { type: 'Mains\n' }, BAT0: { type: 'Battery\n', status: 'Full\n' } },
    desktop: { mouse: { type: 'Battery\n', scope: 'Device\n' }, ups: { type: 'UPS\n', status: 'Discharging\n' } },
  });
  const is = (name: string, env = {}): Promise<boolean> => isLaptop(env, { ...linux, supplies: `${folder}/${name}` });
  t.same([await is('laptop'), await is('desktop'), await is('missing')], [true, false, false]);
  t.equal(await is('laptop', { SPOTIFY_PEER_CONTAINER: 'music' }), false, 'a container on a laptop');
  t.equal(await is('laptop', { SPOTIFY_PEER_SIMULATED_COMPUTER: '1' }), false, 'the demo on a laptop');
});

t.test('on macOS and Windows, a UPS makes no laptop, and a check that fails does', async (t) => {
  const mac = (pmset: () => Promise<string>) => isLaptop({}, { ...linux, platform: 'darwin', pmset });
  t.equal(await mac(async () => "Now drawing from 'AC Power'\n -InternalBattery-0 (id=1)\t100%; charged"), true);
  t.equal(await mac(async () => "Now drawing from 'AC Power'\n -Back-UPS 700 (id=2)\t100%; charging"), false);
  t.equal(await mac(() => Promise.reject(new Error('timed out'))), true);

  const windows = (type?: string) => isLaptop({}, { ...linux, platform: 'win32', powerShell: async () => type });
  t.same(await Promise.all(['1', '2', '3', '8', undefined].map(windows)), [false, true, false, true, true]);
});
