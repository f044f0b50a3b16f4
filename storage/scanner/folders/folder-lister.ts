// Lists the folders of one look. A small look uses Node's thread pool. A large one moves to a worker, because a trip to
// the pool costs several times as much CPU time as the `stat` that it makes. Neither blocks the main thread.
import { Worker } from 'node:worker_threads';
import { entriesOf, type Listing, listFolder, type Place, type StatOf } from './folder.ts';

/** Listing this many entries through the thread pool costs about as much as starting the worker. */
export const ENTRIES_WITHOUT_WORKER = 500;

export class FolderLister {
  readonly #stat: StatOf;
  #entries = 0;
  #worker: Worker | undefined;
  #hasEnded = false;
  #onReply: ((listing: Listing | undefined) => void) | undefined;

  constructor(stat: StatOf) {
    this.#stat = stat;
  }

  /** One call at a time. @throws the operating system's error when the folder cannot be listed */
  async list(place: Place): Promise<Listing> {
    const entries = this.#entries > ENTRIES_WITHOUT_WORKER ? undefined : await entriesOf(place.path);
    this.#entries += entries?.length ?? 0;
    const listing = this.#entries > ENTRIES_WITHOUT_WORKER ? await this.#ask(place).catch(() => undefined) : undefined;
    // Any failure in the worker is repeated here, so that a broken worker never looks like a missing folder.
    return listing ?? listFolder(place, entries ?? (await entriesOf(place.path)), this.#stat);
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  #ask(place: Place): Promise<Listing | undefined> {
    return new Promise((resolve) => {
      if (this.#hasEnded) return resolve(undefined);
      this.#onReply = resolve;
      (this.#worker ??= this.#start()).postMessage(place);
    });
  }

  #start(): Worker {
    const ended = (): void => {
      this.#hasEnded = true;
      this.#onReply?.(undefined);
    };
    return new Worker(new URL('./list-worker.js', import.meta.url), { resourceLimits: { maxYoungGenerationSizeMb: 4 } })
      .on('message', (listing: Listing | undefined) => this.#onReply?.(listing))
      .on('error', ended)
      .on('exit', ended);
  }
}
