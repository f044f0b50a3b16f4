import { setTimeout as sleep } from 'node:timers/promises';

/** Only ends what hangs, because emulation on a busy computer is very slow. */
export const HANG_MS = 360_000;
/** Asking more often would take up the guest's only processor. */
const POLL_MS = 2_500;

/** Reads until the value is right, and returns it. */
export async function eventually<T>(
  claim: string,
  read: () => Promise<T>,
  holds: (value: T) => boolean,
  timeoutMs = HANG_MS,
): Promise<T> {
  for (const deadline = performance.now() + timeoutMs; ; await sleep(POLL_MS)) {
    const value = await within(timeoutMs, read());
    if (holds(value)) return value;
    if (performance.now() > deadline) throw new Error(`gave up waiting until ${claim}: ${JSON.stringify(value)}`);
  }
}

export function within<T>(timeoutMs: number, work: Promise<T>): Promise<T> {
  const error = new Error(`not finished after ${timeoutMs / 1_000} s`);
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, timeoutMs, error);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
