// What the release check and the soak run, and how they report failures.
import t, { type Test } from 'tap';
import { stubProject } from '../../fixtures/stub-project.ts';

const HOUSEHOLD = 'test/household/main.ts';
const MACHINES = 'test/package/release/machines/main.ts';
const STUBS = ['scripts/test.mjs', 'scripts/mutants.ts', 'scripts/bench.mjs', HOUSEHOLD, MACHINES];
const ECHO = `console.log('given', ...process.argv.slice(2), 'with seed', process.env.SEED)`;
const FAIL = `${ECHO}; process.exitCode = 1`;
const importOf = (name: string): string => `import { ${name} } from '../fixtures/effort.ts';`;

/** A repository whose checks only print their arguments. */
function project(t: Test) {
  const { write, run } = stubProject(t);
  for (const stub of STUBS) write(stub, ECHO);
  const script =
    (name: string) =>
    (...args: string[]) => {
      const { status, stderr, stdout } = run(name, ...args);
      const given = stdout.match(/^given .*/gm) ?? [];
      return { status, stderr, stdout, given, ran: [...stdout.matchAll(/^==== ([^,\n]*)/gm)].map(([, name]) => name) };
    };
  return { write, check: script('release-check.ts'), soak: script('soak.mjs') };
}

t.test('the release check continues after a failed step, and prints every result', async (t) => {
  const { write, check } = project(t);
  write(HOUSEHOLD, FAIL);
  t.match(check('stories', 'speed'), { status: 1, stdout: /\nFAILED +\d+ min {2}stories\nok +\d+ min {2}speed\n$/ });
  write(HOUSEHOLD, ECHO);
  const { status, ran } = check('stories', 'speed');
  t.strictSame([status, ran], [0, ['stories', 'speed']]);
  t.equal(check('typo').status, 2);
});

t.test(
  'no step starts if a later one lacks a tool',
  { skip: process.platform === 'win32' && 'needs sh' },
  async (t) => {
    const { write, check } = project(t);
    write('stubs/micromamba', '#!/bin/sh');
    write('.ci/tools', '#!/bin/sh\n[ "$*" != "release --missing" ] || echo nsis cpio');
    const { status, ran, stderr } = check();
    t.strictSame([status, ran], [1, []]);
    t.match(stderr, '"emulated" needs: nsis, cpio\n');
    t.strictSame(check('audio').ran, ['audio']);
  },
);

t.test('a soak drops an item that fails, and ends with the command that repeats it', async (t) => {
  const { write, soak } = project(t);
  write(HOUSEHOLD, FAIL);
  const { status, ran, stdout } = soak('2', 'stories-1', 'mutants-all');
  t.strictSame([status, ran.sort()], [1, ['mutants-all', 'mutants-all', 'stories-1']]);
  t.match(stdout, /given (\d+) 20 .*the failures:\n {2}node test\/household\/main\.ts \1 20\n$/s);
});

t.test('a soak stops at its time limit, and may start with any kind of item', async (t) => {
  const { soak } = project(t);
  t.equal(soak('--minutes', '1e-9').ran.length, 1);
  const kinds = new Set();
  for (let tries = 0; tries < 100 && kinds.size < 2; tries++)
    kinds.add(soak('--minutes', '1e-9').ran[0]?.split('-')[0]);
  t.equal(kinds.size, 2);
});

t.test('a soak runs the named tests with a new seed each round, or else those that vary', async (t) => {
  const { write, soak } = project(t);
  write('test/fixtures/effort.ts', '');
  write('test/fixtures/part.ts', importOf('isLong'));
  write('test/unit/direct.ts', importOf('oneOf, seeded'));
  write('test/unit/indirect.ts', `import '../fixtures/part.ts';`);
  write('test/unit/short.ts', importOf('oneOf'));
  t.match(soak('1', 'long').given, [/^given test\/unit\/direct\.ts test\/unit\/indirect\.ts with seed \d+$/]);
  const { given } = soak('3', 'short');
  t.match(given[0], /^given short with seed \d+$/);
  t.equal(new Set(given).size, 3);
  t.equal(soak('3', 'typo').status, 2);
});
