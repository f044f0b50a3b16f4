// Gives a failed slow file a second chance. With over 300 of them, even rare flakiness would fail most runs.
import { renameSync } from 'node:fs';
import { outputPathOf, runTogether } from '../test-runner/run.mjs';
import { select, slowFiles } from '../test-runner/suites.mjs';
import { PERMISSION_TESTS } from './slow-tests.mjs';

/** More failures than this are unlikely to be chance. */
const RERUNS_MAX = 2;
/** A simulation that fails only sometimes has found a race in the product. */
const SIMULATION = /^test\/integration\/(sim\/|project\/household(-losses)?\.ts$)/;

/**
 * @param {readonly string[]} failures the files and commands that failed in the whole run
 * @returns {string[]} the files to run again
 */
export function chooseReruns(failures) {
  const slow = slowFiles().filter((file) => failures.includes(file));
  if (slow.length > RERUNS_MAX) return [];
  return slow.filter((file) => !PERMISSION_TESTS.includes(file) && !SIMULATION.test(file));
}

/**
 * Call it once, after everything else has ended.
 * @param {import('../test-runner/report.mjs').Report} report
 */
export async function rerunFailures(report) {
  for (const file of chooseReruns(report.failures)) {
    const firstOutput = outputPathOf(file).replace(/\.tap$/, '.first-run.tap');
    renameSync(outputPathOf(file), firstOutput);
    console.log(`Running ${file} again, alone. The output of its first run is in ${firstOutput}.`);
    await runTogether(select([file]).selected, report);
  }
}
