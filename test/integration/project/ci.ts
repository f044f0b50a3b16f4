// Which tests .ci/run and `npm run test:changed` choose and repeat.
import t, { type Test } from 'tap';
import { planCi, SHARD_COUNT } from '../../../scripts/ci/plan.ts';
import { stubProject } from '../../fixtures/stub-project.ts';

const OPTIONS = { skip: process.platform !== 'linux' && 'needs Linux' };
const PASSES = `console.log('ok 1 - x')`;
const FAILS = `console.log('not ok 1 - x')`;
const FAILS_ONCE = `
  const fs = require('node:fs');
  console.log(fs.existsSync(__filename + '.ran') ? 'ok 1 - x' : 'not ok 1 - the first time');
  fs.writeFileSync(__filename + '.ran', '');`;
const HANGS = `${PASSES}; setInterval(() => {}, 1_000)`;
const pathOf = (name: string): string => `test/${name}.ts`;

/** The names of real tests that take turns. On their own, each is in another shard, in this order. */
const SHARDED = planCi().shards.map(([longest = '']) => longest.replace(/^test\/|\.ts$/g, ''));
const [FIRST = '', SECOND = ''] = SHARDED;

/** @param tests by their path below test/ */
function project(t: Test, tests: Readonly<Record<string, string>>, env?: NodeJS.ProcessEnv) {
  const stubs = stubProject(t, env);
  const all = { ...Object.fromEntries(SHARDED.map((name) => [name, PASSES])), ...tests };
  for (const [name, text] of Object.entries(all)) stubs.write(pathOf(name), text);
  stubs.write('.ci/shard', '1\n');
  return stubs;
}

const passedIn = (stdout: string) =>
  [...stdout.matchAll(/^ok +[\d.]+ s {2}test\/(.*)\.ts$/gm)].map(([, name]) => name).sort();

t.test('CI runs every new slow test and the committed shard, and says what it leaves out', OPTIONS, async (t) => {
  const added = ['browser/new', 'integration/new', 'lab/scenarios/new'];
  const { write, run } = project(t, { ...Object.fromEntries(added.map((name) => [name, PASSES])), 'audio/a': FAILS });
  const { status, stdout } = run('ci.ts');
  t.strictSame([status, passedIn(stdout)], [0, [...added, FIRST].sort()]);
  t.match(stdout, /\nleft out test\/audio\/: it records sound/);

  write('.ci/shard', `${SHARD_COUNT + 2}\n`);
  t.strictSame(passedIn(run('ci.ts').stdout), [...added, SECOND].sort(), 'the number wraps around');
  write(pathOf('integration/new'), `console.log('ok 1 - x # SKIP no mpv')`);
  t.equal(run('ci.ts').status, 1, 'a skip fails it');
});

t.test('--shard and --all override the committed shard, and a wrong choice runs nothing', OPTIONS, async (t) => {
  const { write, run } = project(t, {});
  t.strictSame(passedIn(run('ci.ts', '--shard', '2').stdout), [SECOND]);
  t.strictSame(passedIn(run('ci.ts', '--all').stdout), SHARDED.toSorted());

  for (const args of [['--shard', '0'], ['--shard', `${SHARD_COUNT + 1}`], ['--shard=1', '--all'], ['suite']]) {
    t.match(run('ci.ts', ...args), { status: 2, stdout: /^$/ }, args.join(' '));
  }
  write('.ci/shard', 'next');
  t.match(run('ci.ts'), { status: 2, stderr: '.ci/shard must hold a whole number' });
});

t.test('at minute 70 the shard ends, and lists what it did not run', OPTIONS, async (t) => {
  const late = project(t, { 'integration/a': PASSES }, { CI_ELAPSED_SECONDS: String(70 * 60) });
  const { status, stdout } = late.run('ci.ts');
  t.strictSame([status, passedIn(stdout)], [0, ['integration/a']]);
  t.match(stdout, `\nnot run ${pathOf(FIRST)}: the shard ended at minute 70\n`);
  t.equal(passedIn(late.run('ci.ts', '--all').stdout).length, SHARD_COUNT + 1, '--all has no such limit');

  const tests = { 'integration/a': PASSES, [FIRST]: HANGS };
  const interrupted = project(t, tests, { CI_ELAPSED_SECONDS: String(70 * 60 - 3) }).run('ci.ts');
  t.match(interrupted, { status: 0, stdout: `\nnot run ${pathOf(FIRST)}:` }, 'also in the middle of a file');
});

t.test('files that pass alone are named as flaky, and their first output is kept', OPTIONS, async (t) => {
  const flaky = ['integration/a', 'integration/b', FIRST];
  const { read, write, run } = project(t, Object.fromEntries(flaky.map((name) => [name, FAILS_ONCE])));
  const { status, stdout } = run('ci.ts');
  t.equal(status, 0);
  for (const name of flaky) {
    t.match(stdout, `\nflaky ${pathOf(name)}: it failed, and then passed alone\n`);
    t.match(read(`build/results/${name}.first-run.tap`), 'the first time');
  }

  write(pathOf(FIRST), FAILS);
  t.match(run('ci.ts'), { status: 1, stdout: `\nfailed ${pathOf(FIRST)}\n` }, 'failing twice fails the run');
});

t.test('npm test repeats a file only in CI', OPTIONS, async (t) => {
  const tests = { 'unit/a': FAILS_ONCE };
  t.equal(project(t, tests).run('test.mjs', 'unit').status, 1);
  t.match(project(t, tests, { CI: 'true' }).run('test.mjs', 'unit'), { status: 0, stdout: 'flaky test/unit/a.ts' });
});

t.test('a run leaves a table of durations that has the new files, and none that is gone', OPTIONS, async (t) => {
  const { read, run } = project(t, { 'browser/new': PASSES });
  run('ci.ts');
  const table = JSON.parse(read('build/results/durations.json'));
  t.strictSame(Object.keys(table).sort(), ['browser/new', ...SHARDED].map(pathOf).sort());
});

t.test('test:changed runs edited tests, and those of the folders that the branch changed', OPTIONS, async (t) => {
  const { write, commit, git, run } = stubProject(t);
  const ofCopies = ['unit/copies/a', 'integration/copies/a'];
  for (const name of [...ofCopies, 'integration/http/a', 'integration/storage/a', 'audio/a']) write(pathOf(name), '');
  write(pathOf('browser/a'), `import './parts/part.ts';`);
  write('scripts/test.mjs', `console.log(...process.argv.slice(2)); process.exitCode = 1`);
  write('storage/moved.ts', '// moves');
  git('checkout', '-B', 'main');
  const base = commit();
  write('peer/http/only-on-main.ts', '');
  commit();
  git('checkout', '-b', 'branch', base);
  const chosen = (...args: string[]) => run('test-changed.ts', ...args).stdout.match(/(?<=test\/)\S+(?=\.ts)/g);
  t.match(run('test-changed.ts'), { status: 0, stdout: 'No tests match' });

  write('peer/copies/deep/plan.ts', '');
  commit();
  t.strictSame(chosen(), ofCopies);
  t.equal(run('test-changed.ts').status, 1, 'it fails with its tests');

  git('mv', 'storage/moved.ts', 'moved.ts');
  for (const name of ['audio/a', 'browser/parts/part']) write(pathOf(name), '// changed');
  t.strictSame(chosen('HEAD'), ['integration/storage/a', 'browser/a', 'audio/a']);
  t.match(run('test-changed.ts', 'typo'), { status: 2, stderr: "Couldn't compare with typo" });
});
