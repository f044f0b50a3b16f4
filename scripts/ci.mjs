// The last stage of .ci/run: unit tests on the newest Node, the fixed set, and as many changed tests as time allows.
// Its argument is the number of seconds that the earlier stages took.
import { build, runProgram } from './build.mjs';
import { changedTests } from './ci/changed-tests.mjs';
import { fixedSet } from './ci/fixed-set.mjs';
import { describeFullPass } from './ci/full-pass.mjs';
import { fetchNewestNode, withNewestNode } from './ci/newest-node.mjs';
import { rerunFailures } from './ci/reruns.mjs';
import { readDurations, secondsOf } from './test-runner/durations.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { countsOf, EVERYTHING, roundsOf, select, slowFiles } from './test-runner/suites.mjs';

/** For the whole of .ci/run, leaving some of its 30 minutes for reruns and wrong estimates. Only changed tests give way
 *  to it, so a slow computer still runs all of the fixed set. */
const TIME_LIMIT_SECONDS = 26 * 60;
const NAMES_SHOWN = 20;

const elapsedSeconds = () => Number(process.argv[2] ?? 0) + process.uptime();
const durations = readDurations();
const report = new Report({ forbidsSkips: true });
/** @type {Promise<boolean> | undefined} installs the tools that only tests outside the fixed set need */
let otherTools;

/** @param {string} title */
const announce = (title) => console.log(`=== ${title}, after ${Math.round(elapsedSeconds())} s`);

/**
 * @param {readonly string[]} share files that would run one after another
 * @returns {string[]} those that are expected to finish in time
 */
function fitting(share) {
  /** @type {string[]} */
  const files = [];
  for (const file of share) {
    if (elapsedSeconds() + secondsOf([...files, file], durations) <= TIME_LIMIT_SECONDS) files.push(file);
  }
  return files;
}

/** @type {(files: readonly string[], newestNode: string | undefined) => Promise<void>} */
async function runWhileTimeRemains(files, newestNode) {
  const { selected } = select(files.filter((file) => !report.hasRun(file)));
  for (const round of roundsOf(withNewestNode(newestNode, selected))) {
    if (!round.some((selection) => fitting(selection.files).length > 0)) continue;
    if (round.some(({ suite }) => suite.name !== 'integration'))
      await (otherTools ??= runProgram('.ci/tools', ['all']));
    await runTogether(round, report, fitting);
  }
}

/** @type {(title: string, files: readonly string[]) => void} */
function printMissed(title, files) {
  const missed = files.filter((file) => !report.hasRun(file));
  if (missed.length === 0) return;
  const more = missed.length > NAMES_SHOWN ? ` and ${missed.length - NAMES_SHOWN} more` : '';
  console.log(`${title}: ${missed.slice(0, NAMES_SHOWN).join(', ')}${more}`);
}

if (!(await build(EVERYTHING))) process.exit(1);
const newestNode = fetchNewestNode(report);

announce('unit tests on the newest Node');
await runTogether(withNewestNode(newestNode, select(['unit']).selected), report);

announce('the fixed set');
for (const round of roundsOf(withNewestNode(newestNode, fixedSet(durations)))) await runTogether(round, report);

announce('changed tests');
const { edited, affected } = changedTests(durations);
await runWhileTimeRemains(edited, newestNode);
await runWhileTimeRemains(affected, newestNode);
await rerunFailures(report, newestNode);

announce('finished');
const leftOut = countsOf(select(slowFiles().filter((file) => !report.hasRun(file))).selected);
console.log(describeFullPass());
console.log(`Left to npm run test:all: the fault mutants${leftOut && `, ${leftOut}`}`);
printMissed("Changed tests that didn't fit", edited);
printMissed("Tests with changed helpers that didn't fit", affected);
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
