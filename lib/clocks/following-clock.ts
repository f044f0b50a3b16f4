// A clock that follows the clocks of other machines. Peers and web pages keep the time of the house with it.
import type { Millis } from '../time.ts';

/** Bounds of how far another clock is ahead of this one. Both are negative if it is behind. */
export interface ClockOffset {
  readonly least: Millis;
  readonly most: Millis;
}

export const midpoint = ({ least, most }: ClockOffset): Millis => (least + most) / 2;

/** Difference from which on a clock jumps. Machines that once agreed drift less apart within minutes. */
export const NEAR_MS: Millis = 20;

/** Pause between two comparisons after a jump. Each later one is longer, because the rate is known better. */
const PAUSE_MS: Millis = 1_000;
const PAUSE_GROWTH = 1.05;
const PAUSE_MS_MAX: Millis = 10_000;

const QUESTIONS = 24;
/** Contradiction that comes from rounding: browsers tell whole milliseconds. A greater one is a clock that jumped. */
const ROUNDING_MS: Millis = 2;
/** Part of a difference that is made up at once. The rest may be an error of the comparison. */
const SHARE = 0.3;
/** Error of the clock's rate that is assumed for each millisecond of a difference. The first comparisons follow each
 *  other so soon that their errors would count for much, if they were divided by the time between them. */
const RATE_PART = 0.000_005;
/** Part of the rate that is kept. Without a loss, a whole house could run faster and faster. */
const RATE_KEPT = 0.99;
/** Greatest change of pace while a difference is made up: 1 ms in a second. Nobody hears it. */
const SLEW = 0.001;

/** Compares two clocks over a network. The quickest way there and the quickest way back are seldom those of one
 *  question, so each counts by itself. @param exactMs distance of the bounds that ends the questions early */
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
  /** Reading of both clocks at the last change. */
  #from: { readonly steady: Millis; readonly time: Millis };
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

  /** Moves smoothly towards a clock that is so far ahead. */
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
