// Remembers that this computer has found new damage, until all of its files have been checked.
//
//     verification   'suspicion' -> [damaged path, [kind, path or payload] or null], or [] after the check
import { EventEmitter } from 'node:events';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { checker } from '../../lib/check.ts';
import { encode } from '../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import { type Database, section, written } from '../../storage/database.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { decodeItem, decodeRow, encodeItem } from './progress-store.ts';
import type { Item } from './stored-audio.ts';

const KEY = 'suspicion';
const check = checker('BAD_FILE');

export interface PendingCheck {
  readonly damagedPath: string;
  /** The last item that the check has passed. */
  last?: Item | undefined;
}

/** Originals are checked before copies, in the database's order. */
const hasPassed = ({ last }: PendingCheck, path: string): boolean =>
  last !== undefined && (last.kind === 'copy' || Buffer.compare(Buffer.from(path), Buffer.from(last.path)) <= 0);

export class Suspicion extends EventEmitter<{ change: [] }> {
  readonly #database: Database;
  readonly #files: FileStore;
  readonly #saves = new SerialQueue();
  #pending: PendingCheck | undefined;

  constructor(database: Database, files: FileStore) {
    super();
    this.#database = database;
    this.#files = files;
    files.beforeNewDamage = (path) => this.#raise(path);
  }

  /** Becomes another object when the check has to start again. */
  get pending(): PendingCheck | undefined {
    return this.#pending;
  }

  async load(): Promise<void> {
    const row = await section(this.#database, 'verification').get(KEY);
    try {
      if (row) return void (this.#pending ??= decodePending(row));
    } catch {
      // A damaged row counts as none.
    }
    // Releases up to 0.6 recorded damage without checking the other files.
    const [path] = await this.#files.damagedPaths();
    if (path !== undefined) await this.#raise(path);
  }

  passed(pending: PendingCheck, item: Item): Promise<void> {
    pending.last = item;
    return this.#save();
  }

  async clear(): Promise<void> {
    if (this.#pending) await this.#set(undefined);
  }

  /** Starts a check. A running one starts again if it has already passed the damaged file, because the disk is then
   *  still getting worse. */
  async #raise(damagedPath: string): Promise<void> {
    if (!this.#pending || hasPassed(this.#pending, damagedPath)) await this.#set({ damagedPath });
  }

  #set(pending: PendingCheck | undefined): Promise<void> {
    this.#pending = pending;
    this.emit('change');
    return this.#save();
  }

  #save(): Promise<void> {
    const pending = this.#pending;
    const row = encode(pending ? [pending.damagedPath, pending.last ? encodeItem(pending.last) : null] : []);
    return this.#saves.run(() => written(this.#database, () => section(this.#database, 'verification').put(KEY, row)));
  }
}

function decodePending(row: Uint8Array): PendingCheck | undefined {
  const [path, last] = check.list(decodeRow(row));
  if (path === undefined) return undefined;
  return { damagedPath: check.text(path, VALUE_BYTES_MAX), last: last ? decodeItem(check.list(last, 2)) : undefined };
}
