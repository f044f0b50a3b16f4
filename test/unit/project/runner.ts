// The test runner must find every test, never hang, and never pass silently.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';

const RUNNER = join(import.meta.dirname, '../../../../scripts/test.mjs');
/** Generous: two cores may be busy with other tests. */
const SOON_MS = 60_000;
const PASSES = `console.log('ok 1 - x')`;

interface Project {
  /** Compiled test files, by their path below test/ without the extension. */
  readonly tests: Readonly<Record<string, string>>;
  readonly unit?: Readonly<Record<string, readonly string[]>>;
  readonly lab?: Readonly<Record<string, readonly string[]>>;
}

/** Creates a project with these tests and lists. @returns its folder */
async function project(t: Test, { tests, unit, lab }: Project): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'runner-'));
  t.teardown(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }));
  const write = async (path: string, text: string): Promise<void> => {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  };
  const lists = {
    unit: { longest: [], isolated: [], cpuBound: [], slow: [], randomized: [], ...unit },
    lab: { longest: [], quick: [], exclusive: [], ...lab },
  };
  await write('package.json', '{ "type": "module" }');
  await write('scripts/test-lists.mjs', `export const lists = ${JSON.stringify(lists)};`);
  for (const [name, text] of Object.entries(tests)) {
    await write(`test/${name}.ts`, '');
    await write(`build/test/${name}.js`, text);
  }
  return folder;
}

interface Run {
  readonly code: number | null;
  readonly text: string;
  /** Files that passed, in alphabetical order. */
  readonly passed: readonly string[];
}

async function run(folder: string, ...args: readonly string[]): Promise<Run> {
  const child = spawn(process.execPath, [RUNNER, ...args], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: SOON_MS,
    killSignal: 'SIGKILL',
  });
  let text = '';
  child.stdout.on('data', (part) => (text += part));
  const [code] = (await once(child, 'close')) as [number | null];
  const passed = [...text.matchAll(/^ok .* build\/test\/(.*)\.js$/gm)].map(([, name]) => name as string).sort();
  return { code, text, passed };
}

t.test('a file is finished when it exits, even if a process that it started holds its output open', async (t) => {
  const leaves = `
    import { spawn } from 'node:child_process';
    import { tmpdir } from 'node:os';
    spawn(process.execPath, ['-e', 'setTimeout(() => {}, 20_000)'], { cwd: tmpdir(), detached: true, stdio: ['ignore', 'inherit', 'ignore'] }).unref();
    ${PASSES}`;
  const { code, text } = await run(await project(t, { tests: { 'unit/a': leaves } }), 'a');
  t.equal(code, 0);
  t.match(text, /unit\/a\.js exited but left a process running/);
});

t.test('skipped and to-do tests are listed and do not count as passed', async (t) => {
  const tests = { 'unit/a': `console.log('ok 1 - x\\nok 2 - y # SKIP no mpv\\nnot ok 3 - z # TODO known')` };
  const { text } = await run(await project(t, { tests }), 'a');
  t.match(text, /skipped unit: y \(no mpv\)\nskipped unit: z \(to do: known\)/);
  t.match(text, /\n2 passed, 0 failed, 2 skipped\n$/, 'x and its file');
});

t.test('a file that crashes or prints no result fails the run', async (t) => {
  const tests = { 'unit/crashes': `${PASSES}; process.exitCode = 1`, 'unit/silent': '' };
  const { code, text } = await run(await project(t, { tests }), 'crashes', 'silent');
  t.equal(code, 1);
  t.match(text, /\n1 passed, 2 failed, 0 skipped\n$/);
});

t.test('--unit and --slow find files in subfolders, and lists refer to them by base name', async (t) => {
  const names = ['unit/web/fast', 'unit/sim/long', 'lab/scenarios/quick', 'lab/scenarios/sound/rooms'];
  const folder = await project(t, {
    tests: Object.fromEntries(names.map((name) => [name, PASSES])),
    unit: { slow: ['long'], isolated: ['fast'] },
    lab: { quick: ['quick'], exclusive: ['rooms'] },
  });
  await writeFile(join(folder, 'build/test/unit/deleted.js'), PASSES);
  const unit = await run(folder, '--unit');
  t.strictSame([unit.code, unit.passed], [0, ['unit/web/fast']]);
  t.match(unit.text, /skipped slow files.*: unit\/long\n/);
  const slow = await run(folder, '--slow');
  t.strictSame([slow.code, slow.passed], [0, ['lab/scenarios/sound/rooms', 'unit/sim/long']]);
});

t.test('the run fails if a name matches no file or two', async (t) => {
  const tests = { 'unit/one/a': PASSES, 'unit/two/a': PASSES, 'lab/scenarios/b': PASSES };
  const { code, text } = await run(await project(t, { tests, unit: { slow: ['b'] } }), 'a', 'typo');
  t.equal(code, 1);
  t.match(text, /FAILED .*"b" in unit\.slow matches no test file/);
  t.match(text, /FAILED .*one\/a\.js and .*two\/a\.js have the same base name/);
  t.match(text, /FAILED no test file matches "typo"/);
});

t.test('a suite without tests fails, and so does an unknown option', async (t) => {
  const folder = await project(t, { tests: { 'unit/a': PASSES } });
  t.match(await run(folder, '--slow'), { code: 1, text: /FAILED no test files found/ });
  t.equal((await run(folder, '--fast')).code, 2);
});
