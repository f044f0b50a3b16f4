// Prints the sweep's results, the worst first.
import { groupBy } from '../../lib/collections/group-by.ts';
import { quantile } from '../figures.ts';
import { shown } from '../scale/table.ts';
import type { LeftOut, SweepRequest } from './request.ts';
import type { Person } from './subject.ts';

export interface Timed {
  readonly bytes: number;
  /** The hash of a read's first answer. */
  readonly digest: string;
  readonly firstMs: number;
  repeatMs: number;
  /** After a like and a play. */
  changedMs: number;
  pauseMs: number;
}

export interface Column {
  readonly person: Person;
  readonly isOtherBuild: boolean;
  /** By the names of the requests, without those that were refused. */
  readonly results: Map<string, Timed>;
}

const SLOW_MS = 50;
const SMALL_BYTES = 100_000;
/** A smaller difference between two columns is noise. */
const GAP = { ratio: 1.3, ms: 2 };

const usualMs = ({ repeatMs, changedMs }: Timed): number => Math.max(repeatMs, changedMs);
const titleOf = ({ person, isOtherBuild }: Column): string => (isOtherBuild ? `${person}, other build` : person);

function cellOf(result: Timed | undefined): string {
  if (!result) return 'refused';
  const { bytes, firstMs, repeatMs, changedMs, pauseMs } = result;
  return [bytes / 1_000, firstMs, repeatMs, changedMs, pauseMs].map(shown).join(' / ');
}

function printSummary(column: Column): void {
  const timed = [...column.results.values()];
  const slow = timed.filter((result) => result.bytes < SMALL_BYTES && usualMs(result) > SLOW_MS);
  const pausing = timed.filter(({ pauseMs }) => pauseMs > SLOW_MS);
  const medianMs = quantile(
    timed.map(({ repeatMs }) => repeatMs),
    0.5,
  );
  console.log(`\n${titleOf(column)}: of ${timed.length} requests, the median repeat takes ${shown(medianMs)} ms.`);
  console.log(
    `${slow.length} with a small answer take over ${SLOW_MS} ms, and ${pausing.length} pause others for as long.`,
  );
}

function printGaps(column: Column, baseline: Column): void {
  const gaps = [...column.results].flatMap(([name, result]) => {
    const other = baseline.results.get(name);
    return other ? [{ name, ms: usualMs(result), baselineMs: usualMs(other) }] : [];
  });
  const worst = gaps
    .filter(({ ms, baselineMs }) => ms > GAP.ratio * baselineMs && ms > baselineMs + GAP.ms)
    .sort((a, b) => b.ms - b.baselineMs - (a.ms - a.baselineMs))
    .map(({ name, ms, baselineMs }) => `${name} (${shown(ms / baselineMs)}×)`);
  console.log(`Slower than for ${titleOf(baseline)} (${worst.length}): ${worst.join(', ')}`);
}

function printDifferences({ results }: Column, other: Column): void {
  const names = new Set([...results.keys(), ...other.results.keys()]);
  const different = [...names].filter((name) => results.get(name)?.digest !== other.results.get(name)?.digest);
  console.log(`Answered differently by the other build (${different.length}): ${different.join(', ')}`);
}

export function printReport(
  songs: number,
  columns: readonly Column[],
  requests: readonly (SweepRequest | LeftOut)[],
): void {
  const resultsOf = (name: string): Timed[] => columns.flatMap(({ results }) => results.get(name) ?? []);
  const worstOf = (name: string): number =>
    Math.max(...resultsOf(name).flatMap((result) => [usualMs(result), result.pauseMs]));
  const timed = requests.map(({ name }) => name).filter((name) => resultsOf(name).length > 0);

  console.log(`\n### ${songs.toLocaleString('en')} songs\n`);
  console.log('Each cell has kB / first ms / repeated / after a like and a play / longest pause.\n');
  console.log(`| request | ${columns.map(titleOf).join(' | ')} |`);
  console.log(`|---|${'---|'.repeat(columns.length)}`);
  for (const name of timed.toSorted((a, b) => worstOf(b) - worstOf(a)))
    console.log(`| ${name} | ${columns.map(({ results }) => cellOf(results.get(name))).join(' | ')} |`);

  const untimed = requests.filter(({ name }) => !timed.includes(name));
  for (const [reason, some] of groupBy(untimed, (each) => ('reason' in each ? each.reason : 'is refused')))
    console.log(`\nNot timed, because it ${reason} (${some.length}): ${some.map(({ name }) => name).join(', ')}`);

  const ours = columns.filter(({ isOtherBuild }) => !isOtherBuild);
  const owner = ours.find(({ person }) => person === 'owner');
  for (const column of ours) {
    printSummary(column);
    if (owner && owner !== column) printGaps(column, owner);

    const other = columns.find(({ person, isOtherBuild }) => isOtherBuild && person === column.person);
    if (!other) continue;
    printGaps(column, other);
    printDifferences(column, other);
  }
}
