// `service install`, `status` and `uninstall` with the real program and a stand-in for systemd.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { userUnit } from '../../../bin/service/systemd-unit.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { notLinux, serviceComputer } from '../../fixtures/service-computer.ts';
import { until } from '../../lab/until.ts';

const UNIT = '.config/systemd/user/spotify-peer.service';
const OPTIONS = { skip: notLinux };

t.test('the service takes over from a terminal, can be replaced, and leaves the data behind', OPTIONS, async (t) => {
  const key = 'seven purple otters juggle quietly';
  const { home, data, env, loopback, run, read, standIn, peerPid } = serviceComputer(t);
  mkdirSync(join(home, 'songs'));
  const inTerminal = run('start', ...loopback);
  await until('the peer runs', peerPid, Boolean);

  env.SPOTIFY_PEER_NETWORK_KEY = key;
  const first = await run('service', 'install', 'songs', '--name=kitchen', '--cache=5MB', ...loopback);
  delete env.SPOTIFY_PEER_NETWORK_KEY;
  t.match(first, { code: 0, stdout: /take over[^]*Installed[^]*when you log in.*sudo loginctl enable-linger/ });
  t.equal((await inTerminal).code, 0);
  const settings = { start: { name: 'kitchen', folders: [join(home, 'songs')] }, network: { key: /^\w+$/ } };
  t.match(JSON.parse(read(join(data, 'settings.json'))), settings, 'remembered options are saved');
  t.notMatch(read(UNIT), /kitchen|songs|--cache|--network|otters/, 'and stay out of the unit');
  t.match(read(UNIT), '"--http=127.0.0.1:0"');
  t.notMatch(read(`/proc/${peerPid()}/environ`), key);

  const unit = read(UNIT);
  const refused = await run('service', 'install', '--sound-card=usb', '--roles=none', ...loopback);
  t.match(refused, { code: 2, stderr: /--sound-card needs --speaker/ });
  t.equal(read(UNIT), unit, 'a failed install keeps the earlier one');
  t.ok(peerPid(), 'and starts it again');

  standIn('loginctl', 'echo yes');
  const second = await run('service', 'install', '--roles=none', ...loopback);
  t.match(second, { code: 0, stdout: /Replaced[^]*when the computer starts/ });
  t.match(read(`/proc/${peerPid()}/cmdline`), '--roles=none');
  t.match(JSON.parse(read(join(data, 'settings.json'))), settings);

  await run('stop');
  await until(
    'the service manager has noticed',
    () => existsSync(join(home, 'active')),
    (isActive) => !isActive,
  );
  t.equal((await run('open')).code, 0);
  t.equal(peerPid(), Number(read('pid')), 'open starts the service rather than a peer of its own');
  t.match(JSON.parse((await run('service', 'status', '--json')).stdout), {
    installed: true,
    running: true,
    startsAt: 'boot',
    data,
  });

  t.match(await run('service', 'uninstall'), { code: 0, stdout: `are still in ${data}` });
  t.same([read(UNIT), peerPid(), existsSync(join(data, 'identity.pem'))], ['', undefined, true]);
});

t.test('--print, wrong options and a computer without systemd change nothing', OPTIONS, async (t) => {
  const { home, data, loopback, run, read } = serviceComputer(t);
  const install = (...args: readonly string[]) => run('service', 'install', ...loopback, ...args);
  t.match(await install('--print'), { code: 0, stdout: /^\[Unit\][^]*WantedBy=default.target\n$/ });
  t.match(await install('--roles=drummer'), { code: 2, stderr: /drummer/ });
  t.match(await install('Musik'), { code: 2, stderr: /can't find a folder at .*Musik/ });
  rmSync(join(home, 'bin', 'systemctl'));
  t.match(await install(), { code: 1, stderr: /^spotify-peer: this computer doesn't run systemd; .*\n$/ });
  t.same([read(UNIT), existsSync(data)], ['', false]);
});

t.test('a service whose Node is gone is reported, and not started', OPTIONS, async (t) => {
  const { home, data, run } = serviceComputer(t);
  const node = join(home, 'Cellar/node/1/bin/node');
  mkdirSync(dirname(join(home, UNIT)), { recursive: true });
  writeFileSync(join(home, UNIT), userUnit({ command: [node, PROGRAM], data, args: [], path: '' }));
  writeFileSync(join(home, 'enabled'), '');
  const problem = `${node} no longer exists; to repair the service, run:`;
  t.match(JSON.parse((await run('service', 'status', '--json')).stdout), { startsAt: 'never', problem });
  t.match((await run('service', 'status')).stdout, /failed: .* no longer exists.*\nstarts +never\n/);
  t.match(await run('open'), { code: 1, stderr: problem });
});

t.test('a system service runs as the chosen user, and never as root', OPTIONS, async (t) => {
  const { env, run, standIn } = serviceComputer(t);
  delete env.SPOTIFY_PEER_DATA;
  standIn(
    'getent',
    'case $3 in root) echo root:x:0:0::/root: ;; tester) echo tester:x:4711:4711::/srv/tester: ;; esac',
  );
  const print = (user: string) => run('service', 'install', '--print', '--system', '--user', user);
  t.match((await print('tester')).stdout, '"--data=/srv/tester/.local/share/spotify-peer"');
  t.match(await print('root'), { code: 2, stderr: /shouldn't run as root/ });
  t.match(await print('nobody-here'), { code: 2, stderr: /no user named/ });
});

t.test("a package's unit counts once it is enabled, and no second service is installed", OPTIONS, async (t) => {
  const { home, loopback, run, read } = serviceComputer(t);
  const packaged = (state: string): void =>
    writeFileSync(join(home, 'system-unit'), `FragmentPath=${home}/spotify-peer@.service\nUnitFileState=${state}\n`);
  packaged('disabled');
  t.same(JSON.parse((await run('service', 'status', '--json')).stdout), { installed: false });
  packaged('enabled');
  t.match(
    (await run('service', 'status')).stdout,
    /system service spotify-peer@.*\n.*stopped.*\n.*when the computer starts/,
  );
  t.match(await run('service', 'install', ...loopback), { code: 1, stderr: /already installed.*sudo and --system/ });
  t.equal(read(UNIT), '');
});
