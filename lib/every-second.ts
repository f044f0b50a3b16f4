// One timer for everything that has to be polled, such as network interfaces, for which Node has no events. Waking the
// process costs more than most of these checks, so they all run in the same wake-up.
import { type Millis, untilNextMultiple } from './time.ts';
import { type Alarms, systemAlarms } from './timers.ts';

const SECOND_MS: Millis = 1_000;

export class SecondTicker {
  readonly #alarms: Alarms;
  readonly #checks = new Set<() => void>();
  #cancel: (() => void) | undefined;

  constructor(alarms: Alarms) {
    this.#alarms = alarms;
  }

  /** Calls `check` on every full second of the clock. @returns a function that stops it */
  add(check: () => void): () => void {
    const entry = (): void => check();
    this.#checks.add(entry);
    if (!this.#cancel) this.#arm();
    return () => {
      this.#checks.delete(entry);
      if (this.#checks.size > 0) return;
      this.#cancel?.();
      this.#cancel = undefined;
    };
  }

  #arm(earliestMs: Millis = 0): void {
    const ms = earliestMs + untilNextMultiple(this.#alarms.now() + earliestMs, SECOND_MS);
    this.#cancel = this.#alarms.after(ms, () => {
      // A timer can expire slightly early, and must not be set for the same second again.
      this.#arm(SECOND_MS / 10);
      for (const check of this.#checks) check();
    });
  }
}

const ticker = new SecondTicker({
  now: systemAlarms.now,
  after: (ms, ring) => {
    const timer = setTimeout(ring, Math.ceil(ms)).unref();
    return () => clearTimeout(timer);
  },
});

/** Calls `check` once a second, without keeping the process alive. @returns a function that stops it */
export const everySecond = (check: () => void): (() => void) => ticker.add(check);
