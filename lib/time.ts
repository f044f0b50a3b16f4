// Time is an argument everywhere below the drivers; this names its unit and its source.

/** Milliseconds: a duration, or a reading of a clock that only ever grows within one process. */
export type Millis = number;

/** Time of day, milliseconds since 1970. For people only: no protocol decision may rest on it. */
export type WallClock = number;

/** Timers that are set with this expire together, so the process wakes up once for all of them. */
export const untilNextMultiple = (now: Millis, periodMs: Millis): Millis => periodMs - (now % periodMs);

export interface Clock {
  /** Monotonic. */
  now(): Millis;
  wall(): WallClock;
  /**
   * Calls `callback` once, after `ms`. With `ref: false` the timer doesn't keep the process alive.
   * @returns a function that cancels the timer
   */
  after(ms: Millis, callback: () => void, options?: { readonly ref?: boolean }): () => void;
}

/** Node fires longer timers at once. They fire after this long instead, so their callers must check the time. */
const TIMER_MS_MAX: Millis = 2 ** 31 - 1;

export const systemClock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  after: (ms, callback, { ref = true } = {}) => {
    const timer = setTimeout(callback, Math.min(Math.max(0, ms), TIMER_MS_MAX));
    if (!ref) timer.unref();
    return () => clearTimeout(timer);
  },
};

/** Resolves after `ms` on `clock`, or rejects with the signal's reason when it aborts. */
export function sleep(clock: Clock, ms: Millis, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const onAbort = (): void => {
      cancel();
      reject(signal?.reason);
    };
    const cancel = clock.after(ms, () => {
      signal?.removeEventListener('abort', onAbort);
      resolve();
    });
    signal?.addEventListener('abort', onAbort, { once: true });
  });
}

/** Waits at most `ms` for `work`, and resolves to undefined if it takes longer. The work is not cancelled. */
export function within<T>(clock: Clock, ms: Millis, work: Promise<T>): Promise<T | undefined> {
  let cancel: () => void;
  const late = new Promise<undefined>((resolve) => (cancel = clock.after(ms, () => resolve(undefined))));
  return Promise.race([work, late]).finally(() => cancel());
}

/** Work during which the computer slept seems to have taken hours, and must not hold up the next round for days. */
const REST_MS_MAX: Millis = 3_600_000;

/** The pause after repeated work that keeps it within about `share` of the time. */
export const restAfter = (tookMs: Millis, share: number): Millis => Math.min(REST_MS_MAX, tookMs / share);
