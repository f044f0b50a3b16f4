// "Start at login" on each operating system. This process pretends to run there, with stand-ins for the system's tools.
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { findAccount } from '../../../bin/service/account.ts';
import { chooseService } from '../../../bin/service/choose.ts';
import { jobFor } from '../../../bin/service/job.ts';
import { startAtLogin } from '../../../bin/service/start-at-login.ts';
import { notLinux, type ServiceComputer, serviceComputer } from '../../fixtures/service-computer.ts';

const OPTIONS = { group: '239.255.83.80:17783', http: '8080', networkKey: '/secret-file', reset: ['all'] };
const RECORD_CHANGES = 'case "$1" in print | query) ;; *) echo "$1" >>"$HOME/changes" ;; esac';

const REG = 'C:\\Windows\\System32\\reg.exe';

/** Until the test ends, this process runs on that platform, with Node and the script in the computer's home folder. */
function pretend(t: Test, platform: NodeJS.Platform): ServiceComputer {
  const computer = serviceComputer(t, { SPOTIFY_PEER_NETWORK_KEY: 'secret-code' });
  const { home, env, standIn } = computer;
  // To Linux, a Windows path is a plain file name, which it looks up on the PATH or in the current folder.
  for (const tool of ['launchctl', REG]) standIn(tool, RECORD_CHANGES);
  const original = { env: { ...process.env }, folder: process.cwd(), execPath: process.execPath, argv: process.argv };
  const overrides = { ...env, XDG_CONFIG_HOME: '', SUDO_USER: '', LOCALAPPDATA: 'C:\\Local' };
  Object.assign(process.env, overrides);
  process.chdir(home);
  Object.defineProperty(process, 'platform', { value: platform });
  process.execPath = brewUpgrade(home, '1');
  process.argv = [process.execPath, join(home, 'main.js')];
  writeFileSync('main.js', '');
  t.teardown(() => {
    Object.defineProperty(process, 'platform', { value: 'linux' });
    Object.assign(process, { execPath: original.execPath, argv: original.argv });
    process.chdir(original.folder);
    for (const name of Object.keys(overrides)) delete process.env[name];
    Object.assign(process.env, original.env);
  });
  return computer;
}

/** Like Homebrew, deletes the previous version and moves the link.
 *  @returns the real path of the new Node */
function brewUpgrade(home: string, version: string): string {
  const folder = join(home, 'Cellar/node', version);
  for (const old of ['opt', 'Cellar']) rmSync(join(home, old), { recursive: true, force: true });
  for (const fresh of [join(home, 'opt'), join(folder, 'bin')]) mkdirSync(fresh, { recursive: true });
  writeFileSync(join(folder, 'bin/node'), '');
  symlinkSync(folder, join(home, 'opt/node'));
  return join(folder, 'bin/node');
}

const ownService = async () => chooseService(await findAccount(), { system: false });

for (const [platform, changes] of [
  ['linux', ''],
  ['darwin', 'enable\n'],
  ['win32', 'add\ndelete\ndelete\n'],
] as const) {
  t.test(`on ${platform}, the service has the peer's options but no secret`, { skip: notLinux }, async (t) => {
    const { data, read } = pretend(t, platform);
    const { file } = await ownService();
    const control = startAtLogin(data, OPTIONS);
    const permissions = platform === 'darwin' ? { needsPermissions: true } : {};
    t.strictSame(await control.get(), { state: 'off', ...permissions });
    t.strictSame(await control.set(true), { state: 'on', ...permissions });
    await t.rejects(startAtLogin('/other', OPTIONS).set(false), { code: 'EXISTS' });
    t.match(read(file), '--http=8080');
    t.notMatch(read(file), /secret-|--network-key|--reset/);
    t.strictSame(await control.set(false), { state: 'off', ...permissions });
    t.equal(read(file), '');
    t.equal(read('changes'), changes);
  });

  t.test(`on ${platform}, the switch is on only while its program exists`, { skip: notLinux }, async (t) => {
    const { home, data, read } = pretend(t, platform);
    const service = await ownService();
    const control = startAtLogin(data, OPTIONS);
    const state = async () => (await control.get()).state;
    await service.install({ ...jobFor(data, OPTIONS), command: process.argv });
    t.equal(await state(), 'on', 'release 0.7 saved the real path of Node');
    brewUpgrade(home, '2');
    t.equal(await state(), 'off');
    t.match(await control.set(true), { state: 'on' }, 'turning it on repairs it');
    brewUpgrade(home, '3');
    t.equal(await state(), 'on', 'and it survives the next upgrade');

    const saved = read(service.file);
    renameSync('main.js', 'moved.js');
    t.equal(await state(), 'off');
    await t.rejects(control.set(true), { code: 'NOT_FOUND' });
    t.equal(read(service.file), saved);
  });
}

t.test("turning the switch on undoes Task Manager's Disable, for this app only", { skip: notLinux }, async (t) => {
  const { data, read, standIn } = pretend(t, 'win32');
  // Deleting a value that doesn't exist fails.
  standIn(REG, String.raw`[ "$1" != delete ] || { printf '%s\n' "$*" >>"$HOME/deleted"; exit 1; }`);
  t.strictSame(await startAtLogin(data, OPTIONS).set(true), { state: 'on' });
  const key = String.raw`HKCU\Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run`;
  t.equal(read('deleted'), `delete ${key} /v spotify-peer /f\n`);
});

t.test('launchd reads a repaired agent again before it starts it', { skip: notLinux }, async (t) => {
  const { data, read, standIn } = pretend(t, 'darwin');
  const service = await ownService();
  standIn('launchctl', `[ "$1" != print ] || exit 1; ${RECORD_CHANGES}`);
  await service.start({ file: service.file, data });
  t.equal(read('changes'), 'bootout\nbootstrap\nkickstart\n');
});
