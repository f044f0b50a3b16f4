// The part of Node's thread pool that all gates share. A blocked call can't be cancelled, so the rest is kept for the
// database and the data folder.
import type { Millis } from '../../lib/time.ts';
import { type Call, callInPool } from './calls.ts';

const THREADS = Math.floor((Number(process.env['UV_THREADPOOL_SIZE']) || 4) / 2);
/** Several seeks of a hard disk. Waiting longer costs more than starting a thread. */
const BLOCKED_MS: Millis = 150;

export class PoolShare {
  /** Gates that have calls waiting, which take turns. */
  readonly #turns = new Set<() => void>();
  #used = 0;
  #lastStart: Millis = 0;

  get hasRoom(): boolean {
    return this.#used < THREADS;
  }

  /** Whether the gates' threads are all taken, and no call has started for a while. A gate then uses its own thread. */
  get isBlocked(): boolean {
    return !this.hasRoom && performance.now() - this.#lastStart > BLOCKED_MS;
  }

  /** Calls `takeTurn` once, when there is room. */
  queue(takeTurn: () => void): void {
    this.#turns.add(takeTurn);
  }

  async run(call: Call): Promise<unknown> {
    this.#used += 1;
    this.#lastStart = performance.now();
    try {
      return await callInPool(call);
    } finally {
      this.#used -= 1;
      for (const takeTurn of this.#turns) {
        if (!this.hasRoom) break;
        this.#turns.delete(takeTurn);
        takeTurn();
      }
    }
  }
}
