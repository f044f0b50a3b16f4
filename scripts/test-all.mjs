// `npm run test:all` runs every suite but release, and the fault mutants. It records each slow file's duration, and the
// commit if everything passed.
import { build, runNode, runProgram } from './build.mjs';
import { recordFullPass } from './ci/full-pass.mjs';
import { fetchNewestNode, withNewestNode } from './ci/newest-node.mjs';
import { rerunFailures } from './ci/reruns.mjs';
import { currentCommit } from './git.mjs';
import { updateDurations } from './test-runner/durations.mjs';
import { Report } from './test-runner/report.mjs';
import { runTogether } from './test-runner/run.mjs';
import { EVERYTHING, roundsOf, select, SLOW_SUITES } from './test-runner/suites.mjs';

const MUTANTS = ['scripts/mutants.mjs', '--faults'];
const isLinux = process.platform === 'linux';

if (process.argv.length > 2) {
  console.error('npm run test:all takes no arguments. To choose tests, run: npm test -- WORD...');
  process.exit(2);
}

const runQuickTests = () =>
  isLinux ? runProgram('.ci/as-contributor', ['npm', 'test'], { CI: 'true' }) : runNode(['scripts/test.mjs']);
const runMutants = () =>
  isLinux ? runProgram('chrt', ['--idle', '0', process.execPath, ...MUTANTS]) : runNode(MUTANTS);

const commit = currentCommit();
const report = new Report({ forbidsSkips: Boolean(process.env['CI']) });
if (!(await build(EVERYTHING))) process.exit(1);
const newestNode = fetchNewestNode(report);

report.check('npm test', await runQuickTests());
const { selected } = select(newestNode ? ['unit', ...SLOW_SUITES] : SLOW_SUITES);
for (const round of roundsOf(withNewestNode(newestNode, selected))) {
  // The audio suite mostly waits, so the mutants run beside it, on the time that it leaves idle.
  const mutants = round.some(({ suite }) => suite.name === 'audio') ? runMutants() : undefined;
  await runTogether(round, report);
  if (mutants) report.check('the fault mutants', await mutants);
}
await rerunFailures(report, newestNode);

updateDurations(report.durations);
if (!report.isComplete) console.log("This isn't a full pass, because something failed or was skipped.");
else if (commit === undefined || commit !== currentCommit()) {
  console.log("The pass isn't recorded, because the files differ from the commit.");
} else {
  recordFullPass(commit);
  console.log('Recorded a full pass. Commit .ci/full-pass and .ci/durations.json.');
}
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
