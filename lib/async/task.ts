// Background work that runs again and again: after a change, after a failure, or at intervals. Runs never overlap, and
// requests that arrive before a run starts share it. Create tasks with `Tasks.add`.
import { type Clock, type Millis, restAfter } from '../time.ts';
import type { Background, BackgroundKind } from './background.ts';
import { SerialQueue } from './serial-queue.ts';

/** The share of the time that a task may take if it calls `restAfter`. */
const BUSY_SHARE = 1 / 20;

/** The signal aborts when the task is cancelled or stopped. */
export type Work = (signal: AbortSignal) => Promise<void> | void;

export interface TaskOptions {
  /** The wait after a request, so that a burst of changes causes one run. Default: none. */
  readonly delayMs?: Millis;
  /** The wait after a failure. By default, only a request starts the next run. */
  readonly retryMs?: Millis;
  /** The wait after every run. */
  readonly repeatMs?: Millis;
  /** Lets a test hold the task back. */
  readonly kind?: BackgroundKind;
  /** Isn't called for a run that was cancelled or stopped. */
  readonly onError: (error: unknown) => void;
}

export class Task {
  readonly #options: TaskOptions & { readonly clock: Clock; readonly background: Background };
  readonly #work: Work;
  readonly #queue = new SerialQueue();
  #abort = new AbortController();
  #timer: { readonly dueAt: Millis; readonly cancel: () => void } | undefined;
  /** The run that is waiting for its turn. */
  #queued: Promise<void> | undefined;
  #restMs: Millis = 0;
  #isRequested = false;
  /** 'held' means that a run has its turn, but `background` hasn't let it start yet. */
  #state: 'idle' | 'held' | 'running' = 'idle';
  #isStopped = false;

  constructor(options: TaskOptions & { readonly clock: Clock; readonly background: Background }, work: Work) {
    this.#options = options;
    this.#work = work;
  }

  /** Whether it is running or has been requested. Retries, repeats and a task that is held back don't count. */
  get isBusy(): boolean {
    return this.#state === 'running' || (this.#state === 'idle' && this.#isRequested);
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Asks for a run because there is work to do. If one is under way, another follows it. */
  request(delayMs: Millis = Math.max(this.#options.delayMs ?? 0, this.#restMs)): void {
    if (this.#isStopped) return;
    this.#isRequested = true;
    this.runWithin(delayMs);
  }

  /** Like `request`, but the wait starts again, so the run comes once the changes have ended. */
  debounce(delayMs?: Millis): void {
    this.#clearTimer();
    this.request(delayMs);
  }

  /** Starts a requested run at once, if the task's `delayMs` is at most this long. */
  skipDelay(upToMs: Millis): void {
    const { delayMs = Infinity } = this.#options;
    if (this.#isRequested && this.#timer && delayMs <= upToMs) void this.runNow();
  }

  /** Plans a run in case there is work by then. An earlier run takes its place. */
  runWithin(delayMs: Millis): void {
    const { clock } = this.#options;
    const dueAt = clock.now() + delayMs;
    if (this.#isStopped || (this.#timer && this.#timer.dueAt <= dueAt)) return;
    if (delayMs <= 0) return void this.runNow();
    this.#clearTimer();
    this.#timer = { dueAt, cancel: clock.after(delayMs, () => void this.runNow(), { ref: false }) };
  }

  /** Resolves when a run that started after this call has ended. Never rejects. */
  runNow(): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    this.#clearTimer();
    const { signal } = this.#abort;
    return (this.#queued ??= this.#queue.run(() => this.#run(signal)));
  }

  /** Does other work between two runs. The caller handles its failure. */
  exclusive<T>(work: () => Promise<T>): Promise<T> {
    return this.#queue.run(() => this.#whileRunning(work));
  }

  /** Lengthens the wait after later requests, so that work that took this long leaves most of the time to others. */
  restAfter(tookMs: Millis): void {
    this.#restMs = restAfter(tookMs, BUSY_SHARE);
  }

  /** Drops the planned run, aborts the current one and waits for its end. Later requests work as usual. */
  cancel(): Promise<void> {
    this.#clearTimer();
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#queued = undefined;
    this.#isRequested = false;
    return this.#queue.settled();
  }

  /** Cancels the task for good. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.cancel();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { background, kind, retryMs, repeatMs, onError } = this.#options;
    if (signal.aborted) return;

    this.#clearTimer();
    this.#queued = undefined;
    this.#isRequested = false;
    this.#state = 'held';

    const work = (): Promise<void> => this.#whileRunning(async () => this.#work(signal));
    try {
      await (kind ? background.run(kind, work, signal) : work());
    } catch (error) {
      this.#state = 'idle';
      if (signal.aborted) return;
      if (retryMs !== undefined) this.runWithin(retryMs);
      onError(error);
    }

    if (repeatMs !== undefined && !signal.aborted) this.runWithin(repeatMs);
  }

  async #whileRunning<T>(work: () => Promise<T>): Promise<T> {
    this.#state = 'running';
    try {
      return await work();
    } finally {
      this.#state = 'idle';
    }
  }

  #clearTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
