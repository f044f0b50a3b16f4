// The slow part of .ci/run and `npm run test:all`: what they choose, rerun and record.
import t, { type Test } from 'tap';
import { stubProject } from '../../fixtures/stub-project.ts';

const OPTIONS = { skip: process.platform !== 'linux' && 'needs Linux' };
const PASSES = `console.log('ok 1 - x')`;
const FAILS = `console.log('not ok 1 - x')`;
const FAILS_ONCE = `
  const fs = require('node:fs');
  console.log(fs.existsSync(__filename + '.ran') ? 'ok 1 - x' : 'not ok 1 - the first time');
  fs.writeFileSync(__filename + '.ran', '');`;
const pathOf = (name: string): string => `test/${name}.ts`;

/** @param tests the compiled tests, by their path below test/ */
function project(t: Test, tests: Readonly<Record<string, string>>, durations: Readonly<Record<string, number>> = {}) {
  const stubs = stubProject(t);
  for (const [name, text] of Object.entries({ 'unit/one': PASSES, ...tests })) {
    stubs.write(pathOf(name), '');
    stubs.write(`build/test/${name}.js`, text);
  }
  const entries = Object.entries(durations).map(([name, seconds]) => [pathOf(name), seconds]);
  stubs.write('.ci/durations.json', JSON.stringify(Object.fromEntries(entries)));
  stubs.write('.ci/tools', '#!/bin/sh\necho installing "$1"');
  stubs.write('.ci/as-contributor', '#!/bin/sh');
  stubs.write('scripts/mutants.mjs', '');
  // At idle priority, the stub would wait for all other tests.
  stubs.write('stubs/chrt', '#!/bin/sh\nshift 2\nexec "$@"');
  stubs.write('build/newest-node/bin/node', `#!/bin/sh\nexec '${process.execPath}' "$@"`);
  return stubs;
}

const passedIn = (stdout: string) => [...stdout.matchAll(/^ok +[\d.]+ s {2}test\/(.*)\.ts$/gm)].map(([, name]) => name);

t.test(
  'CI runs the fixed set, then changed tests, then those with changed helpers, while they fit',
  OPTIONS,
  async (t) => {
    const durations = {
      'integration/quick': 1,
      'integration/unchanged': 300,
      'integration/importing': 300,
      'browser/edited': 300,
      'browser/too-long': 2_000,
    };
    const tests = Object.fromEntries(Object.keys(durations).map((name) => [name, PASSES]));
    const { write, commit, run } = project(t, tests, durations);
    write(pathOf('integration/importing'), `import '../fixtures/helper.ts';`);
    write('.ci/full-pass', JSON.stringify({ commit: commit(), date: '2020-01-01' }));
    for (const name of ['fixtures/helper', 'browser/edited', 'browser/too-long']) write(pathOf(name), '// changed');

    const early = run('ci.mjs', '0');
    t.equal(early.status, 0);
    t.strictSame(passedIn(early.stdout), ['unit/one', 'integration/quick', 'browser/edited', 'integration/importing']);
    t.match(early.stdout, 'installing all');
    t.match(early.stdout, /last full pass was \d{4} days ago.*\n.*integration \(1\), browser \(1\)\n/);
    t.match(early.stdout, "Changed tests that didn't fit: test/browser/too-long.ts\n");
    t.match(early.stdout, /\n4 passed, 0 failed, 0 skipped\n$/);

    const late = run('ci.mjs', '1800');
    t.strictSame([late.status, passedIn(late.stdout)], [0, ['unit/one', 'integration/quick']]);
    t.notMatch(late.stdout, 'installing');
  },
);

t.test('without the commit of the full pass, CI passes and runs the new tests', OPTIONS, async (t) => {
  const { write, run } = project(
    t,
    { 'integration/new': PASSES, 'integration/old': PASSES },
    { 'integration/old': 300 },
  );
  write('.ci/full-pass', JSON.stringify({ commit: 'a'.repeat(40), date: '2020-01-01' }));
  const { status, stdout } = run('ci.mjs', '0');
  t.strictSame([status, passedIn(stdout)], [0, ['unit/one', 'integration/new']]);
});

t.test('a file that passes its rerun is named as flaky, and its first output is kept', OPTIONS, async (t) => {
  const { read, run } = project(t, { 'integration/a': FAILS_ONCE });
  const { status, stdout } = run('ci.mjs', '0');
  t.equal(status, 0);
  t.match(stdout, /\nflaky test\/integration\/a\.ts.*\n.*\n2 passed, 0 failed, 0 skipped\n$/);
  t.match(read('build/results/integration/a.first-run.tap'), 'the first time');
});

t.test('npm test reruns nothing', OPTIONS, async (t) => {
  t.equal(project(t, { 'integration/a': FAILS_ONCE }).run('test.mjs', 'integration').status, 1);
});

t.test('a full run records the durations of what passed, and its commit only if all did', OPTIONS, async (t) => {
  const tests = { 'integration/fails': FAILS, 'audio/passes': PASSES };
  const { read, write, commit, run } = project(t, tests, { 'integration/fails': 700, 'integration/deleted': 1 });
  const head = commit();
  const hasRecordedNothing = (): void => void t.throws(() => read('.ci/full-pass'));
  t.equal(run('test-all.mjs').status, 1);
  const durations = JSON.parse(read('.ci/durations.json'));
  t.strictSame(Object.keys(durations), ['test/audio/passes.ts', 'test/integration/fails.ts']);
  t.equal(durations['test/integration/fails.ts'], 700);
  hasRecordedNothing();

  write('build/test/integration/fails.js', `console.log('ok 1 - x # SKIP no mpv')`);
  t.equal(run('test-all.mjs').status, 0);
  hasRecordedNothing();

  write('build/test/integration/fails.js', PASSES);
  t.equal(run('test-all.mjs').status, 0);
  t.equal(JSON.parse(read('.ci/full-pass')).commit, head);
});

t.test(
  'a mutant that gets away fails a full run, and uncommitted changes keep it from being recorded',
  OPTIONS,
  async (t) => {
    const { read, write, commit, run } = project(t, { 'audio/passes': PASSES });
    commit();
    write('peer/peer.ts', '');
    t.equal(run('test-all.mjs').status, 0);
    t.throws(() => read('.ci/full-pass'));
    write('scripts/mutants.mjs', 'process.exitCode = 1');
    t.match(run('test-all.mjs'), { status: 1, stdout: /^failed the fault mutants$/m });
  },
);
