// The test runner. It builds what the selected tests need, and runs from the root of the repository.
import { build, EVERYTHING, runNode, TSC } from './build.ts';
import { testCodeOf } from './test-runner/imports.ts';
import { repeatFailures } from './test-runner/repeats.ts';
import { Report } from './test-runner/report.ts';
import { runFiles } from './test-runner/run.ts';
import { countsOf, filesMatching, QUICK_SUITES, select, SLOW_SUITES, SUITES } from './test-runner/suites.ts';

const USAGE = `Usage: npm test [-- WORD...]
  npm test             the linter, type checks, unit tests and the smoke test
  npm test -- WORD...  only these suites, or the files whose path contains a word
Suites: ${SUITES.map(({ name }) => name).join(', ')}`;
const STATIC_CHECKS = [
  ['node_modules/oxlint/bin/oxlint', '--quiet'],
  ['node_modules/oxfmt/bin/oxfmt', '--check', '--ignore-path=.gitignore', '--ignore-path=.oxfmtignore'],
  [TSC, '-p', '.'],
  [TSC, '-p', 'web'],
  [TSC, '-p', 'scripts'],
  ['scripts/layers.ts'],
];

const args = process.argv.slice(2);
const words = args.filter((arg) => !arg.startsWith('-'));
const options = args.filter((arg) => arg.startsWith('-'));
if (options.some((option) => option !== '--no-build')) {
  console.error(USAGE);
  process.exit(2);
}
const isFiltered = words.length > 0;
const isCi = Boolean(process.env['CI']);
const report = new Report({ forbidsSkips: isCi });

async function runStaticChecks() {
  for (const command of STATIC_CHECKS) report.check(command.join(' '), await runNode(command));
}

/** @param {string} file */
const runsReleaseInLab = (file) =>
  ['test/lab/world.ts', 'test/fixtures/released.ts'].every((part) => testCodeOf(file).includes(part));

/** @param {readonly string[]} files */
async function bundleAndRun(files) {
  if (files.length === 0) return;
  // Other tests build a release on first use, but the lab can't reach npm.
  if (files.some(runsReleaseInLab)) report.check('the earlier releases', await runNode(['scripts/build-releases.ts']));
  if (options.includes('--no-build') || (await build(EVERYTHING))) await runFiles(files, report);
  else report.fail('the build');
}

async function main() {
  const { selected, unmatched } = select(isFiltered ? words : QUICK_SUITES);
  for (const word of unmatched) report.fail(`no test file matches "${word}"`);
  if (unmatched.length > 0) return;

  const files = selected.flatMap(({ files }) => files);
  /** @param {readonly string[]} suites */
  const filesOf = (suites) => filesMatching(suites).filter((file) => files.includes(file));
  // Unit tests need no bundle, so they don't wait for the smoke test's, or for the static checks.
  await Promise.all([
    runFiles(filesOf(['unit']), report),
    bundleAndRun(filesOf(['smoke'])),
    isFiltered ? undefined : runStaticChecks(),
  ]);
  await bundleAndRun(filesOf(SLOW_SUITES));
  if (isCi) await repeatFailures(files, report);
}

await main();
if (!isFiltered) console.log(`Not run: ${countsOf(select(SLOW_SUITES).selected)}. To run one: npm test -- SUITE`);
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
