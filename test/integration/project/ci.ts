// Which tests .ci/run, `npm run test:all` and `npm run test:changed` choose and rerun.
import t, { type Test } from 'tap';
import { stubProject } from '../../fixtures/stub-project.ts';

const OPTIONS = { skip: process.platform !== 'linux' && 'needs Linux' };
const PASSES = `console.log('ok 1 - x')`;
const FAILS = `console.log('not ok 1 - x')`;
const FAILS_ONCE = `
  const fs = require('node:fs');
  console.log(fs.existsSync(__filename + '.ran') ? 'ok 1 - x' : 'not ok 1 - the first time');
  fs.writeFileSync(__filename + '.ran', '');`;
const LISTED = 'integration/recovery/put-back';
const pathOf = (name: string): string => `test/${name}.ts`;

/** @param tests the compiled tests, by their path below test/ */
function project(t: Test, tests: Readonly<Record<string, string>>) {
  const stubs = stubProject(t);
  for (const [name, text] of Object.entries({ 'unit/one': PASSES, ...tests })) {
    stubs.write(pathOf(name), '');
    stubs.write(`build/test/${name}.js`, text);
  }
  stubs.write('.ci/as-contributor', '#!/bin/sh');
  return stubs;
}

const passedIn = (stdout: string) => [...stdout.matchAll(/^ok +[\d.]+ s {2}test\/(.*)\.ts$/gm)].map(([, name]) => name);

t.test('CI runs its list of slow tests, whatever has changed', OPTIONS, async (t) => {
  const { write, commit, run } = project(t, { [LISTED]: PASSES, 'integration/edited': FAILS });
  commit();
  write(pathOf('integration/edited'), '// changed');
  const { status, stdout } = run('ci.mjs');
  t.strictSame([status, passedIn(stdout)], [0, [LISTED]]);
  t.match(stdout, 'Left to npm run test:all: integration (1)\n');
  write(`build/test/${LISTED}.js`, `console.log('ok 1 - x # SKIP no mpv')`);
  t.equal(run('ci.mjs').status, 1, 'a skip fails it');
});

t.test('a file that passes its rerun is named as flaky, and its first output is kept', OPTIONS, async (t) => {
  const { read, run } = project(t, { [LISTED]: FAILS_ONCE });
  const { status, stdout } = run('ci.mjs');
  t.equal(status, 0);
  t.match(stdout, /\nflaky test\/integration\/recovery\/put-back\.ts.*\n.*\n1 passed, 0 failed, 0 skipped\n$/);
  t.match(read(`build/results/${LISTED}.first-run.tap`), 'the first time');
});

t.test('npm test reruns nothing', OPTIONS, async (t) => {
  t.equal(project(t, { 'integration/a': FAILS_ONCE }).run('test.mjs', 'integration').status, 1);
});

t.test('test:all runs only the unit tests in their long form, and leaves the tree clean', OPTIONS, async (t) => {
  const printsForm = `console.log('ok 1 -', process.env.SPOTIFY_PEER_LONG ? 'long' : 'short')`;
  const { read, write, commit, git, run } = project(t, { 'unit/one': printsForm, 'audio/one': printsForm });
  commit();
  t.equal(run('test-all.mjs').status, 0);
  t.match(read('build/results/unit/one.tap'), 'ok 1 - long');
  t.match(read('build/results/audio/one.tap'), 'ok 1 - short');
  t.equal(git('status', '--porcelain'), '');
  write('build/test/audio/one.js', FAILS);
  t.equal(run('test-all.mjs').status, 1);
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
  const chosen = (...args: string[]) => run('test-changed.mjs', ...args).stdout.match(/(?<=test\/)\S+(?=\.ts)/g);
  t.match(run('test-changed.mjs'), { status: 0, stdout: 'No tests match' });

  write('peer/copies/deep/plan.ts', '');
  commit();
  t.strictSame(chosen(), ofCopies);
  t.equal(run('test-changed.mjs').status, 1, 'it fails with its tests');

  git('mv', 'storage/moved.ts', 'moved.ts');
  for (const name of ['audio/a', 'browser/parts/part']) write(pathOf(name), '// changed');
  t.strictSame(chosen('HEAD'), ['integration/storage/a', 'browser/a', 'audio/a']);
  t.match(run('test-changed.mjs', 'typo'), { status: 2, stderr: "Couldn't compare with typo" });
});
