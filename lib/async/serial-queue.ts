/** Runs asynchronous tasks one at a time, in the order in which they were added. */
export class SerialQueue {
  #last: Promise<void> = Promise.resolve();

  /**
   * Starts `task` after the earlier tasks have settled, and never synchronously. A failure rejects only the returned
   * promise, so the caller must handle it, and later tasks still run. A task must not await its own queue.
   */
  run<T>(task: () => T | PromiseLike<T>): Promise<T> {
    const result = this.#last.then(() => task());
    this.#last = result.then(ignore, ignore);
    return result;
  }

  /** Resolves when the tasks added so far have settled, and never rejects. */
  settled(): Promise<void> {
    return this.#last;
  }
}

function ignore(): void {}
