// Decides which test files share a process. It depends only on committed files, so a run can be repeated.
import { readFileSync } from 'node:fs';
import { PROCESSES } from './concurrency.ts';
import { balance } from './durations.ts';
import type { Selection } from './suites.ts';

/** Enough to save most of the loading time, while the processes still finish close together. */
const FILES_PER_PROCESS = 8;
/** Signs that a file changes or inspects the state of the whole process. */
const PROCESS_WIDE =
  /\bprocess\.(?!execPath|platform|pid|kill)\w|\(process,|\.prototype\b|'node:(test|v8|module)'|\b(validatedRoutes|startLauncher|windows-rules)\b/;

/** @returns the files of each process */
export function sharesOf({ suite, files }: Selection): string[][] {
  const processes = PROCESSES[suite.name];
  if (suite.sharing === 'all') return balance(files, processes);

  const canShare = suite.sharing === 'some' && files.length > processes;
  const shared = canShare ? files.filter((file) => !PROCESS_WIDE.test(readFileSync(file, 'utf8'))) : [];
  const groups = balance(shared, Math.max(processes, Math.ceil(shared.length / FILES_PER_PROCESS)));
  const alone = files.filter((file) => !shared.includes(file)).map((file) => [file]);
  return [...groups, ...alone];
}
