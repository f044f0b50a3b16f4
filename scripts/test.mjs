// The test runner. It builds what the selected tests need, and runs from the root of the repository.
import { build, runNode, TSC } from './build.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { countsOf, QUICK_SUITES, roundsOf, select, SLOW_SUITES, SUITES } from './test-runner/suites.mjs';

/** @import { Selection } from './test-runner/suites.mjs' */

const USAGE = `Usage: npm test [-- WORD...]
  npm test             the linter, type checks, unit tests and the smoke test
  npm test -- WORD...  only these suites, or the files whose path contains a word
  npm run test:all     the same as npm test, then every other suite but release
Suites: ${SUITES.map(({ name }) => name).join(', ')}`;
const STATIC_CHECKS = [
  ['node_modules/oxlint/bin/oxlint', '--quiet'],
  ['node_modules/oxfmt/bin/oxfmt', '--check', '--ignore-path=.gitignore', '--ignore-path=.oxfmtignore'],
  [TSC, '-p', '.'],
  [TSC, '-p', 'web'],
  [TSC, '-p', 'scripts'],
  ['scripts/layers.mjs'],
];

const args = process.argv.slice(2);
const words = args.filter((arg) => !arg.startsWith('-'));
const options = args.filter((arg) => arg.startsWith('-'));
if (options.some((option) => option !== '--no-build')) {
  console.error(USAGE);
  process.exit(2);
}
const isFiltered = words.length > 0;
const report = new Report({ forbidsSkips: Boolean(process.env['CI']) });

/** @param {readonly import('./build.mjs').Output[]} outputs */
async function tryBuild(outputs) {
  if (options.includes('--no-build') || (await build(outputs))) return true;
  report.fail('the build');
  return false;
}

async function runStaticChecks() {
  for (const command of STATIC_CHECKS) report.check(command.join(' '), await runNode(command));
}

/** @param {readonly Selection[]} selections */
async function bundleAndRun(selections) {
  const bundles = selections.flatMap(({ suite }) => suite.needs).filter((output) => output !== 'modules');
  if (selections.length > 0 && (await tryBuild(bundles))) await runTogether(selections, report);
}

async function main() {
  const { selected, unmatched } = select(isFiltered ? words : QUICK_SUITES);
  for (const word of unmatched) report.fail(`no test file matches "${word}"`);
  if (unmatched.length > 0 || !(await tryBuild(['modules']))) return;

  // Unit tests need no bundle, so they don't wait for the smoke test's, or for the static checks.
  const quick = selected.filter(({ suite }) => QUICK_SUITES.includes(suite.name));
  await Promise.all([
    ...quick.map((selection) => bundleAndRun([selection])),
    isFiltered ? undefined : runStaticChecks(),
  ]);
  for (const round of roundsOf(selected.filter((selection) => !quick.includes(selection)))) await bundleAndRun(round);
}

await main();
if (!isFiltered) console.log(`Not run: ${countsOf(select(SLOW_SUITES).selected)}. To run them too: npm run test:all`);
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
