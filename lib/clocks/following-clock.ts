// A clock that adjusts itself to the clocks of other computers. Peers and the web app use it for the house's shared
// time, which lets devices play in sync.
import type { Millis } from '../time.ts';

/** Bounds of how far another clock is ahead of this one. Both are negative if it is behind. */
export interface ClockOffset {
  readonly least: Millis;
  readonly most: Millis;
}

export const midpoint = ({ least, most }: ClockOffset): Millis => (least + most) / 2;

/** A clock that is off by this much jumps instead of adjusting smoothly. Clocks that once agreed drift apart by less
 *  than this within minutes. */
export const NEAR_MS: Millis = 20;

/** Pause between two comparisons after a jump. Each later one is longer, because the rate is known better. */
const PAUSE_MS: Millis = 1_000;
const PAUSE_GROWTH = 1.05;
const PAUSE_MS_MAX: Millis = 10_000;

/** The most times that one comparison asks the other clock for its time. */
const QUESTIONS = 24;
/** The lower bound may exceed the upper one by this much, because browsers round to whole milliseconds. More than that
 *  means that a clock jumped during the comparison. */
const ROUNDING_MS: Millis = 2;
/** The share of a measured difference that is corrected after one comparison. The rest may be measurement error. */
const SHARE = 0.3;
/** The change of the clock's rate for each millisecond of measured difference. It is a constant, because the first
 *  comparisons are so close together that dividing by the time between them would magnify their errors. */
const RATE_PART = 0.000_005;
/** The share of the rate correction that survives a comparison. Without this decay, the clocks of a whole house could
 *  run faster and faster. */
const RATE_KEPT = 0.99;
/** The speed at which a difference is corrected: 1 ms in each second, which nobody can hear. */
const SLEW = 0.001;

/** Measures how far another clock is ahead, by asking it for the time repeatedly. The quickest request and the quickest
 *  response seldom belong to the same round trip, so each bound is narrowed separately.
 *  @param exactMs the questions end early once the bounds are this close
 *  @returns undefined if the answers contradict each other */
export async function compare(
  now: () => Millis,
  ask: () => Promise<Millis>,
  exactMs = -Infinity,
): Promise<ClockOffset | undefined> {
  let least = -Infinity;
  let most = Infinity;
  for (let asked = 0; asked < QUESTIONS && most - least > exactMs; asked += 1) {
    const before = now();
    const other = await ask();
    least = Math.max(least, other - now());
    most = Math.min(most, other - before);
  }
  return least - most > ROUNDING_MS ? undefined : { least, most };
}

export class FollowingClock {
  readonly #steady: () => Millis;
  /** The readings of the steady clock and of this clock at the last adjustment. */
  #from: { readonly steady: Millis; readonly time: Millis };
  /** The difference that is being corrected gradually, starting at `#from`. */
  #toMakeUpMs: Millis = 0;
  /** Error of the steady clock, as far as it is known: 0.00002 if it loses 20 µs in a second. */
  #rate = 0;
  #pauseMs: Millis = PAUSE_MS;

  /** @param steady clock that never jumps */
  constructor(steady: () => Millis, time: Millis) {
    this.#steady = steady;
    this.#from = { steady: steady(), time };
  }

  now(): Millis {
    return this.#at(this.#steady());
  }

  #at(steady: Millis): Millis {
    const passed = steady - this.#from.steady;
    const madeUp = Math.min(Math.abs(this.#toMakeUpMs), passed * SLEW) * Math.sign(this.#toMakeUpMs);
    return this.#from.time + passed * (1 + this.#rate) + madeUp;
  }

  /** Time until the next comparison. */
  get pauseMs(): Millis {
    return this.#pauseMs;
  }

  /** Changes the time at once. */
  jump(ms: Millis): void {
    this.#set(ms, 0);
    this.#pauseMs = PAUSE_MS;
  }

  /** Moves smoothly towards a clock that is `ms` ahead. */
  follow(ms: Millis): void {
    this.#set(0, ms * SHARE);
    this.#rate = this.#rate * RATE_KEPT + ms * RATE_PART;
    this.#pauseMs = Math.min(this.#pauseMs * PAUSE_GROWTH, PAUSE_MS_MAX);
  }

  #set(jumpMs: Millis, toMakeUpMs: Millis): void {
    const steady = this.#steady();
    this.#from = { steady, time: this.#at(steady) + jumpMs };
    this.#toMakeUpMs = toMakeUpMs;
  }
}
