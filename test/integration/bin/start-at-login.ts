// The routes behind "Start at login", on the real program with stand-ins for the service managers.
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { userUnit } from '../../../bin/service/systemd-unit.ts';
import { runningPeer } from '../../../bin/service/wait-for-peer.ts';
import { notLinux, serviceComputer } from '../../fixtures/service-computer.ts';
import { until } from '../../lab/until.ts';

const OPTIONS = { skip: notLinux };

async function started(t: Test, env: NodeJS.ProcessEnv = {}) {
  const computer = serviceComputer(t, env);
  const { home, data, run, loopback, standIn } = computer;
  renameSync(join(home, 'bin/systemctl'), join(home, 'systemctl'));
  standIn('systemctl', 'echo "$*" >>"$HOME/calls"; exec "$HOME/systemctl" "$@"');
  standIn('loginctl', 'echo "$*" >>"$HOME/calls"');
  const ended = run('start', '--name=kitchen', '--roles=none', ...loopback);
  const connect = () => runningPeer(data).catch(() => undefined);
  const client = async () => (await until('the peer responds', connect, Boolean)).value!;
  return {
    ...computer,
    ended,
    client,
    unit: join(home, '.config/systemd/user/spotify-peer.service'),
    get: async () => (await (await client()).api('GET /api/start-at-login')).state,
    set: async (isOn: boolean) => (await (await client()).api('POST /api/start-at-login', { body: { isOn } })).state,
  };
}

t.test('the switch only registers and removes a service, which runs the same peer', OPTIONS, async (t) => {
  const { get, set, read, unit, run, ended, client, home } = await started(t);
  const { id } = (await (await client()).status()).peer;
  t.equal(await get(), 'off');
  t.equal(await set(false), 'off');
  t.strictSame(await Promise.all([set(true), set(true)]), ['on', 'on']);
  t.match(read(unit), /"--http=127.0.0.1:0".*"--interface=lo" "--roles=none"/);
  rmSync(join(home, 'enabled'));
  t.equal(await get(), 'off', 'a unit that was disabled by hand is off');
  t.equal(await set(true), 'on');
  t.notMatch(read('calls'), /start|stop|--now|enable-linger/);

  await run('stop');
  await ended;
  await run('open');
  t.match((await (await client()).status()).peer, { id, name: 'kitchen' });
  t.equal(await set(false), 'off');
  t.notOk(existsSync(unit));
  t.ok(existsSync(join(home, 'active')), 'the service keeps running');
});

t.test('other services are left alone, and a failure leaves no unit behind', OPTIONS, async (t) => {
  const { get, set, read, unit, home, data, standIn } = await started(t);
  const job = { command: ['node'], data, args: [], path: '/bin' };
  mkdirSync(dirname(unit), { recursive: true });
  writeFileSync(join(home, 'system.service'), userUnit(job));
  for (const [what, file, text] of [
    ['another data folder', unit, userUnit({ ...job, data: '/other' })],
    ['a handwritten unit', unit, '[Service]\nExecStart=spotify-peer start\n'],
    ['a system service', join(home, 'system-unit'), `FragmentPath=${home}/system.service\n`],
  ] as const) {
    writeFileSync(file, text);
    t.equal(await get(), 'unavailable', what);
    for (const isOn of [true, false]) await t.rejects(set(isOn), { code: 'EXISTS' });
    t.equal(read(file), text);
    rmSync(file);
  }
  t.notMatch(read('calls'), /enable|disable|reload/);

  standIn('systemctl', '[ "$2" != enable ] || { echo Access denied >&2; exit 1; }');
  await t.rejects(set(true), { message: /Access denied/ });
  t.notOk(existsSync(unit));
  rmSync(join(home, 'bin/systemctl'));
  t.equal(await get(), 'unavailable', 'without systemd');
});

t.test('a container has no switch', OPTIONS, async (t) => {
  const { get, set, read } = await started(t, { SPOTIFY_PEER_CONTAINER: 'music' });
  t.equal(await get(), 'unavailable');
  await t.rejects(set(true), { code: 'UNSUPPORTED' });
  t.equal(read('calls'), '');
});
