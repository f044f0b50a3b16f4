// Creates a peer's background tasks, knows which of them are busy, and stops them when it shuts down.
import type { Clock, Millis } from '../time.ts';
import type { Background } from './background.ts';
import type { Shutdown } from './shutdown.ts';
import { Task, type TaskOptions, type Work } from './task.ts';

/** Aborted work ends at once, unless it is waiting for a disk that doesn't answer. */
const ABORTED_WAIT_MS: Millis = 1_000;

export interface TasksOptions {
  readonly clock: Clock;
  readonly background: Background;
  readonly shutdown: Shutdown;
}

export interface AddedTaskOptions extends TaskOptions {
  /** The work may wait for a disk or another computer, so the shutdown goes on without it. It must then write nothing
   *  after its signal has aborted. */
  readonly mayHang?: boolean;
  /** For work that follows real time even in tests. */
  readonly clock?: Clock;
}

export class Tasks {
  readonly #options: TasksOptions;
  readonly #own = new Set<Task>();
  /** The names of the whole peer's tasks, until they have ended. */
  readonly #all: Map<Task, string>;

  constructor(options: TasksOptions, parent?: Tasks) {
    this.#options = options;
    this.#all = parent ? parent.#all : new Map();
    options.shutdown.addFirst(() => this.#own.forEach((task) => void this.remove(task)));
  }

  /** The names of the tasks that are running or have been requested. */
  get busy(): string[] {
    return [...this.#all].flatMap(([task, name]) => (task.isBusy ? name : []));
  }

  /** Lets a test that is waiting for the whole peer's tasks skip their short delays. */
  skipDelays(upToMs: Millis): void {
    for (const task of this.#all.keys()) task.skipDelay(upToMs);
  }

  /** Tasks for a part that may stop before the peer does. */
  within(shutdown: Shutdown): Tasks {
    return new Tasks({ ...this.#options, shutdown }, this);
  }

  /** The task is aborted when the shutdown begins, and ends before anything that was opened earlier is closed. */
  add(name: string, options: AddedTaskOptions, work: Work): Task {
    const { clock, background, shutdown } = this.#options;
    const task = new Task({ clock, background, ...options }, work);
    this.#own.add(task);
    this.#all.set(task, name);
    if (shutdown.hasBegun) void this.remove(task);
    else if (!options.mayHang) shutdown.add(() => task.stop());
    return task;
  }

  async remove(task: Task): Promise<void> {
    this.#own.delete(task);
    await task.stop();
    this.#all.delete(task);
  }

  /** Gives the tasks that may hang a moment to end. Call this last, when the parts that they wait for have closed. */
  ended(): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.#options.clock.after(ABORTED_WAIT_MS, resolve);
      void Promise.all([...this.#all.keys()].map((task) => task.stop())).then(() => resolve(cancel()));
    });
  }
}
