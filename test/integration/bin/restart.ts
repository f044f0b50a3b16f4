// `start` on the second day: the real program, stopped and started again on one data folder.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM, run } from '../../fixtures/command.ts';
import { FIRST, releasedMissing, releasedProgram, SECOND } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';
import { createTemporaryFolder } from '../../fixtures/temporary-folder.ts';

/** A home folder with one song in each of Music, usb and nas. */
function computer(t: Test) {
  const home = createTemporaryFolder('restart-');
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  for (const [i, folder] of ['Music', 'usb', 'nas'].entries()) {
    mkdirSync(join(home, folder));
    writeFileSync(join(home, folder, `${folder}.wav`), wav({ seconds: 1 + i }));
  }
  const fixed = [
    '--data',
    join(home, 'data'),
    '--network',
    networkOf(t),
    '--interface',
    LOOPBACK_NAME,
    '--port',
    '0',
    '--http',
    '127.0.0.1:0',
  ];

  /** Starts, waits for the scan, and stops again with `signals`. */
  async function start(args: readonly string[], { program = PROGRAM, signals = 1, env = {} } = {}) {
    const child = spawn(process.execPath, [program, 'start', ...args, ...fixed], {
      cwd: home,
      env: { ...process.env, HOME: home, USERPROFILE: home, XDG_CONFIG_HOME: '', ...env },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    t.teardown(() => void child.kill('SIGKILL'));
    const closed = once(child, 'close');
    let output = '';
    child.stdout.on('data', (text) => (output += text));
    await until(
      'the scan is over',
      () => output,
      (text) => /songs? shared/.test(text) && /http:\/\/127/.test(text),
    );
    const found = await fetch(`${/http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0]}/api/search`);
    const { songs } = (await found.json()) as { songs: { title: string }[] };
    child.kill('SIGINT');
    if (signals > 1) child.stdout.once('data', () => child.kill('SIGINT'));
    const [code] = await closed;
    return { output, code, titles: songs.map(({ title }) => title).sort() };
  }
  return { home, start };
}

t.test('a plain start shares the same songs under the same name, says so, and survives a typo', async (t) => {
  const { start } = computer(t);
  const first = await start(['~/usb', 'nas', '--name', 'kitchen', '--cache', '5MB']);
  t.same(first.titles, ['nas', 'usb']);
  t.notMatch(first.output, /reusing/);

  const second = await start([]);
  t.same(second.titles, ['nas', 'usb']);
  t.match(second.output, / on kitchen\n/);
  t.match(second.output, /reusing +folders, name kitchen, 5(\.0)? MB for copies .*\n.*--reset/);

  const typo = await start(['~/ubs']);
  t.same(typo.titles, ['nas', 'usb']);
  t.match(typo.output, /can't find a folder at .*ubs/);

  const replaced = await start(['nas']);
  t.same(replaced.titles, ['nas'], 'folders that are given replace the old ones');
  t.match(replaced.output, /stopped sharing .*usb; to share it again, run: .* folders add .*usb/);
  const reset = await start(['--reset', 'all'], { signals: 2 });
  t.same(reset.titles, ['Music']);
  t.notMatch(reset.output, /kitchen/);
  if (process.platform !== 'win32') t.equal(reset.code, 0, 'a Ctrl-C that npm passes on a second time counts once');
});

t.test('a remembered speaker without mpv is a warning, and the music is shared', async (t) => {
  const { home, start } = computer(t);
  mkdirSync(join(home, 'data'));
  writeFileSync(
    join(home, 'data', 'settings.json'),
    JSON.stringify({ start: { folders: ['~/usb'], speaker: true, cloudFiles: true } }),
  );
  const { output, titles } = await start([], { env: { PATH: home } });
  t.same(titles, ['usb']);
  t.match(output, /needs mpv/);
  t.match(output, /reusing +folders, speaker, cloud files /);
  t.match((await start(['--no-speaker', '--no-cloud-files'])).output, /reusing +folders \(/);
});

for (const release of [FIRST, SECOND] as const) {
  t.test(
    `the first plain start after an upgrade from ${release} keeps its songs`,
    { skip: releasedMissing() },
    async (t) => {
      const { start } = computer(t);
      await start(['usb', 'nas'], { program: releasedProgram(release) });
      const upgraded = await start([]);
      t.same(upgraded.titles, ['nas', 'usb']);
      t.match(upgraded.output, /before upgrading/);
    },
  );
}

t.test('an empty folder argument and an unknown setting are usage errors', async (t) => {
  const data = ['--data', t.testdir()];
  t.match(await run('start', '', ...data), { code: 2, stderr: /folder path is empty/ });
  t.match(await run('start', '--reset', 'name,colour', ...data), {
    code: 2,
    stderr: /can't reset 'colour'; choose from folders, name/,
  });
});
