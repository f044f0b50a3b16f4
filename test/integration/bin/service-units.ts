// The unit formats, and the supervisor that macOS and Windows use.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import t, { type Test } from 'tap';
import { readFailure } from '../../../bin/service/failure.ts';
import { dataFromNote, dataMarker, type Job } from '../../../bin/service/job.ts';
import { commandInAgent, launchAgent } from '../../../bin/service/launchd.ts';
import { appendToLog, LOG_BYTES_MAX, logFile, makeLogFolder } from '../../../bin/service/log-file.ts';
import { nextDelayMs, supervise } from '../../../bin/service/supervisor.ts';
import { commandInUnit, systemUnit, templateUnit, userUnit } from '../../../bin/service/systemd-unit.ts';
import { commandInScript, logonScript, readJob } from '../../../bin/service/windows.ts';

const data = `/a b/100%h%/$HOME/"it's"/<&>--é\\`;
const job: Job = { command: [process.execPath, '/app/main.js'], data, args: ['--port=1'], path: '/50%/$bin' };

t.test('every format records its data folder', async (t) => {
  for (const render of [userUnit, systemUnit, launchAgent, logonScript]) t.equal(dataFromNote(render(job)), data);
});

t.test('every format gives back its command, whatever the paths contain', async (t) => {
  for (const command of [
    ['/usr/bin/node', '/app/main.js'],
    [`${data}/node`, '--flag', `${data}\n&amp;%%$$\\u0041/main.js`],
  ]) {
    t.strictSame(commandInUnit(userUnit({ ...job, command })).slice(0, command.length), command);
    t.strictSame(commandInAgent(launchAgent({ ...job, command })).slice(0, command.length), command);
    t.strictSame(commandInScript(logonScript({ ...job, command })).slice(0, command.length), command);
  }
  t.strictSame(commandInUnit(templateUnit()), []);
});

t.test('systemd units escape specifiers, variables, quotes and line breaks', async (t) => {
  t.match(userUnit(job), String.raw` "start" "--data=/a b/100%%h%%/$$HOME/\"it's\"/<&>--é\\" "--port=1"`);
  t.match(userUnit(job), 'Environment="PATH=/50%%/$bin"');
  t.notMatch(userUnit({ ...job, data: '/a\nUser=root' }), /^User=/m);
});

t.test('every systemd unit has the C library return freed memory', async (t) => {
  for (const unit of [userUnit(job), systemUnit(job), templateUnit()])
    t.match(unit, /^Environment=MALLOC_ARENA_MAX=1 MALLOC_MMAP_THRESHOLD_=\d+$/m);
});

t.test('wrong usage is final, unless the peer needs an address that may come late', async (t) => {
  const isFinal = (http: string): boolean =>
    userUnit({ ...job, args: [`--http=${http}`] }).includes('RestartPreventExitStatus=2');
  t.same(['7700', '127.0.0.1:7700', '192.168.1.5:7700'].map(isFinal), [true, true, false]);
});

const noAnalyzer = spawnSync('systemd-analyze', ['--version']).status === 0 ? false : 'needs systemd-analyze';

t.test('systemd accepts the units', { skip: noAnalyzer }, async (t) => {
  const units = {
    'user.service': userUnit({ ...job, command: [`/it's "here"/node`, '/app/main.js'] }),
    'system@anna.service': systemUnit(job),
    'template@anna.service': templateUnit().replace('/usr/bin/spotify-peer', '/bin/sh'),
  };
  const folder = t.testdir(units);
  const files = Object.keys(units).map((name) => join(folder, name));
  const { stderr } = spawnSync('systemd-analyze', ['verify', '--man=no', ...files], { encoding: 'utf8' });
  const complaints = stderr.split('\n').filter((line) => Object.keys(units).some((name) => line.includes(name)));
  t.same(
    complaints.filter((line) => !/RestartSteps|RestartMaxDelaySec/.test(line)),
    [],
  );
});

t.test('the LaunchAgent is escaped as XML', async (t) => {
  t.match(launchAgent(job), `<string>--data=/a b/100%h%/$HOME/"it's"/&lt;&amp;&gt;--é\\</string>`);
  t.notMatch(/<!--(.*)-->/.exec(launchAgent({ ...job, data: '/a---b----c' }))?.[1], '--');
});

t.test('the Windows script is ASCII, hides the window and keeps percent signs', async (t) => {
  const script = logonScript({ ...job, command: ['C:\\é\\node.exe'], data: 'D:\\a & %TEMP%\\' });
  t.match(script, /^[ -~\r\n]+$/);
  // JScript assigns to a call, which standard JavaScript can't.
  const standard = script.replace('("SPOTIFY_PEER_COMMAND") =', '.SPOTIFY_PEER_COMMAND =');
  const variables: Record<string, string> = { TEMP: 'expanded' };
  const calls: unknown[] = [];
  class ActiveXObject {
    Environment = (): object => variables;
    Run = (line: string, style: number): number =>
      calls.push(
        line.replaceAll(/%(\w+)%/g, (_, name: string) => variables[name] ?? ''),
        style,
      );
  }
  runInNewContext(standard, { ActiveXObject });
  t.same(calls, [String.raw`"C:\é\node.exe" "service" "run" "--data=D:\a & %TEMP%\\" "--" "--port=1"`, 0]);
});

t.test('the delay doubles up to a minute, and starts over after a healthy run', async (t) => {
  let lastDelayMs = 0;
  const seconds = Array.from({ length: 8 }, () => (lastDelayMs = nextDelayMs({ lastDelayMs, ranMs: 10 })) / 1_000);
  t.same(seconds, [1, 2, 4, 8, 16, 32, 60, 60]);
  t.equal(nextDelayMs({ lastDelayMs, ranMs: 3_600_000 }), 1_000);
});

/** A job whose program exits with each of `codes` in turn. */
function exiting(t: Test, codes: readonly number[]): Job {
  const folder = t.testdir({
    runs: '',
    'peer.cjs': `const fs = require('fs'), runs = __dirname + '/runs';
      process.exitCode = ${JSON.stringify(codes)}[fs.statSync(runs).size];
      fs.appendFileSync(runs, 'x');
      console.error('spotify-peer: reason ' + process.exitCode);`,
  });
  return { command: [process.execPath, join(folder, 'peer.cjs')], data: join(folder, 'data'), args: [], path: '' };
}

function connectDisk({ data }: Job): void {
  mkdirSync(data);
  writeFileSync(dataMarker(data), '');
}

t.test('the supervisor waits for the data folder, restarts a crash and accepts a stop', async (t) => {
  const job = exiting(t, [1, 0]);
  const supervised = supervise(job, new AbortController().signal);
  connectDisk(job);
  await supervised;
  t.match(readFileSync(logFile(job.data), 'utf8'), /reason 1[^]*restarting in 1 s[^]*stopped\n$/);
  t.equal(await readFailure(job.data), undefined);
});

t.test('the supervisor gives up on wrong usage and keeps the reason', async (t) => {
  const job = exiting(t, [2, 0]);
  connectDisk(job);
  await supervise(job, new AbortController().signal);
  t.equal(await readFailure(job.data), 'reason 2');
});

t.test('the log stays within two files and keeps the latest lines', async (t) => {
  const data = t.testdir();
  makeLogFolder(data);
  for (let i = 0; i < 35; i++) appendToLog(data, `${'x'.repeat(LOG_BYTES_MAX / 10)} ${i}\n`);
  for (const file of [logFile(data), `${logFile(data)}.1`]) t.ok(statSync(file).size <= LOG_BYTES_MAX);
  t.ok(readFileSync(logFile(data), 'utf8').endsWith(' 34\n'));
});

t.test("an upgrade on Windows reads back the service's options", async (t) => {
  const args = ['--http=7701', '--interface=Conexión de área "local"', '--join=%a% \\\\b\\'];
  const folder = t.testdir({ plain: logonScript({ ...job, args: [] }), odd: logonScript({ ...job, args }) });
  t.strictSame(await readJob({ file: `${folder}/odd`, data }), { data, path: '', args });
  t.strictSame((await readJob({ file: `${folder}/plain`, data })).args, []);
});
