// The steps of the release check. Split a step when it takes over 45 minutes on two cores.
import { deal } from '../test-runner/shares.mjs';
import { select } from '../test-runner/suites.mjs';
import { hasLongForm } from './long-forms.mjs';

/** @typedef {{ name: string, command: string[], env?: NodeJS.ProcessEnv }} Step */

const HOUSEHOLD = 'build/test/household/main.js';
const STORIES = 400;
const STORIES_PER_STEP = 80;
/** The number of steps for each suite's long forms. */
const LONG_STEPS = { unit: 1, integration: 1, browser: 1, lab: 3, audio: 2 };

/** @type {(suite: string, count: number) => Step[]} */
function longSteps(suite, count) {
  const tests = select([suite]).selected.flatMap(({ files }) => files.filter(hasLongForm));
  return deal(tests, Math.min(count, tests.length)).map((files, i) => ({
    name: count > 1 ? `long-${suite}-${i + 1}` : `long-${suite}`,
    command: ['scripts/test.mjs', ...files],
    env: { CI: 'true', SPOTIFY_PEER_LONG: '1' },
  }));
}

/** @type {readonly Step[]} */
export const STEPS = [
  { name: 'emulated', command: ['scripts/test.mjs', 'release'], env: { CI: 'true', TAP_TIMEOUT: '2400' } },
  { name: 'machines', command: ['build/test/package/release/machines/main.js'] },
  { name: 'mutants', command: ['scripts/mutants.mjs'] },
  ...Array.from({ length: STORIES / STORIES_PER_STEP }, (_, i) => ({
    name: `household-${i + 1}`,
    command: [HOUSEHOLD, String(1 + i * STORIES_PER_STEP), String(STORIES_PER_STEP)],
  })),
  { name: 'household-mutants', command: [HOUSEHOLD, '1', String(STORIES), '--mutants'] },
  ...Object.entries(LONG_STEPS).flatMap(([suite, count]) => longSteps(suite, count)),
  { name: 'speed', command: ['scripts/bench.mjs', 'worst-cases'] },
];
