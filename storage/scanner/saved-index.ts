// Saves the scanner's index, so that a restart needn't decode every record. The file is only a cache: it names the
// revision of the records that it was made from, and one that is missing, stale or damaged is ignored.
//
// The scanner's own index is never saved once it is in use, because it runs ahead of the records and has problems that
// last for one run. Instead, the file is read again and updated from the records that have changed.
import { endianness } from 'node:os';
import { dirname } from 'node:path';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { UNSAVED_FILES_MAX } from '../../lib/limits.ts';
import type { FileStore } from '../file-store.ts';
import { statfs } from '../gate/fs.ts';
import { restore, type Section, sectionsOf } from '../library/snapshot/archive.ts';
import { readSnapshot, removeSnapshot, writeSnapshot } from '../library/snapshot/snapshot-file.ts';
import { KnownIndex } from './known-index.ts';

/** Increment this whenever the same records would give another index. The test `saved-index` fails until you do. */
export const INDEX_FORMAT = 1;

/** Saving takes work for every file, so it waits until this share of them has changed, or all have been looked at. */
const CHANGED_SHARE = 1 / 100;
/** The last of a disk's space is left to the database. */
const FREE_BYTES_MIN = 256 * 2 ** 20;
const READ_AT_ONCE = 512;

export interface SavedIndexOptions {
  readonly path: string;
  readonly store: FileStore;
}

interface Options extends SavedIndexOptions {
  readonly readAs: string;
  /** Resolves when the writes that have begun are over. */
  readonly settled: () => Promise<void>;
}

export class SavedIndex {
  readonly #options: Options;
  readonly #queue = new SerialQueue();
  /** The revision in the file. Undefined if the file is of no use, and all records have to be read. */
  #revision: string | undefined;
  /** The paths whose records have changed since then. Undefined if they aren't known. */
  #changed: Set<string> | undefined;
  #changeCount = 0;
  #songs = 0;
  #isSaveAllowed = false;
  #hasUnreadableRow = false;

  constructor(options: Options) {
    this.#options = options;
    options.store.onChange((_payloads, paths) => this.#noteChanges(paths));
    options.store.onUnreadableRow = () => this.#discard();
  }

  /** Reads the index from the file, or else from the records. @param isOver stops the reading early */
  load(isOver: () => boolean): Promise<KnownIndex> {
    const { store, readAs } = this.#options;
    return this.#queue.run(async () => {
      this.#changed = new Set();
      const revision = await store.revision();
      const saved = this.#hasUnreadableRow ? undefined : await this.#read(revision);
      if (saved) {
        this.#revision = revision;
        return saved;
      }

      await this.#remove();
      const index = new KnownIndex(readAs);
      if (await index.readRecords(store, isOver)) await this.#catchUpAndWrite(index).catch(() => undefined);
      return index;
    });
  }

  /** Lets the next `saveIfDue` save even a single change. Call this after work that took every file into account. */
  allowSave(): void {
    this.#isSaveAllowed = true;
  }

  /** Never fails. @param isOver stops a reading of all records early */
  saveIfDue(isOver: () => boolean): Promise<void> {
    if (!this.#isSaveAllowed && this.#changeCount <= this.#songs * CHANGED_SHARE) return Promise.resolve();
    this.#isSaveAllowed = false;
    this.#changeCount = 0;
    return this.#save(isOver);
  }

  /** Saves what has changed, unless that would take all records and so delay the stop. Never fails. */
  close(): Promise<void> {
    return this.#save(() => true);
  }

  /** Makes the next save read all records, because some may have changed unnoticed. */
  distrust(): void {
    this.#changed = undefined;
  }

  #noteChanges(paths: readonly string[]): void {
    this.#changeCount += paths.length;
    for (const path of paths) this.#changed?.add(path);
    if (this.#changed && this.#changed.size > UNSAVED_FILES_MAX) this.#changed = undefined;
  }

  /** Makes the next start read the records, which drops an unreadable one and has its file scanned again. */
  #discard(): void {
    if (this.#hasUnreadableRow) return;
    this.#hasUnreadableRow = true;
    void this.#queue.run(() => this.#remove());
  }

  #save(isOver: () => boolean): Promise<void> {
    const { store, readAs } = this.#options;
    const save = async (): Promise<void> => {
      if (this.#revision !== undefined && this.#changed?.size === 0) return;
      if (!(await this.#canWrite())) return;

      const saved = this.#changed && this.#revision !== undefined ? await this.#read(this.#revision) : undefined;
      this.#revision = undefined;
      if (saved) return this.#catchUpAndWrite(saved);

      this.#changed = new Set();
      const index = new KnownIndex(readAs);
      if (await index.readRecords(store, isOver)) await this.#catchUpAndWrite(index);
    };
    // A failure only makes the next start slower.
    return this.#queue.run(save).catch(() => undefined);
  }

  async #catchUpAndWrite(index: KnownIndex): Promise<void> {
    const { path, store } = this.#options;
    const revision = await this.#catchUp(index);
    this.#songs = index.files.songs;
    if (!revision || !(await this.#canWrite())) return;

    await writeSnapshot(path, [{ value: this.#subjectOf(revision) }, { array: store.fileIds() }, ...sectionsOf(index)]);
    this.#revision = revision;
  }

  /** Puts the changed records into the index.
   *  @returns the revision that it then matches; undefined if the changes aren't known, and empty in a new database */
  async #catchUp(index: KnownIndex): Promise<string | undefined> {
    const { store, settled } = this.#options;
    for (;;) {
      const revision = await store.revision();
      // The write that made this revision may not have reported its paths yet.
      await settled();
      if (!this.#changed) return undefined;
      if (this.#changed.size === 0) return revision;

      const paths = this.#changed.values().take(READ_AT_ONCE).toArray();
      for (const path of paths) this.#changed.delete(path);
      for (const [i, file] of (await store.getMany(paths)).entries()) {
        if (file) index.put(file);
        else index.remove(paths[i] as string);
      }
    }
  }

  async #canWrite(): Promise<boolean> {
    const { bavail, bsize } = await statfs(dirname(this.#options.path));
    return !this.#hasUnreadableRow && bavail * bsize >= FREE_BYTES_MIN;
  }

  /** @returns undefined unless the file is intact, and was made from this revision */
  async #read(revision: string): Promise<KnownIndex | undefined> {
    const { path, store, readAs } = this.#options;
    const isCurrent = (first: Section): boolean => 'value' in first && first.value === this.#subjectOf(revision);
    try {
      const [, fileIds, ...sections] = (await readSnapshot(path, isCurrent)) ?? [];
      if (!fileIds || !('array' in fileIds)) return undefined;

      const index = new KnownIndex(readAs);
      restore(index, sections);
      store.adoptFileIds(fileIds.array);
      this.#songs = index.files.songs;
      return index;
    } catch {
      // Whatever is wrong with the file, the records put it right.
      return undefined;
    }
  }

  #remove(): Promise<void> {
    this.#revision = undefined;
    return removeSnapshot(this.#options.path).catch(() => undefined);
  }

  #subjectOf(revision: string): string {
    return JSON.stringify([INDEX_FORMAT, endianness(), this.#options.readAs, revision]);
  }
}
