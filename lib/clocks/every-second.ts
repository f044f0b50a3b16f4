// One timer for everything that has to be polled, such as network interfaces, for which Node has no events. Waking the
// process costs more than most of these checks, so they all run in the same wake-up.
import { type Clock, type Millis, systemClock, untilNextMultiple } from '../time.ts';

const SECOND_MS: Millis = 1_000;

export class SecondTicker {
  readonly #clock: Clock;
  readonly #checks = new Set<() => void>();
  #cancel: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls `check` on every full second of the clock. @returns a function that stops it */
  add(check: () => void): () => void {
    // The wrapper gives each call its own entry, even if the same function is added twice.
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
    const ms = earliestMs + untilNextMultiple(this.#clock.now() + earliestMs, SECOND_MS);
    const tick = (): void => {
      // A timer can expire slightly early, and must not be set for the same second again.
      this.#arm(SECOND_MS / 10);
      for (const check of this.#checks) check();
    };
    this.#cancel = this.#clock.after(Math.ceil(ms), tick, { ref: false });
  }
}

const ticker = new SecondTicker(systemClock);

/** Calls `check` once a second, without keeping the process alive. @returns a function that stops it */
export const everySecond = (check: () => void): (() => void) => ticker.add(check);
