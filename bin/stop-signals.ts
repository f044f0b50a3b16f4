// Ctrl-C and its relatives, for commands that clean up before they exit.
import type { Millis } from '../lib/time.ts';

/** One Ctrl-C can arrive twice: from the terminal, and forwarded by npm. Only a later signal is a second request. */
const DUPLICATE_WITHIN_MS: Millis = 1_000;
const INTERRUPTED = 130;

/** Calls `stop` at the first signal. Asking again ends the process at once. */
export function onStopSignal(stop: () => void): void {
  let firstAt: Millis | undefined;
  const handle = (): void => {
    if (firstAt === undefined) {
      firstAt = performance.now();
      stop();
    } else if (performance.now() - firstAt > DUPLICATE_WITHIN_MS) process.exit(INTERRUPTED);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, handle);
}
