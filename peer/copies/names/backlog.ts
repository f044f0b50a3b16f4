// Works through changed payloads in batches. A review of all payloads runs behind them, at a gentle pace.
import { setTimeout } from 'node:timers/promises';
import type { PayloadId } from '../../../lib/ids.ts';
import { type Clock, type Millis, restAfter } from '../../../lib/time.ts';

const BATCH = 32;
const REVIEW_SHARE = 0.2;
const RETRY_MS: Millis = 60_000;
/** How long a stop goes on with recent changes. The review at the next start finds the rest. */
const FINISH_MS: Millis = 2_000;

export interface BacklogOptions {
  readonly clock: Clock;
  readonly all: () => Promise<Iterable<PayloadId>>;
  /** If this rejects, the batch is tried again later. */
  readonly work: (payloads: readonly PayloadId[]) => Promise<void>;
  readonly onError: (error: unknown) => void;
}

export class Backlog {
  readonly #options: BacklogOptions;
  readonly #changed = new Set<PayloadId>();
  readonly #stop = new AbortController();
  #review: Iterator<PayloadId> | 'due' | undefined;
  #running: Promise<void> | undefined;
  #cancelRetry: (() => void) | undefined;
  #deadline = Infinity;

  constructor(options: BacklogOptions) {
    this.#options = options;
  }

  add(payload: PayloadId): void {
    this.#changed.add(payload);
    if (!this.#cancelRetry) this.resume();
  }

  reviewAll(): void {
    this.#review = 'due';
    this.resume();
  }

  resume(): void {
    if (this.#running || this.#stop.signal.aborted) return;
    this.#cancelRetry?.();
    this.#cancelRetry = undefined;
    this.#running = Promise.resolve().then(() => this.#run());
  }

  async stop(): Promise<void> {
    this.#deadline = performance.now() + FINISH_MS;
    this.#stop.abort();
    await this.#running;
    this.#cancelRetry?.();
  }

  async #run(): Promise<void> {
    const { clock, all, work, onError } = this.#options;
    const { signal } = this.#stop;
    let batch: PayloadId[] = [];
    try {
      while (performance.now() < this.#deadline) {
        if (signal.aborted) this.#review = undefined;
        if (this.#review === 'due') this.#review = (await all())[Symbol.iterator]();
        batch = this.#nextBatch();
        if (batch.length === 0) return;
        const startedAt = performance.now();
        await work(batch);
        const restMs = restAfter(performance.now() - startedAt, REVIEW_SHARE);
        if (this.#review && this.#changed.size === 0) await setTimeout(restMs, null, { signal }).catch(() => undefined);
      }
    } catch (error) {
      for (const payload of batch) this.#changed.add(payload);
      this.#cancelRetry = clock.after(RETRY_MS, () => this.resume(), { ref: false });
      onError(error);
    } finally {
      this.#running = undefined;
    }
  }

  #nextBatch(): PayloadId[] {
    const batch = new Set<PayloadId>();
    for (const payload of this.#changed) {
      this.#changed.delete(payload);
      if (batch.add(payload).size === BATCH) break;
    }
    while (batch.size < BATCH && typeof this.#review === 'object') {
      const next = this.#review.next();
      if (next.done) this.#review = undefined;
      else batch.add(next.value);
    }
    return [...batch];
  }
}
