// `service install` asks the running service what it may do, because a LaunchAgent has fewer permissions than Terminal.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { accessProblems } from '../../../bin/service/access-problems.ts';
import { launchAgent } from '../../../bin/service/launchd.ts';
import { notLinux, serviceComputer } from '../../fixtures/service-computer.ts';

/** Makes loopback look like a LAN. The file `denied` takes permissions away from the service, but not the terminal. */
const SANDBOX = `
import dgram from 'node:dgram';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
if (process.argv[2] === 'start') {
  const lo = os.networkInterfaces().lo.map((entry) => ({ ...entry, internal: false }));
  os.networkInterfaces = () => ({ lo });
  if (fs.existsSync(process.env.HOME + '/active') && fs.readFileSync(process.env.HOME + '/denied', 'utf8')) {
    const error = (code) => Object.assign(new Error(code), { code });
    dgram.Socket.prototype.send = (...args) => {
      if (typeof args.at(-1) === 'function') setImmediate(args.at(-1), error('EHOSTUNREACH'));
    };
    const { readdir } = fs.promises;
    fs.promises.readdir = (path, how) => (/songs$/.test(path) ? Promise.reject(error('EPERM')) : readdir(path, how));
  }
  syncBuiltinESMExports();
}`;
const OPTIONS = { skip: notLinux };

t.test('installing succeeds only once the service can send and read', OPTIONS, async (t) => {
  const { home, loopback, run, peerPid } = serviceComputer(t);
  mkdirSync(join(home, 'songs'));
  appendFileSync(join(home, 'preload.mjs'), SANDBOX);
  writeFileSync(join(home, 'denied'), 'yes');
  const denied = await run('service', 'install', 'songs', ...loopback);
  t.match(denied, { code: 1, stderr: /failed on lo \(EHOSTUNREACH\).*songs cannot be read \(permission denied\)/ });
  t.notMatch(denied.stdout, /Installed|is running/);
  t.ok(peerPid(), 'the service keeps running');

  writeFileSync(join(home, 'denied'), '');
  const allowed = await run('service', 'install', ...loopback);
  t.match(allowed, { code: 0, stdout: /is running at/ });
  t.notMatch(allowed.stdout, /wasn't checked/);
});

t.test('the settings of macOS are named only for the errors that they cause', async (t) => {
  const sends = [{ interface: 'en0', error: 'EHOSTUNREACH' }];
  const access = { sends, folders: ['EPERM', 'EACCES', 'ETIMEDOUT'].map((error) => ({ label: '/Volumes/A', error })) };
  t.match(accessProblems(access, 'darwin'), [/> Local Network/, /Full Disk Access/, /denied\)\. Give/, /prompt/]);
  t.notMatch(accessProblems(access, 'linux').join(), /System Settings|prompt/);
  t.strictSame(accessProblems({ sends: [...sends, { interface: 'en1', error: null }], folders: [] }), []);
});

t.test('the LaunchAgent asks not to be throttled', async (t) => {
  const plist = launchAgent({ command: ['node'], data: '/data', args: [], path: '/bin' });
  t.match(plist, /^ {2}<key>ProcessType<\/key>\s*<string>Interactive<\/string>/m);
});
