// The folder of a test decides how it runs. CONTRIBUTING.md says what belongs in each.
import { existsSync, readdirSync } from 'node:fs';

/**
 * @typedef {object} Suite
 * @property {string} name
 * @property {string} folder
 * @property {boolean} [hasSubfolders] otherwise its subfolders hold parts that the tests import
 * @property {readonly import('../build.mjs').Output[]} needs
 * @property {number} round suites of the same round run side by side
 * @property {number} processes how many run at the same time
 * @property {'all' | 'some'} [sharing] which files share processes, to load modules less often; see shares.mjs
 * @property {boolean} [downloads] whether it fetches packages from the internet
 * @property {boolean} [isReleaseOnly] whether it runs only when it is asked for by name
 */

/** @typedef {{ suite: Suite, files: string[] }} Selection */

/** @type {Suite['needs']} */
const EVERYTHING = ['modules', 'program', 'web'];

/** @type {readonly Suite[]} */
export const SUITES = [
  {
    name: 'unit',
    folder: 'test/unit',
    hasSubfolders: true,
    needs: ['modules'],
    round: 1,
    processes: 3,
    sharing: 'all',
  },
  { name: 'smoke', folder: 'test/smoke', needs: EVERYTHING, round: 1, processes: 1 },
  {
    name: 'integration',
    folder: 'test/integration',
    hasSubfolders: true,
    needs: EVERYTHING,
    round: 2,
    processes: 4,
    sharing: 'some',
  },
  { name: 'browser', folder: 'test/browser', needs: EVERYTHING, round: 3, processes: 2 },
  { name: 'lab', folder: 'test/lab/scenarios', hasSubfolders: true, needs: EVERYTHING, round: 4, processes: 4 },
  { name: 'audio', folder: 'test/audio', needs: EVERYTHING, round: 5, processes: 1 },
  { name: 'package', folder: 'test/package', needs: EVERYTHING, downloads: true, round: 4, processes: 1 },
  {
    name: 'release',
    folder: 'test/package/release',
    needs: EVERYTHING,
    round: 6,
    processes: 1,
    downloads: true,
    isReleaseOnly: true,
  },
];

/**
 * Searches the sources, because build/ keeps the output of files that were moved or deleted.
 * @param {Suite} suite
 * @returns {string[]} with forward slashes on every system
 */
export function filesOf({ folder, hasSubfolders = false }) {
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
