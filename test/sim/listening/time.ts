// Virtual time for code that uses promises and the usual timers.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Random } from '../../../lib/random.ts';
import type { Millis } from '../../../lib/time.ts';
import { type Happening, Scheduler } from '../scheduler.ts';

/** The true time of day at which every story begins. */
export const EPOCH_MS: Millis = Date.UTC(2030, 0, 1);
/** Intervals are slowed down to this, as a browser does in a hidden page. Polling is most of a story's cost. */
const INTERVAL_MS_MIN: Millis = 1_000;

export class Time extends Scheduler {
  /** Lets all promises settle after each moment. */
  async pass(ms: Millis): Promise<void> {
    const until = this.now + ms;
    await nextTurn();
    while (this.nextAt <= until) {
      const { happened } = this;
      this.runTo(this.nextAt);
      if (this.happened > happened) await nextTurn();
    }
    this.runTo(until);
  }
}

class Timer {
  happening: Happening | undefined;

  unref(): this {
    return this;
  }
}

/** The timers of one program. None fires once it has ended. */
export class Timers {
  readonly #time: Time;
  hasEnded = false;

  constructor(time: Time) {
    this.#time = time;
  }

  readonly setTimeout = (run: () => unknown, ms: Millis = 0): Timer => {
    const timer = new Timer();
    timer.happening = this.#time.after(Math.max(0, ms), () => this.hasEnded || run());
    return timer;
  };

  readonly setInterval = (run: () => unknown, ms: Millis): Timer => {
    const timer = new Timer();
    const everyMs = Math.max(ms, INTERVAL_MS_MIN);
    const arm = (): void => {
      // Intervals that fire together share one turn of the event loop.
      const at = (Math.floor(this.#time.now / INTERVAL_MS_MIN) * INTERVAL_MS_MIN + everyMs) as Millis;
      timer.happening = this.#time.at(at, () => {
        if (this.hasEnded) return;
        arm();
        run();
      });
    };
    arm();
    return timer;
  };

  readonly clear = (timer: Timer | undefined): void => timer?.happening && this.#time.cancel(timer.happening);

  readonly sleep = (ms: Millis): Promise<void> => new Promise((resolve) => this.setTimeout(resolve, ms));

  /** Under the names that programs call them by. */
  get globals() {
    const { setTimeout, setInterval, clear } = this;
    return { setTimeout, setInterval, clearTimeout: clear, clearInterval: clear };
  }
}

/** Runs `work` with this process's clocks, timers and chance replaced, for the speaker and the ids of entries. */
export async function inVirtualTime<T>(time: Time, random: Random, work: () => Promise<T>): Promise<T> {
  const replacements: [object, object][] = [
    [globalThis, new Timers(time).globals],
    [Date, { now: () => EPOCH_MS + Math.floor(time.now) }],
    [performance, { now: () => time.now }],
    [Math, { random }],
  ];
  const originals = replacements.map(([target, values]): [object, object] => [
    target,
    Object.fromEntries(Object.keys(values).map((name) => [name, Reflect.get(target, name)])),
  ]);

  for (const [target, values] of replacements) Object.assign(target, values);
  try {
    return await work();
  } finally {
    for (const [target, values] of originals) Object.assign(target, values);
  }
}
