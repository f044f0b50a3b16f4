// Runs what a release needs, except for the steps whose last pass is still valid. As in CI, a skipped test fails it.
import { build, runNode } from './build.mjs';
import { currentCommit } from './git.mjs';
import { forgetPass, hasValidPass, lastPass, recordPass } from './release-check/record.mjs';
import { STEPS } from './release-check/steps.mjs';
import { openFailures, printOpenFailures } from './soak/failures.mjs';
import { EVERYTHING } from './test-runner/suites.mjs';

/** @import { Step } from './release-check/steps.mjs' */

const USAGE = `Usage: npm run release:check [-- STEP... | --status]
  npm run release:check              the steps whose files have changed since they last passed
  npm run release:check -- STEP...   these steps, even if they have passed
  npm run release:check -- --status  show which steps have passed
Steps: ${STEPS.map(({ name }) => name).join(', ')}`;

const words = process.argv.slice(2);
const commit = currentCommit();
const remaining = () => STEPS.filter((step) => !hasValidPass(step, commit));

/** @param {Step} step */
function statusOf(step) {
  const pass = lastPass(step);
  if (pass === undefined) return 'not passed';
  return `passed on ${pass.commit.slice(0, 8)}${hasValidPass(step, commit) ? '' : ', but its files have changed'}`;
}

/** @param {Step} step */
async function run(step) {
  console.log(`==== ${step.name}`);
  const startedAt = performance.now();
  const hasPassed = await runNode(step.command, step.env);
  console.log(
    `${hasPassed ? 'ok' : 'FAILED'} ${step.name}, ${Math.ceil((performance.now() - startedAt) / 60_000)} min`,
  );
  if (!hasPassed) {
    // An older pass still says something about its own files, and .ci/run compares with the last full one.
    if (hasValidPass(step, commit)) forgetPass(step);
    process.exitCode = 1;
  } else if (commit !== undefined && commit === currentCommit()) recordPass(step, commit);
  else console.log("The pass isn't recorded, because the files differ from the commit.");
}

if (words.join() !== '--status') {
  if (words.some((word) => !STEPS.some(({ name }) => name === word))) {
    console.error(USAGE);
    process.exit(2);
  }
  if (commit === undefined) console.log('Commit your changes first if you want the results to be recorded.');
  if (!(await build(EVERYTHING))) process.exit(1);
  for (const step of words.length > 0 ? STEPS.filter(({ name }) => words.includes(name)) : remaining()) await run(step);
  if (openFailures().length > 0) process.exitCode = 1;
}
for (const step of STEPS) console.log(`${step.name.padEnd(12)} ${statusOf(step)}`);
console.log(`${STEPS.length - remaining().length} of ${STEPS.length} steps have passed on these files.`);
printOpenFailures();
