// How long each test file takes, as recorded in durations.json. It balances processes and CI's shards.
import { mkdirSync, writeFileSync } from 'node:fs';
import recorded from './durations.json' with { type: 'json' };
import { filesMatching, SLOW_SUITES } from './suites.ts';

const SECONDS: Readonly<Record<string, number>> = recorded;
/** For new files, and those of `npm test`. */
const UNRECORDED_SECONDS = 1;
const MEASURED_PATH = 'build/results/durations.json';

export const isRecorded = (file: string): boolean => file in SECONDS;

export const secondsOf = (files: readonly string[]): number =>
  files.reduce((sum, file) => sum + (SECONDS[file] ?? UNRECORDED_SECONDS), 0);

/** Splits files into at most `count` groups that take about equally long. Each starts with its longest file. */
export function balance(files: readonly string[], count: number): string[][] {
  const groups = Array.from({ length: Math.min(count, files.length) }, (): string[] => []);
  for (const file of files.toSorted((a, b) => secondsOf([b]) - secondsOf([a]))) {
    const shortest = groups.reduce((best, group) => (secondsOf(group) < secondsOf(best) ? group : best));
    shortest.push(file);
  }
  return groups;
}

/** Writes the table with these measurements, ready to be copied over durations.json. */
export function writeDurations(measured: ReadonlyMap<string, number>): void {
  const table = filesMatching(SLOW_SUITES).flatMap((file) => {
    const seconds = measured.get(file) ?? SECONDS[file];
    return seconds === undefined ? [] : [[file, Math.ceil(seconds)]];
  });
  mkdirSync('build/results', { recursive: true });
  writeFileSync(MEASURED_PATH, `${JSON.stringify(Object.fromEntries(table), null, 2)}\n`);
}
