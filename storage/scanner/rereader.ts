// Reads the tags of known files again: after an update that reads more of them, and where only the status of a file has changed. The
// sound is known and is not read, so a whole disk takes minutes. Songs stay as they are until their new tags are there.
import type { SeenFile } from './folders/folder.ts';
import { ScanQueue } from './scan-queue.ts';

export interface RereaderOptions {
  /** Resolves when no new file waits: what nobody can hear yet goes first. */
  readonly whenIdle: () => Promise<unknown>;
  /** Never rejects. */
  readonly read: (files: readonly SeenFile[]) => Promise<void>;
  readonly onDone: () => void;
}

export class Rereader {
  readonly #options: RereaderOptions;
  readonly #waiting = new ScanQueue();
  #running: Promise<void> | undefined;
  #reading = 0;

  constructor(options: RereaderOptions) {
    this.#options = options;
  }

  /** Files that wait, and those being read. */
  get left(): number {
    return this.#waiting.size + this.#reading;
  }

  add(files: readonly SeenFile[]): void {
    this.#waiting.add(files);
    this.#start();
  }

  delete(path: string): void {
    this.#waiting.remove(path);
  }

  /** @returns when nothing is read any more */
  async close(): Promise<void> {
    this.#waiting.clear();
    await this.#running;
  }

  #start(): void {
    if (this.#waiting.size === 0 || this.#running !== undefined) return;
    this.#running = this.#run().then(() => {
      this.#running = undefined;
      // A file may have come between the last look and now.
      this.#start();
    });
  }

  async #run(): Promise<void> {
    for (;;) {
      await this.#options.whenIdle();
      const [device] = this.#waiting.devices();
      if (device === undefined) return this.#options.onDone();
      const files = this.#waiting.take(device);
      this.#reading = files.length;
      await this.#options.read(files);
      this.#reading = 0;
    }
  }
}
