// The household's time. While a story waits and the peers have nothing to do, the clock skips ahead in small steps,
// so their timers cost little real time, and a slow machine only makes the story slower.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Background, BackgroundKind } from '../../lib/async/background.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import { BackgroundControl } from '../fixtures/background.ts';
import { SkippingClock } from '../fixtures/clocks.ts';
import { type Breach, BreachError } from './rules.ts';

export const DAY_MS: Millis = 86_400_000;
/** Peers take a longer skip for a stall of their own, and start to doubt each other. */
const TICK_MS: Millis = 100;
const TICKS_PER_POLL = 2;
/** Gives messages time to arrive between two ticks. */
const TICK_PAUSE_MS: Millis = 2;
/** Work that takes longer in real time is probably waiting for the clock, as a copy of a missing file does. */
const BUSY_MS: Millis = 300;
/** The same for a request, and for planning, which may have to start a thread first. */
const SLOW_MS: Millis = 1_500;
const REAL_TIME_PAUSE_MS: Millis = 40;
/** However slow the machine is, the peers get this many polls to put something right. */
const POLLS_MIN = 100;

export class HouseTime implements Background {
  readonly #clock = new SkippingClock();
  readonly #control = new BackgroundControl().hold('copies');
  readonly #patienceMs: Millis;
  /** The work that has started recently, and is probably using the disk or the network. */
  readonly #busy = new Set<Promise<unknown>>();

  /** @param patienceMs the real time after which a wait counts as a breach */
  constructor(patienceMs: Millis) {
    this.#patienceMs = patienceMs;
  }

  /** The clock of a computer, whose time of day may be wrong. */
  clockWith(errorMs: () => Millis): Clock {
    const clock = this.#clock;
    return { now: () => clock.now(), wall: () => clock.wall() + errorMs(), after: clock.after.bind(clock) };
  }

  run<T>(kind: BackgroundKind, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    const watched = (): Promise<T> => {
      const result = work();
      const busy = Promise.race([
        Promise.allSettled([result]),
        sleep(kind === 'copy-planning' ? SLOW_MS : BUSY_MS, undefined, { ref: false }),
      ]);
      this.#busy.add(busy);
      void busy.then(() => this.#busy.delete(busy));
      return result;
    };
    return this.#control.run(kind, watched, signal);
  }

  wall(): WallClock {
    return this.#clock.wall();
  }

  skip(ms: Millis): Promise<void> {
    return this.#clock.skip(ms);
  }

  /** Waits until `check` finds nothing wrong. @throws BreachError with what is still wrong when patience runs out */
  async until(
    check: () => Promise<readonly Breach[]>,
    { isRealTime = false, pollsMin = POLLS_MIN } = {},
  ): Promise<void> {
    const startedAt = performance.now();
    for (let polls = 0; ; polls += 1) {
      const isLast = polls >= pollsMin && performance.now() - startedAt > this.#patienceMs;
      const [breach] = await check();
      if (!breach) return;
      if (isLast) throw new BreachError(breach);
      await (isRealTime ? sleep(REAL_TIME_PAUSE_MS) : this.#tick());
    }
  }

  /** Waits for something that need not happen. @returns whether it happened within this much skipped time */
  async within(ms: Millis, hasHappened: () => Promise<boolean>): Promise<boolean> {
    for (let skippedMs = 0; !(await hasHappened()); skippedMs += TICKS_PER_POLL * TICK_MS) {
      if (skippedMs >= ms) return false;
      await this.#tick();
    }
    return true;
  }

  /** Awaits a request, and lets time pass if it takes so long that it must be waiting for the clock. */
  async during<T>(request: Promise<T>): Promise<T> {
    let isSettled = false;
    const settled = Promise.allSettled([request]).then(() => (isSettled = true));
    await Promise.race([settled, sleep(SLOW_MS, undefined, { ref: false })]);
    await this.within(Infinity, async () => isSettled);
    return request;
  }

  /** Starts no more copies until the next wait, so that the disks stay as they are while they are read or damaged. */
  async pause(): Promise<void> {
    this.#control.hold('copies');
    await Promise.all(this.#busy);
  }

  async #tick(): Promise<void> {
    this.#control.release('copies');
    for (let i = 0; i < TICKS_PER_POLL; i++) {
      await sleep(TICK_PAUSE_MS);
      // Skipping would make a peer that is working run into its timeouts.
      await Promise.all(this.#busy);
      await this.#clock.skip(TICK_MS);
    }
  }
}
