// The soak's items. The time limit is checked between items, so keep each one short.
import { canRunMachines, HOUSEHOLD, MACHINES } from '../release-check/steps.mjs';
import { deal } from '../test-runner/shares.mjs';
import { select } from '../test-runner/suites.mjs';
import { variesInSoak } from './varying-tests.mjs';

/** @typedef {{ command: string[], env?: Record<string, string> }} Run */
/** @typedef {{ name: string, withSeed: (seed: number) => Run }} Item */

const STORY_ITEMS = 4;
const STORIES_PER_ITEM = 20;
/** The number of items for each suite's long forms. */
const LONG_ITEMS = { unit: 1, integration: 2, browser: 2, lab: 5, audio: 4 };
/** The groups of trials that the release check leaves out. */
const MACHINE_TRIALS = ['inhibitor', 'file-systems', 'saves', 'full-copy', 'share', 'service'];
const BACKUP_DISK_TRIALS = ['catch-up', 'conversion', 'many-songs'];

/**
 * @param {string} name
 * @param {readonly string[]} words as for `npm test`
 * @returns {Item}
 */
export const longForms = (name, words) => ({
  name,
  withSeed: (seed) => ({
    command: ['scripts/test.mjs', ...words],
    env: { SEED: String(seed), SPOTIFY_PEER_LONG: '1' },
  }),
});

/** @type {(suite: string, count: number) => Item[]} */
function longFormsOfSuite(suite, count) {
  const tests = select([suite]).selected.flatMap(({ files }) => files.filter(variesInSoak));
  return deal(tests, Math.min(count, tests.length)).map((files, i) => longForms(`long-${suite}-${i + 1}`, files));
}

/** @type {(name: string, command: string[]) => Item} */
const unseeded = (name, command) => ({ name, withSeed: () => ({ command }) });

/** @type {readonly Item[]} */
export const ITEMS = [
  ...Array.from({ length: STORY_ITEMS }, (_, i) => ({
    name: `stories-${i + 1}`,
    /** @param {number} seed */
    withSeed: (seed) => ({ command: [HOUSEHOLD, String(seed), String(STORIES_PER_ITEM)] }),
  })),
  ...Object.entries(LONG_ITEMS).flatMap(([suite, count]) => longFormsOfSuite(suite, count)),
  ...(canRunMachines ? [unseeded('machines', [MACHINES, ...MACHINE_TRIALS])] : []),
  ...(canRunMachines ? BACKUP_DISK_TRIALS.map((group) => unseeded(`machines-${group}`, [MACHINES, group])) : []),
  // Mutants keep their seeds. With new ones, a mutant could get away by chance.
  unseeded('mutants-all', ['scripts/mutants.ts']),
  unseeded('mutants-household', [HOUSEHOLD, '1', '400', '--mutants']),
];
