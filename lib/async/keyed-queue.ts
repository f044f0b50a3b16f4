// Runs tasks with the same key one at a time, and those with different keys concurrently.
import { SerialQueue } from './serial-queue.ts';

export class KeyedQueue {
  readonly #queues = new Map<string, SerialQueue>();

  run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const queue = this.#queues.getOrInsertComputed(key, () => new SerialQueue());
    const result = queue.run(task);
    const last = queue.settled();
    void last.then(() => queue.settled() === last && this.#queues.delete(key));
    return result;
  }

  async settled(): Promise<void> {
    await Promise.all([...this.#queues.values()].map((queue) => queue.settled()));
  }
}
