// The last stage of .ci/run: the slow tests that ci/slow-tests.mjs lists.
import { build } from './build.mjs';
import { rerunFailures } from './ci/reruns.mjs';
import { CI_TESTS } from './ci/slow-tests.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { countsOf, EVERYTHING, roundsOf, select, slowFiles } from './test-runner/suites.mjs';

const report = new Report({ forbidsSkips: true });
if (!(await build(EVERYTHING))) process.exit(1);

const { selected } = select(CI_TESTS);
for (const round of roundsOf(selected)) await runTogether(round, report);
await rerunFailures(report);

const leftOut = slowFiles().filter((file) => !CI_TESTS.includes(file));
console.log(`Left to npm run test:all: ${countsOf(select(leftOut).selected)}`);
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
