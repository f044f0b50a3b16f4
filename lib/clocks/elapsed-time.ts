// A count of the time that has passed on one computer, for waiting periods that outlast restarts. It may fall behind
// real time, but a wrong wall clock can hardly make it run ahead.
import type { Clock, Millis, WallClock } from '../time.ts';

export interface ElapsedState {
  readonly elapsedMs: Millis;
  /** The latest wall time ever seen, so that a clock that is reset and corrected again and again gains nothing. */
  readonly latestWallMs: WallClock;
}

/** Only the wall clock knows how long the program was stopped, so each stop counts for at most this long. */
const STOP_MS_MAX: Millis = 86_400_000;
/** A longer stop may as well be a wrong clock, and counts for nothing. */
const PLAUSIBLE_STOP_MS: Millis = 30 * 86_400_000;

export class ElapsedTime {
  readonly #clock: Pick<Clock, 'now' | 'wall'>;
  readonly #offsetMs: Millis;
  #latestWallMs: WallClock;

  /** @param saved the state of the previous run, if there was one */
  constructor(clock: Pick<Clock, 'now' | 'wall'>, saved?: ElapsedState) {
    const { elapsedMs, latestWallMs } = saved ?? { elapsedMs: 0, latestWallMs: clock.wall() };
    const stoppedMs = clock.wall() - latestWallMs;
    const creditMs = stoppedMs < 0 || stoppedMs >= PLAUSIBLE_STOP_MS ? 0 : Math.min(stoppedMs, STOP_MS_MAX);
    this.#clock = clock;
    this.#offsetMs = elapsedMs + creditMs - clock.now();
    this.#latestWallMs = latestWallMs;
  }

  now(): Millis {
    return Math.round(this.#offsetMs + this.#clock.now());
  }

  /** The state to save for the next run. */
  checkpoint(): ElapsedState {
    this.#latestWallMs = Math.max(this.#latestWallMs, Math.ceil(this.#clock.wall()));
    return { elapsedMs: this.now(), latestWallMs: this.#latestWallMs };
  }
}
