// Decides which test files share a process. It depends only on committed files, so a run can be repeated.
import { readFileSync, statSync } from 'node:fs';
import { PROCESSES } from './concurrency.mjs';
import { testCodeOf } from './imports.mjs';

/** Enough to save most of the loading time, while the processes still finish close together. */
const FILES_PER_PROCESS = 8;
/** Signs that a file changes or inspects the state of the whole process. */
const PROCESS_WIDE =
  /\bprocess\.(?!execPath|platform|pid|kill)\w|\(process,|\.prototype\b|'node:(test|v8|module)'|\b(validatedRoutes|startLauncher|windows-rules)\b/;

/** @param {readonly string[]} files */
const bytesOf = (files) => files.flatMap(testCodeOf).reduce((sum, file) => sum + statSync(file).size, 0);

/**
 * @template T
 * @param {readonly T[]} items
 * @param {number} count
 * @returns {T[][]} the items, dealt out in turn to `count` lists
 */
export const deal = (items, count) =>
  Array.from({ length: count }, (_, share) => items.filter((_, i) => i % count === share));

/**
 * @param {import('./suites.mjs').Selection} selection
 * @returns {string[][]} the files of each process, in the order in which the processes start
 */
export function sharesOf({ suite, files }) {
  const processes = PROCESSES[suite.name];
  if (suite.sharing === 'all') return deal(files, processes);
  const canShare = suite.sharing === 'some' && files.length > processes;
  const shared = canShare ? files.filter((file) => !PROCESS_WIDE.test(readFileSync(file, 'utf8'))) : [];
  const groups = deal(shared, Math.max(processes, Math.ceil(shared.length / FILES_PER_PROCESS)));
  const alone = files.filter((file) => !shared.includes(file)).map((file) => [file]);
  // Those with the most test code start first, so that the run is unlikely to end with a long one on its own.
  return [...groups, ...alone].sort((a, b) => bytesOf(b) - bytesOf(a));
}
