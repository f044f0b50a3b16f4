// Ends this process even while a file call hangs, as on a network share that doesn't respond. process.exit waits for
// every thread, so only a signal can end the process then.
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import type { Worker } from 'node:worker_threads';
import type { Millis } from '../lib/time.ts';
import { INTERRUPTED, STOPPED_ANYWAY } from './exit.ts';

const GRACE_MS: Millis = 3_000;
const POLL_MS: Millis = 20;

const workers = new Set<Worker>();
process.on('worker', (worker) => workers.add(worker.once('exit', () => workers.delete(worker))));

const hasFileCalls = (): boolean => process.getActiveResourcesInfo().some((name) => /^(FSReq|CloseReq)/.test(name));

function endBySignal(code: number): void {
  const isRequested = code === 0 || code === INTERRUPTED;
  try {
    if (isRequested) writeSync(2, STOPPED_ANYWAY);
  } catch {
    // The terminal has been closed.
  }
  // systemd counts SIGTERM as a normal stop, and SIGKILL as a failure.
  process.removeAllListeners('SIGTERM').kill(process.pid, isRequested ? 'SIGTERM' : 'SIGKILL');
}

/** process.exit can deadlock with two compilers that work in the background (nodejs/node #64274). Call
 *  this well before exiting, but after saving the code cache, which V8 rejects if the flags differ. */
export const stopBackgroundCompilers = (): void => setFlagsFromString('--no-maglev --no-concurrent-sparkplug');

/** Exits with `code`, or by a signal if some thread is still busy after `graceMs`. */
export async function endProcess(code: number, graceMs = GRACE_MS): Promise<never> {
  const isBusy = (): boolean => workers.size > 0 || hasFileCalls();
  stopBackgroundCompilers();
  for (const worker of workers) void worker.terminate();
  // A compiler's last job may need this thread for a garbage collection.
  await sleep(POLL_MS);
  for (let waitedMs = 0; waitedMs < graceMs && isBusy(); waitedMs += POLL_MS) await sleep(POLL_MS);
  if (isBusy()) endBySignal(code);
  process.exit(code);
}

/** Keeps a blocked file call from holding up a command that has failed. */
export function endIfBlocked(): NodeJS.Timeout {
  return setTimeout(() => hasFileCalls() && void endProcess(Number(process.exitCode)), GRACE_MS).unref();
}
