// Whether a computer has a battery and runs on it, with the system's answers supplied by the tests.
import t from 'tap';
import { createBatteryCheck, isLaptop, type PowerSystem } from '../../../lib/system/battery.ts';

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
  const mouse = { type: 'Battery\n', status: 'Discharging\n', scope: 'Device\n' };
  const folder = t.testdir({
    laptop: { mouse, BAT0: { type: 'Battery\n', status: 'Discharging\n' } },
    desktop: { mouse: { ...mouse } },
  });
  const isOnBattery = (name: string): Promise<boolean> =>
    createBatteryCheck({ ...linux, supplies: `${folder}/${name}` })();
  t.same(await Promise.all(['laptop', 'desktop', 'missing'].map(isOnBattery)), [true, false, false]);
});

t.test('on Linux, a laptop that powers a USB-C disk is on battery only without a charger', async (t) => {
  const port = () => ({ type: 'USB\n', scope: 'System\n', status: 'Discharging\n', online: '1\n' });
  const battery = (status: string) => ({ type: 'Battery\n', status: `${status}\n` });
  const charger = (online: number) => ({ type: 'Mains\n', online: `${online}\n` });
  const folder = t.testdir({
    full: { port: port(), BAT0: battery('Full'), AC: charger(1) },
    resting: { port: port(), BAT0: battery('Discharging'), AC: charger(1) },
    unplugged: { port: port(), BAT0: battery('Discharging'), AC: charger(0) },
  });
  const isOnBattery = (name: string): Promise<boolean> =>
    createBatteryCheck({ ...linux, supplies: `${folder}/${name}` })();
  t.same(await Promise.all(['full', 'resting', 'unplugged'].map(isOnBattery)), [false, false, true]);
});

t.test('on Linux, a laptop has a battery of its own, even while it is charging', async (t) => {
  const folder = t.testdir({
    laptop: { AC: { type: 'Mains\n' }, BAT0: { type: 'Battery\n', status: 'Full\n' } },
    board: { 'axp20x-battery': { type: 'Battery\n', present: '0\n' } },
    desktop: { mouse: { type: 'Battery\n', scope: 'Device\n' }, ups: { type: 'UPS\n', status: 'Discharging\n' } },
  });
  const is = (name: string, env = {}): Promise<boolean> => isLaptop(env, { ...linux, supplies: `${folder}/${name}` });
  t.same([await is('laptop'), await is('desktop'), await is('missing')], [true, false, false]);
  t.equal(await is('board'), false, 'an empty battery socket');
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
