// The test runner. It expects an up-to-date build and runs from the root of the repository.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { findTests, namingErrors } from './test-runner/find.mjs';
import { plan, select } from './test-runner/plan.mjs';
import { Report } from './test-runner/report.mjs';
import { runGroup, secondsSince } from './test-runner/run.mjs';

/** @import { Group, Suite } from './test-runner/plan.mjs' */

const USAGE = `Usage: node scripts/test.mjs [--unit | --slow | --soak] [WORD...]
  (no option)  linter, formatter, import rules, unit and browser tests, and the quick lab scenarios
  --unit       only the unit tests
  --slow       the lab scenarios and unit tests that the default leaves out, in their short form
  --soak       all lab scenarios and the slow and randomized unit tests, in their long form
  WORD...      only files whose base name contains one of the words, including slow ones`;

/** @type {Record<string, Suite>} */
const SUITES = { '': 'default', '--unit': 'unit', '--slow': 'slow', '--soak': 'soak' };
const STATIC_CHECKS = [
  ['scripts/layers.mjs'],
  ['node_modules/oxfmt/bin/oxfmt', '--check', '--ignore-path=.gitignore', '--ignore-path=.oxfmtignore'],
  ['node_modules/oxlint/bin/oxlint', '--quiet'],
];

const args = process.argv.slice(2);
const words = args.filter((arg) => !arg.startsWith('-'));
const suite = SUITES[args.filter((arg) => arg.startsWith('-')).join(' ')];
if (suite === undefined) {
  console.error(USAGE);
  process.exit(2);
}

if (suite === 'soak') process.env.SPOTIFY_PEER_LONG = '1';
// Reading these certificates takes longer than the rest of Node's startup, and no test connects to the internet.
delete process.env.NODE_EXTRA_CA_CERTS;

const startedAt = performance.now();
const report = new Report();

/** @param {string[]} command */
async function runCheck(command) {
  const [code] = await once(spawn(process.execPath, command, { stdio: 'inherit' }), 'exit');
  if (code === 0) report.pass();
  else report.fail(command.join(' '));
}

/** @param {readonly Group[]} groups */
async function runStage(groups) {
  /** @type {(group: Group, extraSlots?: Promise<void>[]) => Promise<void>} */
  const run = async (group, extraSlots) => {
    const tap = await runGroup(group, (subtest) => report.addTap(group.name, subtest), extraSlots);
    writeFileSync(`build/results/${suite === 'default' ? '' : `${suite}-`}${group.name}.tap`, tap);
    console.log(`${group.name}: finished after ${Math.round(secondsSince(startedAt))} s`);
  };
  const active = groups.filter(({ jobs }) => jobs.length > 0);
  const others = active.filter(({ takesOver }) => !takesOver).map((group) => run(group));
  await Promise.all([...others, ...active.filter(({ takesOver }) => takesOver).map((group) => run(group, others))]);
}

/** The lists belong to the tree being tested, so they are loaded from the working directory.
 *  @type {typeof import('./test-lists.mjs')} */
const { lists } = await import(pathToFileURL('scripts/test-lists.mjs').href);
const files = findTests();
const { selected, leftOut } = select(files, { suite, words, lists });
const errors = [
  ...namingErrors(files, lists),
  ...words
    .filter((word) => !selected.some(({ name }) => name.includes(word)))
    .map((word) => `no test file matches "${word}"`),
];
if (words.length === 0 && selected.length === 0) errors.push('no test files found');
for (const error of errors) report.fail(error);

if (errors.length === 0) {
  mkdirSync('build/results', { recursive: true });
  const checks = suite === 'default' && words.length === 0 ? STATIC_CHECKS.map(runCheck) : [];
  const isLongForm = Boolean(process.env.SPOTIFY_PEER_LONG);
  for (const stage of plan(selected, { suite, lists, shareProcesses: words.length === 0, isLongForm }))
    await runStage(stage);
  await Promise.all(checks);
  if (leftOut.length > 0) {
    const names = leftOut.map(({ kind, name }) => `${kind}/${name}`).join(', ');
    report.skip(`slow files, which \`npm test -- --slow\` runs: ${names}`, leftOut.length);
  }
}

report.print(secondsSince(startedAt));
process.exitCode = report.isSuccess ? 0 : 1;
