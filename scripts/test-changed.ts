// `npm run test:changed` runs the tests nearest to a branch's changes, including uncommitted ones.
import { spawnSync } from 'node:child_process';
import { runNode } from './build.ts';
import { testCodeOf } from './test-runner/imports.ts';
import { filesMatching, SUITES } from './test-runner/suites.ts';

const USAGE = `Usage: npm run test:changed [-- COMMIT]
Runs the tests for what has changed since this branch left COMMIT, which is main by default.`;

const [commit = 'main', ...extra] = process.argv.slice(2);
if (extra.length > 0 || commit.startsWith('-')) {
  console.error(USAGE);
  process.exit(2);
}

function pathsFromGit(...args: string[]): string[] {
  const { status, stdout, stderr, error } = spawnSync('git', args, { encoding: 'utf8' });
  if (status === 0) return stdout.split('\0');
  console.error(`Couldn't compare with ${commit}: ${error?.message ?? stderr.split('\n')[0]}\n${USAGE}`);
  return process.exit(2);
}

/** Test folders are named after the folders in peer/ and peer/features/, and after the other top-level folders. */
function testFoldersOf(path: string): string[] {
  const [top, below = ''] = path.replace(/^peer\/features\//, 'peer/').split('/');
  if (top === 'web') return ['test/unit/web/', 'test/browser/'];
  let name = top;
  if (top === 'peer') name = below.endsWith('.ts') ? 'core' : below;
  if (name === 'restore-offers') name = 'recovery';
  if (top === 'scripts') name = 'project';
  return [`test/unit/${name}/`, `test/integration/${name}/`];
}

const changed = [
  ...pathsFromGit('diff', '--name-only', '--no-renames', '-z', '--merge-base', commit, '--'),
  ...pathsFromGit('ls-files', '-z', '--others', '--exclude-standard'),
];
const folders = changed.flatMap(testFoldersOf);
const isAffected = (test: string): boolean =>
  folders.some((folder) => test.startsWith(folder)) || testCodeOf(test).some((path) => changed.includes(path));
const suites = SUITES.map(({ name }) => name).filter((name) => name !== 'release');
const tests = filesMatching(suites).filter(isAffected);

if (tests.length === 0) console.log(`No tests match the changes since ${commit}.`);
else if (!(await runNode(['scripts/test.mjs', ...tests]))) process.exitCode = 1;
