// Runs the files of a suite in child processes, and passes their TAP output to the report line by line.
//
// The files run under plain Node. Tap's own runner would load its coverage hooks into every process that a test starts,
// including the peers in the lab, which would then differ from the ones users run and take twice as long to start.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { PROCESSES } from './concurrency.ts';
import { secondsOf } from './durations.ts';
import { type Limits, limitsOf } from './limits.ts';
import type { Report } from './report.ts';
import { sharesOf } from './shares.ts';
import { countsOf, roundsOf, select, type Selection, type Suite } from './suites.ts';

const PRELOAD = new URL('../before-tests.ts', import.meta.url).href;
const SHARED_PROCESS = fileURLToPath(new URL('shared-process.ts', import.meta.url));
/** The tests that shared-process.ts adds around and after each file. */
const AROUND_FILE = /^ok \d+ - file( #|$)/;
const END_OF_FILE = /^ok \d+ - end of file/;
/** Node keeps the modules that it has stripped of types and compiled here, which saves each process a third of its loading time. */
const NODE_COMPILE_CACHE = resolve('build/compile-cache');
/** Time for a file that timed out to report what hung, before it is killed. */
const GRACE_SECONDS = 20;
/** Time to read the remaining output of a process that has exited. */
const DRAIN_MS = 2_000;

export const outputPathOf = (file: string): string => `build/results/${file.replace(/^test\/|\.ts$/g, '')}.tap`;

export const environmentOf = ({ name, downloads }: Suite, limits: Limits): NodeJS.ProcessEnv => ({
  NODE_COMPILE_CACHE,
  ...process.env,
  // Reading these certificates takes longer than the rest of Node's startup.
  ...(!downloads && { NODE_EXTRA_CA_CERTS: undefined }),
  // Keeps peers away from this computer's real router. The lab's hosts don't inherit it.
  SPOTIFY_PEER_NO_ROUTER_PROBES: '1',
  // Measuring would add operations and processes at some point of a long test, and change the level of its music.
  SPOTIFY_PEER_NO_LOUDNESS: '1',
  // Keeps them away from its system bus, too.
  SPOTIFY_PEER_ALLOW_SLEEP: '1',
  // Peers would otherwise notice that they share a disk, and call no song protected.
  SPOTIFY_PEER_SIMULATED_COMPUTER: '1',
  SPOTIFY_PEER_TEST_SUITE: name,
  TAP_TIMEOUT: String(limits.fileSeconds),
  PATIENCE_SECONDS: String(limits.waitSeconds),
});

/**
 * Runs files in one process, one after another.
 * @returns the files that were not run to their end, because one before them ended the process or `signal` aborted
 */
async function runProcess({ suite, files }: Selection, report: Report, signal?: AbortSignal): Promise<string[]> {
  const limits = limitsOf(suite.downloads || process.env['SPOTIFY_PEER_LONG'] !== undefined);
  const waiting = [...files];
  const isShared = files.length > 1;
  const script = isShared ? [SHARED_PROCESS] : [];
  // Several test processes already share the cores, so parallel garbage collection only adds overhead.
  const child = spawn(process.execPath, ['--single-threaded-gc', '--import', PRELOAD, ...script, ...files], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: environmentOf(suite, limits),
  });
  const kill = (): boolean => child.kill('SIGKILL');
  const deadline = setTimeout(kill, (limits.fileSeconds + GRACE_SECONDS) * 1_000);
  signal?.addEventListener('abort', kill);

  const begin = () => {
    const file = waiting.shift() as string;
    return { file, output: `# Files in this process: ${files.join(' ')}\n`, results: report.follow(file) };
  };
  let current = begin();
  let isUnfinished = isShared;
  const saveOutput = (): void => {
    const path = outputPathOf(current.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, current.output);
  };
  const finish = (problem?: string): void => {
    saveOutput();
    current.results.end(problem);
  };
  createInterface({ input: child.stdout }).on('line', (line) => {
    if (AROUND_FILE.test(line)) return;
    if (!END_OF_FILE.test(line)) {
      current.output += `${line}\n`;
      current.results.line(line);
    } else if (waiting.length > 0) {
      finish();
      current = begin();
      deadline.refresh();
    } else isUnfinished = false;
  });

  // A process that the test left running can hold the pipe open forever.
  let drain: NodeJS.Timeout | undefined;
  child.once('exit', () => {
    drain = setTimeout(() => {
      console.log(`${current.file} exited but left a process running`);
      child.stdout.destroy();
    }, DRAIN_MS);
  });
  const [code, killedBy] = await once(child, 'close');
  clearTimeout(deadline);
  clearTimeout(drain);
  signal?.removeEventListener('abort', kill);

  if (signal?.aborted) {
    saveOutput();
    current.results.abandon();
    return [current.file, ...waiting];
  }

  // A shared process also exits with 1 after a failure in an earlier file, which has been reported.
  const isExplained = isShared && !report.isSuccess;
  if (killedBy !== null) finish(`it was killed by ${killedBy}; its time limit is ${limits.fileSeconds} s`);
  else if (isUnfinished) finish(`it ended the process early, with code ${code}`);
  else finish(code === 0 || isExplained ? undefined : `it exited with code ${code}`);
  return waiting;
}

/**
 * Runs suites side by side. Each stays within its own number of processes, and together they stay within the largest.
 * @returns the files that `signal` kept from running to their end
 */
async function runTogether(selections: readonly Selection[], report: Report, signal?: AbortSignal): Promise<string[]> {
  console.log(`== ${countsOf(selections)}`);
  const limitOf = ({ suite }: Selection): number => PROCESSES[suite.name];
  // Suites with fewer processes go first, since they can't catch up at the end. So do long files.
  const waiting = selections
    .flatMap((selection) => sharesOf(selection).map((files): Selection => ({ suite: selection.suite, files })))
    .sort((a, b) => limitOf(a) - limitOf(b) || secondsOf(b.files) - secondsOf(a.files));
  const running = new Set<Selection>();
  const hasRoom = (share: Selection): boolean =>
    [...running].filter(({ suite }) => suite === share.suite).length < limitOf(share);

  const work = async (): Promise<void> => {
    for (let share = waiting.find(hasRoom); share && !signal?.aborted; share = waiting.find(hasRoom)) {
      waiting.splice(waiting.indexOf(share), 1);
      running.add(share);
      const files = await runProcess(share, report, signal);
      running.delete(share);
      if (files.length > 0) waiting.unshift({ suite: share.suite, files });
    }
  };
  await Promise.all(Array.from({ length: Math.max(...selections.map(limitOf)) }, work));
  return waiting.flatMap(({ files }) => files);
}

/** Runs test files, round by round. @returns those that `signal` kept from running to their end */
export async function runFiles(files: readonly string[], report: Report, signal?: AbortSignal): Promise<string[]> {
  const notRun: string[] = [];
  for (const round of roundsOf(select(files).selected)) notRun.push(...(await runTogether(round, report, signal)));
  return notRun;
}
