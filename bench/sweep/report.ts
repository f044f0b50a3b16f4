// Prints the sweep's results, the worst first.
import { groupBy } from '../../lib/collections/group-by.ts';
import { quantile } from '../figures.ts';
import { shown } from '../scale/table.ts';
import type { LeftOut } from './request.ts';

export interface Timed {
  readonly name: string;
  readonly bytes: number;
  readonly isRefused: boolean;
  readonly firstMs: number;
  readonly repeatMs: number;
  /** After a like and a play. */
  readonly changedMs: number;
  readonly pauseMs: number;
  /** What `JSON.stringify` needs for a long answer. */
  readonly stringifyMs: number | undefined;
}

const SLOW_MS = 50;
const SMALL_BYTES = 100_000;

const usualMs = ({ repeatMs, changedMs }: Timed): number => Math.max(repeatMs, changedMs);

/** An answer in XML is compared with the same one in JSON. */
function timesStringify(result: Timed, all: readonly Timed[]): string {
  const stringifyMs = all.find(({ name }) => name === result.name.replace(/ xml$/, ''))?.stringifyMs;
  return stringifyMs === undefined ? '' : shown(result.repeatMs / stringifyMs);
}

export function printReport(songs: number, results: readonly Timed[], leftOut: readonly LeftOut[]): void {
  const timed = results.filter(({ isRefused }) => !isRefused);
  const worstOf = (result: Timed): number => Math.max(usualMs(result), result.pauseMs);
  console.log(`\n### ${songs.toLocaleString('en')} songs\n`);
  console.log('| request | kB | first ms | repeat | after a like and a play | longest pause | × stringify |');
  console.log(`|---|${'---|'.repeat(6)}`);
  for (const result of timed.toSorted((a, b) => worstOf(b) - worstOf(a))) {
    const { name, bytes, firstMs, repeatMs, changedMs, pauseMs } = result;
    const figures = [bytes / 1_000, firstMs, repeatMs, changedMs, pauseMs].map(shown);
    console.log(`| ${[name, ...figures, timesStringify(result, results)].join(' | ')} |`);
  }

  const refused = results.filter(({ isRefused }) => isRefused).map(({ name }) => ({ name, reason: 'is refused' }));
  for (const [reason, some] of groupBy([...refused, ...leftOut], (each) => each.reason))
    console.log(`\nNot timed, because it ${reason} (${some.length}): ${some.map(({ name }) => name).join(', ')}`);

  const slow = timed.filter((result) => result.bytes < SMALL_BYTES && usualMs(result) > SLOW_MS);
  const pausing = timed.filter(({ pauseMs }) => pauseMs > SLOW_MS);
  const medianMs = quantile(
    timed.map(({ repeatMs }) => repeatMs),
    0.5,
  );
  console.log(`\nOf ${timed.length} requests, the median repeat takes ${shown(medianMs)} ms.`);
  console.log(
    `${slow.length} with a small answer take over ${SLOW_MS} ms, and ${pausing.length} pause others for as long.`,
  );
}
