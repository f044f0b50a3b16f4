// The release check never credits files with a result from other files, and the soak's failures block it.
import t, { type Test } from 'tap';
import { stubProject } from '../../fixtures/stub-project.ts';

const HOUSEHOLD = 'build/test/household/main.js';
const MACHINES = 'build/test/package/release/machines/main.js';
const STUBS = [
  'scripts/test.mjs',
  'scripts/test-all.mjs',
  'scripts/mutants.mjs',
  'scripts/bench.mjs',
  HOUSEHOLD,
  MACHINES,
];
const ECHO = `console.log('given', ...process.argv.slice(2), 'with seed', process.env.SEED)`;
const FAIL = `${ECHO}; process.exitCode = 1`;
const importOf = (name: string): string => `import { ${name} } from '../fixtures/effort.ts';`;
const lockFile = (version: string, dependency: string): string =>
  JSON.stringify({ version, packages: { '': { version }, 'node_modules/level': { version: dependency } } });

/** A repository with a full pass, whose checks only print their arguments. */
function project(t: Test) {
  const { write, commit, run } = stubProject(t);
  for (const stub of STUBS) write(stub, ECHO);
  write('package-lock.json', lockFile('1', '1'));
  write('.ci/full-pass', JSON.stringify({ commit: commit() }));
  const script =
    (name: string) =>
    (...args: string[]) => {
      const { status, stdout } = run(name, ...args);
      const given = stdout.match(/^given .*/gm) ?? [];
      return { status, stdout, given, ran: [...stdout.matchAll(/^==== ([^,\n]*)/gm)].map(([, name]) => name) };
    };
  return { write, commit, check: script('release-check.mjs'), soak: script('soak.mjs') };
}

t.test('a full pass counts, and a second run repeats only what failed', async (t) => {
  const { write, check } = project(t);
  write(HOUSEHOLD, FAIL);
  const first = check();
  t.strictSame([first.status, first.ran], [1, ['stories', 'machines', 'phone-walk', 'speed', 'emulated']]);
  write(HOUSEHOLD, '');
  const second = check();
  t.strictSame([second.status, second.ran], [0, ['stories']]);
  t.match(second.stdout, '6 of 6 steps have passed');
});

t.test('a commit voids only the passes of the steps that cover its files', async (t) => {
  const { write, commit, check } = project(t);
  check();
  const ranAfter = (path: string, text = 'changed') => {
    write(path, text);
    const head = commit();
    const { ran } = check();
    write('.ci/full-pass', JSON.stringify({ commit: head }));
    return ran;
  };
  t.strictSame(ranAfter('docs/guide/faq.md'), []);
  t.strictSame(ranAfter('bench/RESULTS.md'), []);
  t.strictSame(ranAfter('package-lock.json', lockFile('2', '1')), []);
  t.strictSame(ranAfter('test/household/story.ts'), ['full', 'stories']);
  t.strictSame(ranAfter('peer/peer.ts'), ['full', 'stories', 'machines', 'phone-walk', 'speed']);
  t.strictSame(ranAfter('scripts/package/deb.mjs'), ['full', 'machines', 'emulated']);
  t.equal(ranAfter('package-lock.json', lockFile('2', '2')).length, 6);
});

t.test('a pass is not recorded for changed files, and a later failure withdraws it', async (t) => {
  const { write, check } = project(t);
  t.match(check('stories', 'speed').stdout, '3 of 6');
  write(HOUSEHOLD, FAIL);
  t.match(check('stories').stdout, '2 of 6');
  write(HOUSEHOLD, `require('node:fs').writeFileSync('edited-meanwhile', '')`);
  t.match(check('stories').stdout, /^stories +not passed/m);
  t.match(check('machines').stdout, /^machines +not passed/m);
  t.equal(check('typo').status, 2);
});

t.test('a failure of the soak blocks the release check until the same seed passes', async (t) => {
  const { write, check, soak } = project(t);
  write(HOUSEHOLD, FAIL);
  const failed = soak('3', 'stories-1');
  t.strictSame([failed.status, failed.ran], [1, ['stories-1']]);
  t.match(failed.stdout, /To repeat one:\n {2}node build\/test\/household\/main\.js \d+ 20\n/);
  t.equal(soak('--failed').status, 1);
  write(HOUSEHOLD, ECHO);
  t.equal(soak('1', 'stories-1').status, 0);
  t.match(check(), { status: 1, stdout: /6 of 6 .*\n.*block a release/ });
  const repeated = soak('--failed');
  t.strictSame([repeated.status, repeated.given], [0, failed.given]);
  t.equal(check().status, 0);
});

t.test('a soak stops at its time limit, and the next one continues with other items', async (t) => {
  const { soak } = project(t);
  t.strictSame(soak('--minutes', '1e-9').ran, ['stories-1']);
  t.strictSame(soak('--minutes', '1e-9').ran, ['stories-2']);
});

t.test('a soak runs the named tests with a new seed each round, or else those that vary', async (t) => {
  const { write, soak } = project(t);
  write('test/fixtures/effort.ts', '');
  write('test/fixtures/part.ts', importOf('isLong'));
  write('test/unit/direct.ts', importOf('oneOf, seeded'));
  write('test/unit/indirect.ts', `import '../fixtures/part.ts';`);
  write('test/unit/short.ts', importOf('timeLimit'));
  t.match(soak('1', 'long').given, [/^given test\/unit\/direct\.ts test\/unit\/indirect\.ts with seed \d+$/]);
  const { given } = soak('3', 'short');
  t.match(given[0], /^given short with seed \d+$/);
  t.equal(new Set(given).size, 3);
  t.equal(soak('3', 'typo').status, 2);
});
