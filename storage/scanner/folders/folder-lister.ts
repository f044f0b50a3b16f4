// Lists the folders of one look, which is a pass over the music folders. A small look uses Node's thread pool. A large
// one moves to a worker, because a trip to the pool costs several times as much CPU time as the `stat` that it makes.
// Neither blocks the main thread.
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Millis } from '../../../lib/time.ts';
import { entriesOf } from '../../gate/entries.ts';
import { abandon, isAway } from '../../gate/outside.ts';
import type { FolderGates } from './folder-gates.ts';
import { isAudioName, isMusic, type Listing, listFolder, type Place, type StatOf } from './folder.ts';

/** Listing this many entries through the thread pool costs about as much as starting the worker. */
export const ENTRIES_WITHOUT_WORKER = 500;
/** After this long, the folder is listed through the gates instead, which find out what hangs. */
const PATIENCE_MS: Millis = 2_000;

/** Workers of earlier looks that are still in a call. No others start meanwhile, or each look would leave one behind. */
let blockedWorkers = 0;

interface ListerOptions {
  readonly gates?: FolderGates | undefined;
  readonly patienceMs?: Millis;
}

export class FolderLister {
  readonly #stat: StatOf;
  readonly #options: ListerOptions;
  #entries = 0;
  #worker: Worker | undefined;
  #hasEnded = false;
  #onReply: ((listing: Listing | undefined) => void) | undefined;

  constructor(stat: StatOf, options: ListerOptions = {}) {
    this.#options = options;
    this.#stat = stat;
  }

  /** One call at a time. @throws the operating system's error when the folder cannot be listed */
  async list(place: Place): Promise<Listing> {
    const entries = this.#entries > ENTRIES_WITHOUT_WORKER ? undefined : await entriesOf(place.path);
    this.#entries += entries?.length ?? 0;

    const listing = this.#entries > ENTRIES_WITHOUT_WORKER ? await this.#ask(place).catch(() => undefined) : undefined;
    const { gates } = this.#options;
    if (listing) {
      for (const { path, link } of listing.folders) if (link) await gates?.addLink(path);
      return listing;
    }

    // Any failure in the worker is repeated here, so that a broken worker never looks like a missing folder.
    const all = entries ?? (await entriesOf(place.path));
    const links = all.filter((entry) => entry.isSymbolicLink() && isMusic(entry) && !isAudioName(entry.name));
    for (const { name } of links) await gates?.addLink(join(place.path, name));
    return listFolder(place, all, this.#stat);
  }

  close(): void {
    const ended = this.#worker && abandon(this.#worker);
    if (!ended || !this.#onReply) return;
    blockedWorkers += 1;
    void ended.then(() => (blockedWorkers -= 1));
  }

  #ask(place: Place): Promise<Listing | undefined> {
    return new Promise((resolve) => {
      if (this.#hasEnded || this.#onReply || blockedWorkers > 0 || isAway(place.path)) return resolve(undefined);

      (this.#worker ??= this.#start()).postMessage(place);
      const timer = setTimeout(() => resolve(undefined), this.#options.patienceMs ?? PATIENCE_MS);
      this.#onReply = (listing) => {
        clearTimeout(timer);
        this.#onReply = undefined;
        resolve(listing);
      };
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
