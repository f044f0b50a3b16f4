// Stores changes to known files in batches, with the same outcome as storing and announcing them one by one. That holds
// because no two changes in one write concern the same path or the same song.
import { codeOf } from '../../lib/errors.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { FileStore, FileWrite, KnownFile } from './known-file.ts';
import { BATCH_FILES_MAX } from './scan-queue.ts';

/** The writes that one change needs, which depend on the file's stored record. */
export interface Plan {
  readonly writes: readonly FileWrite[];
  /** Called once the writes have been stored. */
  readonly announce?: () => void | Promise<void>;
}

export interface Change {
  readonly paths: readonly [string, ...string[]];
  /** The song that the file was found to be, if it was read. Its `audioHash` stands in while its id is undecided. */
  readonly song?: string | undefined;
  /** @param before the stored record of the first path */
  readonly plan: (before: KnownFile | undefined) => Plan | Promise<Plan>;
}

export type Planned = Plan & Pick<Change, 'paths'>;

export interface ChangeBatchesOptions {
  readonly store: FileStore;
  /** Called when a change has been stored and announced. */
  readonly onKept: (paths: readonly string[]) => void;
  readonly onFailed: (paths: readonly string[], error: unknown) => Promise<void>;
}

/** Whether an error means that the store takes no file at all. */
export const isStoreShut = (error: unknown): boolean =>
  ['DISK_FULL', 'DATA_FOLDER_UNUSABLE'].includes(codeOf(error) ?? '');

export class ChangeBatches {
  readonly #options: ChangeBatchesOptions;
  readonly #queue = new SerialQueue();
  /** The last batch, until its turn comes. */
  #open: { readonly changes: Change[]; readonly paths: Set<string> } | undefined;

  constructor(options: ChangeBatchesOptions) {
    this.#options = options;
  }

  settled(): Promise<void> {
    return this.#queue.settled();
  }

  add(change: Change): void {
    const open = this.#open;
    if (open && open.changes.length < BATCH_FILES_MAX && !change.paths.some((path) => open.paths.has(path))) {
      open.changes.push(change);
      for (const path of change.paths) open.paths.add(path);
      return;
    }
    const batch = { changes: [change], paths: new Set(change.paths) };
    this.#open = batch;
    void this.#queue.run(() => {
      if (this.#open === batch) this.#open = undefined;
      return this.#apply(batch.changes);
    });
  }

  /** Stores several batches in one turn of the queue. `batches` is only read once all earlier changes are stored, and
   *  later changes wait until its last batch is stored. */
  addBatches(batches: AsyncIterable<readonly Planned[]>): Promise<void> {
    this.#open = undefined;
    return this.#queue.run(async () => {
      for await (const planned of batches) await this.#commit(planned);
    });
  }

  async #apply(changes: readonly Change[]): Promise<void> {
    const { store, onFailed } = this.#options;
    // If one record can't be read, they are read singly, so that only its own change fails.
    const records = await store.getMany(changes.map(({ paths }) => paths[0])).catch(() => undefined);
    const planned: Planned[] = [];
    const touched = new Set<string>();
    for (const [i, { paths, song, plan }] of changes.entries()) {
      try {
        const before = records ? records[i] : await store.get(paths[0]);
        const songs = [song, before?.description?.song, before?.audioHash].filter((id) => id !== undefined);
        if (songs.some((id) => touched.has(id))) {
          await this.#commit(planned.splice(0));
          touched.clear();
        }
        for (const id of songs) touched.add(id);
        planned.push({ paths, ...(await plan(before)) });
      } catch (error) {
        await onFailed(paths, error);
      }
    }
    await this.#commit(planned);
  }

  async #commit(planned: readonly Planned[]): Promise<void> {
    const { store, onKept, onFailed } = this.#options;
    try {
      const writes = planned.flatMap((each) => each.writes);
      if (writes.length > 0) await store.write(writes);
    } catch (error) {
      const mayBeOneFile = planned.length > 1 && !isStoreShut(error);
      for (const one of planned) await (mayBeOneFile ? this.#commit([one]) : onFailed(one.paths, error));
      return;
    }
    for (const { paths, announce } of planned) {
      try {
        await announce?.();
        onKept(paths);
      } catch (error) {
        await onFailed(paths, error);
      }
    }
  }
}
