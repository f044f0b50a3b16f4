// Works through changed payloads in batches. A review of all payloads runs behind them, at a gentle pace.
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { PayloadId } from '../../../lib/ids.ts';
import { type Millis, restAfter } from '../../../lib/time.ts';

const BATCH = 32;
/** Roughly the share of the time that a review spends working. It rests in between. */
const REVIEW_SHARE = 0.2;
const RETRY_MS: Millis = 60_000;
/** How long a shutdown keeps processing recent changes. The review at the next start finds the rest. */
const FINISH_MS: Millis = 2_000;

export interface BacklogOptions {
  readonly tasks: Tasks;
  readonly all: () => Promise<Iterable<PayloadId>>;
  /** If this rejects, the batch is tried again later. */
  readonly work: (payloads: readonly PayloadId[]) => Promise<void>;
  readonly onError: (error: unknown) => void;
}

export class Backlog {
  readonly #options: BacklogOptions;
  readonly #changed = new Set<PayloadId>();
  readonly #task: Task;
  /** The payloads that the review has yet to reach, or `due` if it has yet to list them. */
  #review: Iterator<PayloadId> | 'due' | undefined;
  #hasFailed = false;

  constructor(options: BacklogOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('file names', { retryMs: RETRY_MS, mayHang: true, onError }, () => this.#run());
  }

  add(payload: PayloadId): void {
    this.#changed.add(payload);
    if (!this.#hasFailed) this.resume();
  }

  reviewAll(): void {
    this.#review = 'due';
    this.resume();
  }

  resume(): void {
    this.#task.request();
  }

  stop(): Promise<void> {
    return this.#options.tasks.remove(this.#task);
  }

  /** Stops, but works through the recent changes first. */
  async finish(): Promise<void> {
    const deadline = performance.now() + FINISH_MS;
    await this.stop();
    this.#review = undefined;
    while (this.#changed.size > 0 && !this.#hasFailed && performance.now() < deadline)
      await this.#run().catch(this.#options.onError);
  }

  async #run(): Promise<void> {
    const { all, work } = this.#options;
    let batch: PayloadId[] = [];
    this.#hasFailed = false;
    try {
      if (this.#review === 'due') this.#review = (await all())[Symbol.iterator]();
      batch = this.#nextBatch();
      if (batch.length === 0) return;
      const startedAt = performance.now();
      await work(batch);
      if (this.#changed.size > 0) this.#task.request();
      else if (this.#review) this.#task.request(restAfter(performance.now() - startedAt, REVIEW_SHARE));
    } catch (error) {
      for (const payload of batch) this.#changed.add(payload);
      this.#hasFailed = true;
      throw error;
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
