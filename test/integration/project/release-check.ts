// The release check resumes, and never credits a commit with a result from other files.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const SCRIPT = join(import.meta.dirname, '../../../../scripts/release-check.mjs');
const BUILD_TOOLS = ['node_modules/typescript-7/bin/tsc', 'node_modules/vite/bin/vite.js', 'scripts/bundle.mjs'];
const HOUSEHOLD = 'build/test/household/main.js';
const MACHINES = 'build/test/package/release/machines/main.js';
const importOf = (name: string): string => `import { ${name} } from '../fixtures/effort.ts';`;

/** A repository whose checks only print their arguments. */
function project(t: Test) {
  const cwd = temporaryFolder(t);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  };
  const settings = ['user.name=Test', 'user.email=test@example.invalid', 'commit.gpgSign=false'];
  const git = (...args: string[]) =>
    execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...args], { cwd, stdio: 'ignore' });
  const commit = (): void => {
    git('add', '.');
    git('commit', '--allow-empty', '-m', 'Change');
  };
  const check = (...args: string[]) => {
    const { status, stdout } = spawnSync(process.execPath, [SCRIPT, ...args], { cwd, encoding: 'utf8' });
    return { status, stdout, ran: [...stdout.matchAll(/^==== (.*)$/gm)].map(([, name]) => name) };
  };
  write('.gitignore', 'build');
  for (const tool of BUILD_TOOLS) write(tool, '');
  for (const script of ['scripts/test.mjs', 'scripts/mutants.mjs', 'scripts/bench.mjs', HOUSEHOLD, MACHINES])
    write(script, `console.log('given', ...process.argv.slice(2))`);
  git('init');
  commit();
  return { write, commit, check };
}

t.test('a second run repeats only what failed, and a new commit starts again', async (t) => {
  const { write, commit, check } = project(t);
  write(HOUSEHOLD, `process.exitCode = process.argv[2] === '81' ? 1 : 0`);
  const first = check();
  t.equal(first.status, 1);
  write(HOUSEHOLD, '');
  const second = check();
  t.strictSame([second.status, second.ran], [0, ['household-2']]);
  t.match(second.stdout, '10 of 10 steps have passed on this commit');
  commit();
  t.match(check('--status').stdout, /^speed +passed on [\da-f]{8} in 1 min\n0 of 10 steps/m);
  t.strictSame(check().ran, first.ran);
});

t.test('a pass is not recorded for changed files, and a later failure withdraws it', async (t) => {
  const { write, check } = project(t);
  t.match(check('household-1', 'speed').stdout, '2 of 10');
  write(HOUSEHOLD, 'process.exitCode = 1');
  t.match(check('household-1').stdout, '1 of 10');
  write(HOUSEHOLD, `require('node:fs').writeFileSync('edited-meanwhile', '')`);
  t.match(check('household-1').stdout, /^household-1 +not passed/m);
  t.match(check('mutants').stdout, /^mutants +not passed/m);
  t.equal(check('typo').status, 2);
});

t.test('the long steps run only the tests that have a long form', async (t) => {
  const { write, check } = project(t);
  write('test/fixtures/effort.ts', '');
  write('test/fixtures/part.ts', importOf('isLong'));
  write('test/unit/direct.ts', importOf('effort, seed'));
  write('test/unit/indirect.ts', `import '../fixtures/part.ts';`);
  write('test/unit/short.ts', importOf('seed, timeLimit'));
  const { ran, stdout } = check('long');
  t.strictSame(ran, ['long-unit']);
  t.match(stdout, /^given test\/unit\/direct\.ts test\/unit\/indirect\.ts$/m);
});
