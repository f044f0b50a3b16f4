// Ctrl-C and its relatives, for commands that clean up before they exit.
import type { Millis } from '../lib/time.ts';
import { endProcess } from './end-process.ts';
import { INTERRUPTED } from './exit.ts';

/** One Ctrl-C can arrive twice: from the terminal, and forwarded by npm. Only a later signal is a second request. */
const DUPLICATE_WITHIN_MS: Millis = 1_000;
const GRACE_MS: Millis = 1_000;

/** Calls `stop` at the first signal. Asking again ends the process at once. */
export function onStopSignal(stop: () => void): void {
  let firstAt: Millis | undefined;
  const handle = (): void => {
    if (firstAt === undefined) {
      firstAt = performance.now();
      stop();
    } else if (performance.now() - firstAt > DUPLICATE_WITHIN_MS) void endProcess(INTERRUPTED, GRACE_MS);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, handle);
}
