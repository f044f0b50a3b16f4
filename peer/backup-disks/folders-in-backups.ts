// Tracks which of this computer's shared folders lie inside a backup. They are saved in the database, because a folder
// may stop being shared while its disk is unplugged, or while the peer isn't running.
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { SHARED_BACKUPS, type SharedBackup } from '../../lib/protocol/shared-backups.ts';
import { birthOf, readIdentity } from '../../storage/backup-disk/layout.ts';
import { type Database, section, type Section, written } from '../../storage/database.ts';
import { skipIfSlow } from '../../storage/files/first-to-read.ts';
import type { Original } from '../../storage/files/verify-original.ts';
import { realpath } from '../../storage/gate/fs.ts';
import type { Library } from '../../storage/library/library.ts';
import { isBelow } from '../../storage/scanner/folders/is-below.ts';
import type { LossCause } from '../../storage/scanner/known-files.ts';
import type { Scanner } from '../../storage/scanner/scanner.ts';
import { isWithin } from '../recovery/writable-folder.ts';
import { readable } from '../user-data/base/merge.ts';
import { FlawedFiles, type SharedFolder } from './flawed-files.ts';

export interface FoldersInBackupsOptions {
  readonly database: Database;
  readonly scanner: Pick<Scanner, 'folders' | 'isSharing' | 'settled'>;
  readonly onChange: () => Promise<void> | undefined;
  readonly onError: (error: unknown) => void;
}

async function backupAbove(folder: string): Promise<(SharedFolder & SharedBackup) | undefined> {
  const realPath = await realpath(folder);
  for (let backupRoot = realPath; ; backupRoot = dirname(backupRoot)) {
    const id = (await readIdentity(backupRoot))?.id;
    if (id) return { folder, realPath, backupRoot, id, birthMs: Math.max(0, await birthOf(backupRoot)) };
    if (backupRoot === dirname(backupRoot)) return undefined;
  }
}

export class FoldersInBackups {
  readonly loaded: Promise<void>;
  readonly #options: FoldersInBackupsOptions;
  readonly #rows: Section;
  readonly #backups = new Map<string, SharedBackup>();
  readonly #flawed = new Map<string, FlawedFiles>();

  constructor(options: FoldersInBackupsOptions) {
    this.#options = options;
    this.#rows = section(options.database, 'folders-in-backups');
    this.loaded = this.#load().catch(options.onError);
  }

  get backups(): SharedBackup[] {
    return [...new Map([...this.#backups.values()].map((each) => [`${each.id} ${each.birthMs}`, each])).values()];
  }

  has(folder: string): boolean {
    return this.#backups.has(folder);
  }

  /** Whether a music folder is inside `root`. It compares paths, so it also works for a backup that has lost its id. */
  async isAnyInside(root: string): Promise<boolean> {
    const inside = this.#options.scanner.folders.map((folder) => skipIfSlow(folder, isWithin(folder, [root])));
    return (await Promise.all(inside)).includes(true);
  }

  /** Records the backup that a folder is inside. Call this before the folder is scanned. Finding no backup changes
   *  nothing, because its disk may be unplugged. */
  async check(folder: string): Promise<void> {
    await this.loaded;
    const found = await backupAbove(folder).catch(() => undefined);
    if (!found) return;
    this.#flawed.set(folder, new FlawedFiles(found));
    const backup = { id: found.id, birthMs: found.birthMs };
    if (!isDeepStrictEqual(backup, this.#backups.get(folder))) await this.#set(folder, backup);
  }

  /** Call this before a backup is first written to: the scan may not have begun, or the backup's id may be new. */
  async checkAll(): Promise<void> {
    const folders = new Set([...this.#options.scanner.folders, ...this.#backups.keys()]);
    await Promise.all([...folders].map((folder) => skipIfSlow(folder, this.check(folder))));
  }

  /** Why a new file isn't shared, if it is a backup's and is flawed. */
  flawOf(file: Original, library: Library | undefined): Promise<string | undefined> | undefined {
    return [...this.#flawed].find(([folder]) => isBelow(file.path, folder))?.[1].flawOf(file, library);
  }

  /** Whether a file that has left the library is still in its backup, and is only no longer shared. */
  stillHas(path: string, { isLeftOut = false }: LossCause = {}): boolean {
    const { scanner } = this.#options;
    return [...this.#backups.keys()].some(
      (folder) => isBelow(path, folder) && (isLeftOut || !scanner.isSharing(folder)),
    );
  }

  /** Forgets the folders that are no longer shared, once their songs have been withdrawn. */
  async prune(): Promise<void> {
    const { scanner } = this.#options;
    for (const folder of [...this.#backups.keys()].filter((each) => !scanner.isSharing(each))) {
      await scanner.settled();
      if (!scanner.isSharing(folder)) await this.#set(folder, undefined);
    }
  }

  async #load(): Promise<void> {
    for await (const [folder, row] of this.#rows.iterator()) {
      const [backup] = readable(row, SHARED_BACKUPS.decode)?.backups ?? [];
      if (backup) this.#backups.set(folder, backup);
    }
  }

  async #set(folder: string, backup: SharedBackup | undefined): Promise<void> {
    const { database, onChange, onError } = this.#options;
    if (backup) this.#backups.set(folder, backup);
    else for (const map of [this.#backups, this.#flawed]) map.delete(folder);
    const saving = written(database, () =>
      backup ? this.#rows.put(folder, SHARED_BACKUPS.encode({ backups: [backup] })) : this.#rows.del(folder),
    );
    await Promise.all([saving, onChange()]).catch(onError);
  }
}
