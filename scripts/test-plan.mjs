// `npm run test:plan` prints the slow files that .ci/run would run, without running them.
import { changedTests } from './ci/changed-tests.mjs';
import { BUDGET_SECONDS, fixedSet, THRESHOLD_SECONDS } from './ci/fixed-set.mjs';
import { describeFullPass } from './ci/full-pass.mjs';
import { estimateSeconds, readDurations } from './test-runner/durations.mjs';
import { countsOf, select } from './test-runner/suites.mjs';

const durations = readDurations();
const fixed = fixedSet(durations);
const fixedFiles = fixed.flatMap(({ files }) => files);

for (const file of fixedFiles) console.log(`${String(durations[file] ?? '?').padStart(5)} s  ${file}`);
console.log(`\nThe fixed set, with the integration files under ${THRESHOLD_SECONDS} s:`);
for (const selection of fixed) console.log(`  ${countsOf([selection])}: ${estimateSeconds([selection], durations)} s`);
console.log(`  in total: ${estimateSeconds(fixed, durations)} s of a budget of ${BUDGET_SECONDS} s\n`);

console.log(describeFullPass());
const { edited, affected } = changedTests(durations);
const { selected } = select([...edited, ...affected].filter((file) => !fixedFiles.includes(file)));
if (selected.length > 0) {
  console.log(`Changed tests, if time remains: ${countsOf(selected)}: ${estimateSeconds(selected, durations)} s`);
}
