// Reads rating tags in a thread, because tags are read synchronously and a slow disk would interrupt playback.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

export class RatingReader {
  #worker: Worker | undefined;

  /** Call it for one file at a time. @returns 1 to 5; undefined if the file is unrated or cannot be read */
  async read(path: string): Promise<number | undefined> {
    this.#worker ??= new Worker(new URL('./rating-worker.js', import.meta.url));
    this.#worker.postMessage(path);
    try {
      const [rating] = await once(this.#worker, 'message');
      return rating as number | undefined;
    } catch {
      // The file crashed the thread, so the next one needs a new thread.
      await this.close();
      return undefined;
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }
}
