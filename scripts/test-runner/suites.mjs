// The folder of a test decides how it runs. docs/internals/TESTING.md says what belongs in each.
import { existsSync, readdirSync } from 'node:fs';

/**
 * @typedef {object} Suite
 * @property {keyof typeof import('./concurrency.mjs').PROCESSES} name
 * @property {string} folder
 * @property {boolean} [hasSubfolders] otherwise its subfolders hold parts that the tests import
 * @property {readonly import('../build.mjs').Output[]} needs
 * @property {number} round suites of the same round run side by side
 * @property {'all' | 'some'} [sharing] which files share processes, to load modules less often; see shares.mjs
 * @property {boolean} [downloads] whether it fetches packages from the internet
 */

/**
 * @typedef {object} Selection
 * @property {Suite} suite
 * @property {string[]} files
 * @property {boolean} [isLong] whether the files run in their long form; see test/fixtures/effort.ts
 */

/** @type {Suite['needs']} */
export const EVERYTHING = ['modules', 'program', 'web'];

/** @type {readonly Suite[]} */
export const SUITES = [
  {
    name: 'unit',
    folder: 'test/unit',
    hasSubfolders: true,
    needs: ['modules'],
    round: 1,
    sharing: 'all',
  },
  { name: 'smoke', folder: 'test/smoke', needs: EVERYTHING, round: 1 },
  {
    name: 'integration',
    folder: 'test/integration',
    hasSubfolders: true,
    needs: EVERYTHING,
    round: 2,
    sharing: 'some',
  },
  { name: 'browser', folder: 'test/browser', needs: EVERYTHING, round: 3 },
  { name: 'lab', folder: 'test/lab/scenarios', hasSubfolders: true, needs: EVERYTHING, round: 4 },
  { name: 'audio', folder: 'test/audio', needs: EVERYTHING, round: 5 },
  { name: 'package', folder: 'test/package', needs: EVERYTHING, downloads: true, round: 4 },
  {
    name: 'release',
    folder: 'test/package/release',
    needs: EVERYTHING,
    round: 6,
    downloads: true,
  },
];

/** The suites that `npm test` runs. */
export const QUICK_SUITES = ['unit', 'smoke'];
/** The suites that `npm run test:all` adds. `release` runs only when it is named. */
export const SLOW_SUITES = ['integration', 'browser', 'lab', 'audio', 'package'];

/**
 * Searches the sources, because build/ keeps the output of files that were moved or deleted.
 * @param {Suite} suite
 * @returns {string[]} with forward slashes on every system
 */
function filesOf({ folder, hasSubfolders = false }) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: hasSubfolders, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .sort();
}

/**
 * @param {readonly string[]} words each is the name of a suite, or else a part of a test file's path
 * @returns {{ selected: Selection[], unmatched: string[] }}
 */
export function select(words) {
  const unmatched = new Set(words);
  /** @type {(word: string, suite: Suite, file: string) => boolean} */
  const matches = (word, suite, file) =>
    SUITES.some(({ name }) => name === word) ? word === suite.name : file.includes(word.replace(/^\.\//, ''));
  const selected = SUITES.map((suite) => ({
    suite,
    files: filesOf(suite).filter((file) => {
      const matching = words.filter((word) => matches(word, suite, file));
      for (const word of matching) unmatched.delete(word);
      return matching.length > 0;
    }),
  }));
  return { selected: selected.filter(({ files }) => files.length > 0), unmatched: [...unmatched] };
}

/** @returns {string[]} every file of the slow suites */
export const slowFiles = () => select(SLOW_SUITES).selected.flatMap(({ files }) => files);

/**
 * @param {readonly Selection[]} selections
 * @returns {Selection[][]} those that run side by side, in the order of their rounds
 */
export function roundsOf(selections) {
  const rounds = [...new Set(selections.map(({ suite }) => suite.round))].sort();
  return rounds.map((round) => selections.filter(({ suite }) => suite.round === round));
}

/** @param {readonly Selection[]} selections */
export const countsOf = (selections) =>
  selections.map(({ suite, files }) => `${suite.name} (${files.length})`).join(', ');
