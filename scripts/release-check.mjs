// `npm run release:check [-- STEP...]` runs what is too slow for every change. As in CI, a skipped test fails it.
import { build, runNode } from './build.mjs';

const HOUSEHOLD = 'build/test/household/main.js';

/** @type {Record<string, () => Promise<boolean>>} */
const STEPS = {
  emulated: () => runNode(['scripts/test.mjs', 'release'], { CI: 'true', TAP_TIMEOUT: '2400' }),
  mutants: () => runNode(['scripts/mutants.mjs']),
  household: async () => (await runNode([HOUSEHOLD, '1', '400'])) && runNode([HOUSEHOLD, '1', '400', '--mutants']),
  long: () => runNode(['scripts/test.mjs', '--all'], { CI: 'true', SPOTIFY_PEER_LONG: '1' }),
  speed: () => runNode(['scripts/bench.mjs', 'worst-cases']),
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(STEPS);
if (names.some((name) => !Object.hasOwn(STEPS, name))) {
  console.error(`Usage: npm run release:check [-- STEP...]\nSteps: ${Object.keys(STEPS).join(', ')}`);
  process.exit(2);
}
if (!(await build(['modules', 'program', 'web']))) process.exit(1);

const failed = [];
for (const name of names) {
  console.log(`==== ${name}`);
  if (!(await STEPS[name]?.())) failed.push(name);
}
console.log(failed.length > 0 ? `Failed: ${failed.join(', ')}` : `Passed: ${names.join(', ')}`);
process.exitCode = failed.length > 0 ? 1 : 0;
