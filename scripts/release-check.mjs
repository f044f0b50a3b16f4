// Runs what is too slow for every change, and resumes where it stopped. As in CI, a skipped test fails it.
import { build, runNode } from './build.mjs';
import { currentCommit, forgetPass, lastPass, recordPass } from './release-check/record.mjs';
import { STEPS } from './release-check/steps.mjs';

const USAGE = `Usage: npm run release:check [-- STEP... | --status]
  npm run release:check              the steps that haven't passed on this commit
  npm run release:check -- STEP...   these steps, even if they have passed; "long" means every long-… step
  npm run release:check -- --status  show on which commit each step passed
Steps: ${STEPS.map(({ name }) => name).join(', ')}`;

const words = process.argv.slice(2);
const commit = currentCommit();

/** @param {string} word */
const stepsNamed = (word) => STEPS.filter(({ name }) => name === word || name.startsWith(`${word}-`));
const remaining = () => STEPS.filter(({ name }) => commit === undefined || lastPass(name)?.commit !== commit);

function printStatus() {
  for (const { name } of STEPS) {
    const pass = lastPass(name);
    const result = pass ? `passed on ${pass.commit.slice(0, 8)} in ${pass.minutes} min` : 'not passed';
    console.log(`${name.padEnd(18)} ${result}`);
  }
  console.log(`${STEPS.length - remaining().length} of ${STEPS.length} steps have passed on this commit.`);
}

/** @param {import('./release-check/steps.mjs').Step} step */
async function run({ name, command, env }) {
  console.log(`==== ${name}`);
  const startedAt = performance.now();
  if (!(await runNode(command, env))) {
    console.log(`FAILED ${name}`);
    forgetPass(name);
    process.exitCode = 1;
  } else if (commit !== undefined && commit === currentCommit()) {
    recordPass(name, { commit, minutes: Math.ceil((performance.now() - startedAt) / 60_000) });
  } else console.log(`${name} passed, but isn't recorded, because the files differ from the commit.`);
}

if (words.join() !== '--status') {
  if (words.some((word) => stepsNamed(word).length === 0)) {
    console.error(USAGE);
    process.exit(2);
  }
  if (commit === undefined) console.log('Commit your changes first if you want the results to be recorded.');
  if (!(await build(['modules', 'program', 'web']))) process.exit(1);
  for (const step of new Set(words.length > 0 ? words.flatMap(stepsNamed) : remaining())) await run(step);
}
printStatus();
