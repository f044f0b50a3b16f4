// The test runner. It builds what the selected tests need, and runs from the root of the repository.
import { build, runNode, TSC } from './build.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { filesOf, select, SUITES } from './test-runner/suites.mjs';

const QUICK = ['unit', 'smoke'];
const ALL = SUITES.filter(({ isReleaseOnly }) => !isReleaseOnly).map(({ name }) => name);
const USAGE = `Usage: npm test [-- WORD...]
  npm test             the linter, type checks, unit tests and the smoke test
  npm test -- WORD...  only these suites, or the files whose path contains a word
  npm run test:all     the linter, type checks and every suite but release
Suites: ${SUITES.map(({ name }) => name).join(', ')}`;
const STATIC_CHECKS = [
  ['node_modules/oxlint/bin/oxlint', '--quiet'],
  ['node_modules/oxfmt/bin/oxfmt', '--check', '--ignore-path=.gitignore', '--ignore-path=.oxfmtignore'],
  [TSC, '-p', 'web'],
  [TSC, '-p', 'scripts'],
  ['scripts/layers.mjs'],
];

const args = process.argv.slice(2);
const words = args.filter((arg) => !arg.startsWith('-'));
const options = args.filter((arg) => arg.startsWith('-'));
if (options.some((option) => option !== '--all' && option !== '--no-build')) {
  console.error(USAGE);
  process.exit(2);
}
const isFiltered = words.length > 0;
const isQuick = !isFiltered && !options.includes('--all');

const startedAt = performance.now();
const report = new Report({ forbidsSkips: Boolean(process.env['CI']) });

async function runStaticChecks() {
  for (const command of STATIC_CHECKS) {
    if (await runNode(command)) report.pass();
    else report.fail(command.join(' '));
  }
}

async function main() {
  const { selected, unmatched } = select(isFiltered ? words : isQuick ? QUICK : ALL);
  for (const word of unmatched) report.fail(`no test file matches "${word}"`);
  if (unmatched.length > 0) return;

  const needs = options.includes('--no-build') ? [] : selected.flatMap(({ suite }) => suite.needs);
  if (!(await build(needs, { checkTypes: !isFiltered }))) return report.fail('the build');

  const checks = isFiltered ? undefined : runStaticChecks();
  for (const round of [...new Set(selected.map(({ suite }) => suite.round))].sort()) {
    const together = selected.filter(({ suite }) => suite.round === round);
    console.log(`== ${together.map(({ suite, files }) => `${suite.name} (${files.length})`).join(', ')}`);
    await runTogether(together, report);
  }
  await checks;
}

await main();
if (isQuick) {
  const rest = SUITES.filter(({ name }) => ALL.includes(name) && !QUICK.includes(name));
  const counts = rest.map((suite) => `${suite.name} (${filesOf(suite).length} files)`).join(', ');
  console.log(`Not run: ${counts}. To run them too: npm run test:all`);
}
report.print((performance.now() - startedAt) / 1_000);
process.exitCode = report.isSuccess ? 0 : 1;
