// Silence detection for elections. It tracks when this computer last heard anyone, and runs the timer that looks for
// silence and for sleep. Silence is normal at rest, so nothing is concluded from it until the house wakes.
//
// The house's pace is `resting` while heartbeats are sent rarely, and `active` otherwise.
import { PACE_TIMES, type Pace } from '../../lib/pace.ts';
import { type Millis, untilNextMultiple } from '../../lib/time.ts';

/** A coordinator that hears nobody for this long, although others were here, asks some of them. */
const LONE_MS: Millis = 3_000;
/** How long it waits for their answers before it stops counting as coordinator. */
const ASKED_MS: Millis = 500;
/** A coordinator is alone after this much silence, so a short outage or a joint start is resolved at full speed. */
export const ALONE_AFTER_MS: Millis = 10_000;
/** A tick that is later than this shows that the process or the computer has slept. */
export const JUMP_MS: Millis = 1_000;
/** The silence that resting explains, which allows for one lost heartbeat. */
const RESTING_SILENCE_MS: Millis = 2.5 * PACE_TIMES.resting.heartbeatMs;

/** Moves the time when something was heard forward, by as much of the silence since then as a rest explains. */
export const afterRest = (heardAt: Millis, now: Millis): Millis => Math.min(now, heardAt + RESTING_SILENCE_MS);

export class Hearing {
  #heardAt: Millis = Number.NEGATIVE_INFINITY;
  /** When this coordinator asked whether anybody hears it. Null if it hasn't asked since it last heard somebody. */
  #askedAt: Millis | null = null;
  #tickDueAt: Millis = Number.POSITIVE_INFINITY;
  #pace: Pace = 'active';
  #wokeAt: Millis = Number.NEGATIVE_INFINITY;

  heard(now: Millis): void {
    this.#heardAt = now;
    this.#askedAt = null;
  }

  /** Starts counting again, after a start or a sleep. */
  listen(now: Millis): void {
    this.#heardAt = now;
  }

  setPace(pace: Pace, { hasOthers }: { readonly hasOthers: boolean }, now: Millis): void {
    this.#pace = pace;
    if (pace === 'resting') return;
    this.#wokeAt = now;
    // A computer that is alone has no silence to excuse, and must not start pulsing.
    if (hasOthers) this.#heardAt = afterRest(this.#heardAt, now);
  }

  /** How long nobody has been heard. */
  silenceMs(now: Millis): Millis {
    return now - this.#heardAt;
  }

  /** How much of the time since `at` the house has been active. */
  activeMsSince(at: Millis, now: Millis): Millis {
    return this.#pace === 'resting' ? 0 : now - Math.max(at, this.#wokeAt);
  }

  /** Decides how a coordinator that had company responds to silence: wait, ask others, or call itself deaf. */
  check(now: Millis): 'wait' | 'ask' | 'deaf' {
    if (this.#pace === 'resting' || this.silenceMs(now) <= LONE_MS) return 'wait';
    if (this.#askedAt !== null) return now - this.#askedAt < ASKED_MS ? 'wait' : 'deaf';
    this.#askedAt = now;
    return 'ask';
  }

  /** At rest or alone, a tick only detects sleep, and shares the process's one wake-up a second.
   *  @returns the time until the next tick */
  nextTickMs({ isAlone }: { readonly isAlone: boolean }, now: Millis): Millis {
    const isSlow = isAlone || this.#pace === 'resting';
    const ms = isSlow ? untilNextMultiple(now, PACE_TIMES.resting.electionTickMs) : PACE_TIMES.active.electionTickMs;
    this.#tickDueAt = now + ms;
    return ms;
  }

  overslept(now: Millis): boolean {
    return now > this.#tickDueAt + JUMP_MS;
  }
}
