// `npm run test:all` runs `npm test`, the unit tests again in their long form, and every slow suite but release.
import { build, runNode, runProgram } from './build.mjs';
import { rerunFailures } from './ci/reruns.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { EVERYTHING, roundsOf, select, SLOW_SUITES } from './test-runner/suites.mjs';

const isLinux = process.platform === 'linux';

if (process.argv.length > 2) {
  console.error('npm run test:all takes no arguments. To choose tests, run: npm test -- WORD...');
  process.exit(2);
}

const runQuickTests = () =>
  isLinux ? runProgram('.ci/as-contributor', ['npm', 'test'], { CI: 'true' }) : runNode(['scripts/test.mjs']);

const report = new Report({ forbidsSkips: Boolean(process.env['CI']) });
if (!(await build(EVERYTHING))) process.exit(1);

report.check('npm test', await runQuickTests());
const longUnitTests = select(['unit']).selected.map((selection) => ({ ...selection, isLong: true }));
const selections = [...longUnitTests, ...select(SLOW_SUITES).selected];
for (const round of roundsOf(selections)) await runTogether(round, report);
await rerunFailures(report);

report.print();
process.exitCode = report.isSuccess ? 0 : 1;
