// The folder of a test decides how it runs. docs/internals/TESTING.md says what belongs in each.
import { existsSync, readdirSync } from 'node:fs';
import type { PROCESSES } from './concurrency.ts';

export interface Suite {
  readonly name: keyof typeof PROCESSES;
  readonly folder: string;
  /** Otherwise its subfolders hold parts that the tests import. */
  readonly hasSubfolders?: boolean;
  /** Suites of the same round run side by side. */
  readonly round: number;
  /** The files that share processes, to load modules less often; see shares.ts. */
  readonly sharing?: 'all' | 'some';
  /** Whether it fetches packages from the internet. */
  readonly downloads?: boolean;
}

export interface Selection {
  readonly suite: Suite;
  readonly files: readonly string[];
}

export const SUITES: readonly Suite[] = [
  { name: 'unit', folder: 'test/unit', hasSubfolders: true, round: 1, sharing: 'all' },
  { name: 'smoke', folder: 'test/smoke', round: 1 },
  { name: 'integration', folder: 'test/integration', hasSubfolders: true, round: 2, sharing: 'some' },
  { name: 'browser', folder: 'test/browser', round: 2 },
  { name: 'lab', folder: 'test/lab/scenarios', hasSubfolders: true, round: 2 },
  { name: 'audio', folder: 'test/audio', round: 3 },
  { name: 'package', folder: 'test/package', round: 4, downloads: true },
  { name: 'release', folder: 'test/package/release', round: 5, downloads: true },
];

/** The suites that `npm test` runs. */
export const QUICK_SUITES: readonly string[] = ['unit', 'smoke'];
export const SLOW_SUITES: readonly string[] = SUITES.map(({ name }) => name).filter(
  (name) => !QUICK_SUITES.includes(name),
);

/** @returns paths with forward slashes on every system */
function filesOf({ folder, hasSubfolders = false }: Suite): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: hasSubfolders, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .sort();
}

const matches = (word: string, suite: Suite, file: string): boolean =>
  SUITES.some(({ name }) => name === word) ? word === suite.name : file.includes(word.replace(/^\.\//, ''));

/** @param words each is the name of a suite, or else a part of a test file's path */
export function select(words: readonly string[]): { selected: Selection[]; unmatched: string[] } {
  const unmatched = new Set(words);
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

/** @param words as for `select` */
export const filesMatching = (words: readonly string[]): string[] =>
  select(words).selected.flatMap(({ files }) => files);

/** @returns those that run side by side, in the order of their rounds */
export function roundsOf(selections: readonly Selection[]): Selection[][] {
  const inOrder = selections.toSorted((a, b) => a.suite.round - b.suite.round);
  return [...Map.groupBy(inOrder, ({ suite }) => suite.round).values()];
}

export const countsOf = (selections: readonly Selection[]): string =>
  selections.map(({ suite, files }) => `${suite.name} (${files.length})`).join(', ');
