// "Start at login" on each operating system. This process pretends to run there, with stand-ins for the system's tools.
import t from 'tap';
import { findAccount } from '../../../bin/service/account.ts';
import { chooseService } from '../../../bin/service/choose.ts';
import { startAtLogin } from '../../../bin/service/start-at-login.ts';
import { notLinux, serviceComputer } from '../../fixtures/service-computer.ts';

const OPTIONS = { group: '239.255.83.80:17783', http: '8080', networkKey: '/secret-file', reset: ['all'] };
const RECORD_CHANGES = 'case "$1" in print | query) ;; *) echo "$1" >>"$HOME/changes" ;; esac';

for (const [platform, changes] of [
  ['linux', ''],
  ['darwin', 'enable\n'],
  ['win32', 'add\ndelete\n'],
] as const)
  t.test(`on ${platform}, the service has the peer's options but no secret`, { skip: notLinux }, async (t) => {
    const { home, data, env, read, standIn } = serviceComputer(t, { SPOTIFY_PEER_NETWORK_KEY: 'secret-code' });
    // To Linux, a Windows path is a plain file name, which it looks up on the PATH or in the current folder.
    for (const tool of ['launchctl', 'C:\\Windows\\System32\\reg.exe']) standIn(tool, RECORD_CHANGES);
    const original = { env: { ...process.env }, folder: process.cwd() };
    const overrides = { ...env, XDG_CONFIG_HOME: '', SUDO_USER: '', LOCALAPPDATA: 'C:\\Local' };
    Object.assign(process.env, overrides);
    process.chdir(home);
    Object.defineProperty(process, 'platform', { value: platform });
    try {
      const { file } = chooseService(await findAccount(), { system: false });
      const control = startAtLogin(data, OPTIONS);
      t.strictSame(await control.get(), { state: 'off' });
      t.strictSame(await control.set(true), { state: 'on' });
      await t.rejects(startAtLogin('/other', OPTIONS).set(false), { code: 'EXISTS' });
      t.match(read(file), '--http=8080');
      t.notMatch(read(file), /secret-|--network-key|--reset/);
      t.strictSame(await control.set(false), { state: 'off' });
      t.equal(read(file), '');
      t.equal(read('changes'), changes);
    } finally {
      Object.defineProperty(process, 'platform', { value: 'linux' });
      process.chdir(original.folder);
      for (const name of Object.keys(overrides)) delete process.env[name];
      Object.assign(process.env, original.env);
    }
  });
