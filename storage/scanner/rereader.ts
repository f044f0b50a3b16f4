// Reads the tags of known files again, after an upgrade to a release that reads more tags, or when only a file's status
// (ctime) has changed. The audio's hashes are usually still valid (known-hashes.ts), so a whole disk takes minutes.
// Songs keep their old tags until the new ones have been read.
import type { SeenFile } from './folders/folder.ts';
import { ScanQueue } from './scan-queue.ts';

export interface RereaderOptions {
  /** Resolves when no new file is waiting. New files go first, because nobody can play them until they are read. */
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

  /** The number of files that are waiting or being read. */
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

  /** Drops the waiting files, and resolves once the current batch has been read. */
  async close(): Promise<void> {
    this.#waiting.clear();
    await this.#running;
  }

  #start(): void {
    if (this.#waiting.size === 0 || this.#running !== undefined) return;
    this.#running = this.#run().then(() => {
      this.#running = undefined;
      // A file may have been added since `#run` found the queue empty.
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
