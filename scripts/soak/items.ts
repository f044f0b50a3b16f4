// The soak's items. The time limit is checked between items, so keep each one short.
import { canRunMachines, HOUSEHOLD, MACHINES } from '../release-check/steps.ts';
import { balance } from '../test-runner/durations.ts';
import { filesMatching } from '../test-runner/suites.ts';
import { variesInSoak } from './varying-tests.ts';

export interface Run {
  readonly command: readonly string[];
  readonly env?: Record<string, string>;
}

export interface Item {
  readonly name: string;
  readonly withSeed: (seed: number) => Run;
}

const STORY_ITEMS = 4;
const STORIES_PER_ITEM = 20;
/** The number of items for each suite's long forms. */
const LONG_ITEMS = { unit: 1, integration: 2, browser: 2, lab: 5, audio: 4 };
/** The groups of trials that the release check leaves out. */
const MACHINE_TRIALS = ['inhibitor', 'file-systems', 'saves', 'full-copy', 'share', 'service'];
const BACKUP_DISK_TRIALS = ['catch-up', 'conversion', 'many-songs'];

/** @param words as for `npm test` */
export const longForms = (name: string, words: readonly string[]): Item => ({
  name,
  withSeed: (seed) => ({
    command: ['scripts/test.mjs', ...words],
    env: { SEED: String(seed), SPOTIFY_PEER_LONG: '1' },
  }),
});

function longFormsOfSuite(suite: string, count: number): Item[] {
  const tests = filesMatching([suite]).filter(variesInSoak);
  return balance(tests, count).map((files, i) => longForms(`long-${suite}-${i + 1}`, files));
}

const unseeded = (name: string, command: readonly string[]): Item => ({ name, withSeed: () => ({ command }) });

export const ITEMS: readonly Item[] = [
  ...Array.from({ length: STORY_ITEMS }, (_, i) => ({
    name: `stories-${i + 1}`,
    withSeed: (seed: number) => ({ command: [HOUSEHOLD, String(seed), String(STORIES_PER_ITEM)] }),
  })),
  ...Object.entries(LONG_ITEMS).flatMap(([suite, count]) => longFormsOfSuite(suite, count)),
  ...(canRunMachines ? [unseeded('machines', [MACHINES, ...MACHINE_TRIALS])] : []),
  ...(canRunMachines ? BACKUP_DISK_TRIALS.map((group) => unseeded(`machines-${group}`, [MACHINES, group])) : []),
  // Mutants keep their seeds. With new ones, a mutant could get away by chance.
  unseeded('mutants-all', ['scripts/mutants.ts']),
  unseeded('mutants-household', [HOUSEHOLD, '1', '400', '--mutants']),
];
