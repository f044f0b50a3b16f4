// The soak's open failures. Each blocks the release check until the same command passes with the same seed.
import { readJson, writeJson } from '../json-file.mjs';

/** @import { Run } from './items.mjs' */

const PATH = '.ci/soak-failures.json';

/** @param {Run} run */
export const commandLineOf = ({ command, env = {} }) =>
  [...Object.entries(env).map(([name, value]) => `${name}=${value}`), 'node', ...command].join(' ');

/** @returns {Run[]} */
export const openFailures = () => readJson(PATH) ?? [];

/** @type {(run: Run, hasPassed: boolean) => void} */
export function recordResult(run, hasPassed) {
  const others = openFailures().filter((failure) => commandLineOf(failure) !== commandLineOf(run));
  writeJson(PATH, hasPassed ? others : [...others, run]);
}

export function printOpenFailures() {
  const failures = openFailures();
  if (failures.length === 0) return;
  console.log('These failures of the soak block a release. To repeat one:');
  for (const failure of failures) console.log(`  ${commandLineOf(failure)}`);
  console.log('To repeat them all, and close those that pass: npm run soak -- --failed');
}
