// A gate carries the file calls for one place: a music folder, inbox or backup disk. It limits the threads that the
// place can block, gives up on calls that get no answer, and knows whether the place is present, slow or away.
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { Millis } from '../../lib/time.ts';
import type { Call } from './calls.ts';
import { OwnThread } from './own-thread.ts';
import type { PoolShare } from './pool-share.ts';

export type Presence = 'present' | 'slow' | 'away';

/** Leaves time to start a song from a copy within two seconds. */
export const SLOW_MS: Millis = 800;
/** A sleeping NAS needs up to 15 seconds to spin up its disks. */
export const AWAY_MS: Millis = 20_000;
/** Flushing a long recording to a cheap USB stick can take minutes. */
const FLUSH_MS: Millis = 180_000;
const TICK_MS: Millis = 100;

/** Has the fields of the system's errors, so that callers treat it like a soft mount's timeout. */
export class NotResponding extends Error {
  readonly code = 'ETIMEDOUT';
  readonly syscall = 'access';
  readonly folder: string;

  constructor(folder: string) {
    super(`${displayPath(folder)} is not responding`);
    this.folder = folder;
  }
}

interface Job {
  readonly call: Call;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
  ageMs: Millis;
}

export class Gate {
  readonly folder: string;
  readonly #pool: PoolShare;
  readonly #thread = new OwnThread();
  readonly #waiting = new Set<Job>();
  readonly #running = new Set<Job>();
  readonly #listeners = new Set<() => void>();
  /** Descriptors to close when the place answers again. Until then, a blocked call may still use them. */
  readonly #unclosed: unknown[] = [];
  #presence: Presence = 'present';
  #ticker: NodeJS.Timeout | undefined;

  constructor(folder: string, pool: PoolShare) {
    this.folder = folder;
    this.#pool = pool;
  }

  get presence(): Presence {
    return this.#presence;
  }

  get isIdle(): boolean {
    return this.#running.size + this.#waiting.size === 0;
  }

  /** Calls `listener` whenever the presence has changed. @returns a function that stops this */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * A call that was given up may still take effect. No later call overtakes it, because the gate refuses them all
   * until it has returned.
   * @throws NotResponding, and the system's errors
   */
  run(call: Call): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const job = { call, resolve, reject, ageMs: 0 };
      if (this.#presence === 'away') return this.#refuse(job);
      this.#waiting.add(job);
      this.#startTicking();
      this.#startWaiting();
    });
  }

  /** Counts a blocking call that another thread is making as one of this gate's. @throws NotResponding */
  track(call: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const job: Job = { call: { name: 'access', args: [] }, resolve, reject, ageMs: 0 };
      if (this.#presence === 'away') this.#refuse(job);
      this.#running.add(job);
      this.#startTicking();
      void call.then(resolve, reject).then(() => this.#finish(job));
    });
  }

  /** Ages the running calls. Ticks are counted instead of time, so that a computer's sleep doesn't look like a hang. */
  elapse(ms: Millis): void {
    if (this.isIdle || this.#presence === 'away') {
      clearInterval(this.#ticker);
      this.#ticker = undefined;
      return;
    }
    for (const job of this.#running) job.ageMs += ms;
    if ([...this.#running].some(({ call, ageMs }) => ageMs >= (call.isFlush ? FLUSH_MS : AWAY_MS)))
      return this.giveUp();
    this.#judge();
    this.#startWaiting();
  }

  /** Stops waiting for the running calls. The place is away until they have returned. */
  giveUp(): void {
    if (this.#running.size === 0) return;
    for (const job of this.#running) job.reject(new NotResponding(this.folder));
    for (const job of this.#waiting) this.#refuse(job);
    this.#waiting.clear();
    this.#become('away');
  }

  /** Makes a call in a free thread. Tests replace this to simulate a faulty disk. */
  perform(call: Call, thread: Pick<OwnThread, 'run'>): Promise<unknown> {
    return thread.run(call);
  }

  #startTicking(): void {
    this.#ticker ??= setInterval(() => this.elapse(TICK_MS), TICK_MS).unref();
  }

  #refuse({ call, resolve, reject }: Job): void {
    if (call.name !== 'close') return reject(new NotResponding(this.folder));
    this.#unclosed.push(call.args[0]);
    resolve(undefined);
  }

  readonly #startWaiting = (): void => {
    for (const job of this.#waiting) {
      // A call runs in the shared pool if that has room, or else in this gate's own thread if the pool is blocked.
      const thread = this.#pool.hasRoom ? this.#pool : !this.#thread.isBusy && this.#pool.isBlocked && this.#thread;
      if (!thread) return this.#pool.queue(this.#startWaiting);
      this.#waiting.delete(job);
      this.#running.add(job);
      this.perform(job.call, thread).then(
        (value) => {
          if (job.call.name === 'open' && this.#presence === 'away') this.#unclosed.push(value);
          job.resolve(value);
          this.#finish(job);
        },
        (error: unknown) => {
          job.reject(error);
          this.#finish(job);
        },
      );
    }
  };

  #finish(job: Job): void {
    this.#running.delete(job);
    if (this.#presence === 'slow') this.#judge();
    else if (this.#presence === 'away' && this.#running.size === 0) {
      this.#become('present');
      for (const descriptor of this.#unclosed.splice(0))
        this.run({ name: 'close', args: [descriptor] }).catch(() => undefined);
    }
    this.#startWaiting();
  }

  #judge(): void {
    this.#become([...this.#running].some(({ ageMs }) => ageMs >= SLOW_MS) ? 'slow' : 'present');
  }

  #become(presence: Presence): void {
    if (presence === this.#presence) return;
    this.#presence = presence;
    for (const listener of [...this.#listeners]) listener();
  }
}
