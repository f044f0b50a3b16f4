// Tracks the ffmpeg runs, and holds and releases them as `schedule` decides.
import { PeerError } from '../../../lib/errors.ts';
import { FFMPEG_WAIT_MS_MAX } from '../../../lib/limits.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import { type Capacity, type Demand, type Run, schedule } from './schedule.ts';

/** Time alone changes the schedule, so it is checked this often while a run is held. */
const CHECK_MS: Millis = 250;

type State = { -readonly [Key in keyof Run]: Run[Key] } & { waiting?: PromiseHandlers };

interface PromiseHandlers {
  readonly resolve: () => void;
  readonly reject: (error: PeerError) => void;
}

export interface Turn {
  /**
   * Waits until the run may start, or make its next part.
   * @param madeMs the audio in the part that it has just made
   * @throws PeerError BUSY
   */
  readonly wait: (madeMs?: Millis) => Promise<void>;
  /** Frees the run's process and core. From then on, `wait` resolves at once. */
  readonly end: () => void;
}

export class Turns {
  readonly #capacity: Capacity;
  readonly #clock: Clock;
  readonly #runs = new Set<State>();
  #cancelCheck: (() => void) | undefined;

  constructor(capacity: Capacity, clock: Clock) {
    this.#capacity = capacity;
    this.#clock = clock;
  }

  /** @param demands may change while the run lasts */
  join(demands: Iterable<Demand>): Turn {
    const run: State = { demands, hasProcess: false, dryAt: undefined, isHeld: false, since: this.#clock.now() };
    this.#runs.add(run);
    return {
      wait: (madeMs) =>
        new Promise((resolve, reject) => {
          if (!this.#runs.has(run)) return resolve();
          const now = this.#clock.now();
          if (madeMs !== undefined) run.dryAt = Math.max(run.dryAt ?? now, now) + madeMs;
          Object.assign(run, { isHeld: true, since: now, waiting: { resolve, reject } });
          this.#update();
        }),
      end: () => {
        run.waiting?.resolve();
        if (this.#runs.delete(run)) this.#update();
      },
    };
  }

  #update(): void {
    const now = this.#clock.now();
    const { released, blocked } = schedule(this.#runs, this.#capacity, now);
    for (const run of released) {
      Object.assign(run, { hasProcess: true, isHeld: false, since: now });
      run.waiting?.resolve();
    }
    for (const run of blocked.filter(({ since }) => now - since >= FFMPEG_WAIT_MS_MAX)) {
      this.#runs.delete(run);
      run.waiting?.reject(new PeerError('BUSY', 'this computer is converting too many songs at once; try again later'));
    }
    if ([...this.#runs].some(({ isHeld }) => isHeld)) {
      this.#cancelCheck ??= this.#clock.after(CHECK_MS, () => {
        this.#cancelCheck = undefined;
        this.#update();
      });
    } else {
      this.#cancelCheck?.();
      this.#cancelCheck = undefined;
    }
  }
}
