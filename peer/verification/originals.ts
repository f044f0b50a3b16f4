// Verifies the files in this computer's music folders, and remembers those that are damaged.
//
//     damaged   path -> [file 16, mtime, inode]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { type FileId, idToBytes } from '../../lib/ids.ts';
import { type Database, type Section, section, written } from '../../storage/database.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { Pace } from '../../storage/read-hashes.ts';
import { isOriginal, type Original, type OriginalVerdict, verifyOriginal } from '../../storage/verify-original.ts';

const check = checker('BAD_FILE');
const ROW_BYTES_MAX = 256;

/** The version of a file that was found damaged. A file that replaces it starts with a clean record. */
interface Version {
  readonly file: FileId;
  readonly mtimeMs: number;
  readonly inode: number;
}

export class Originals {
  readonly #database: Database;
  readonly #files: FileStore;
  readonly #rows: Section;
  readonly #listeners = new Set<() => void>();
  #loading: Promise<Map<string, Version>> | undefined;

  constructor(database: Database, files: FileStore) {
    this.#database = database;
    this.#files = files;
    this.#rows = section(database, 'damaged');
  }

  /** Calls the listener whenever a file is added to the damaged ones, or removed from them. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** @throws whatever `pace` throws */
  async verify(file: Original, pace: Pace): Promise<OriginalVerdict> {
    const verdict = await verifyOriginal(file, pace);
    if (verdict === 'damaged') await this.#remember(file);
    if (verdict === 'intact') await this.#forget(file.path);
    return verdict;
  }

  /** The first `limit` damaged files. Only these are looked up, so `total` may include replaced files. */
  async damaged(limit: number): Promise<{ readonly total: number; readonly files: readonly Original[] }> {
    // The database can't be read while it is reopened after a full disk, and `status` has to work then too.
    const versions = await this.#versions().catch(() => new Map<string, Version>());
    const files = await this.#lookUp(versions, limit).catch(() => []);
    return { total: versions.size, files };
  }

  async #lookUp(versions: ReadonlyMap<string, Version>, limit: number): Promise<Original[]> {
    const files: Original[] = [];
    for (const [path, version] of versions) {
      if (files.length >= limit) break;
      const known = await this.#files.get(path);
      if (isOriginal(known) && known.description.file === version.file && known.mtimeMs === version.mtimeMs) {
        files.push(known);
        continue;
      }
      await this.#forget(path);
      // A file that was moved is added at the end of the map, where this loop finds it again.
      const moved = (await this.#files.copiesOf(version.file))
        .filter(isOriginal)
        .find(({ inode, mtimeMs }) => inode === version.inode && mtimeMs === version.mtimeMs);
      if (moved) await this.#remember(moved);
    }
    return files;
  }

  async #remember({ path, description: { file }, mtimeMs, inode }: Original): Promise<void> {
    (await this.#versions()).set(path, { file, mtimeMs, inode });
    await this.#save(() => this.#rows.put(path, encode([idToBytes(file), mtimeMs, inode])));
  }

  async #forget(path: string): Promise<void> {
    if ((await this.#versions()).delete(path)) await this.#save(() => this.#rows.del(path));
  }

  /** On a full disk, which `status` reports, the damage is only remembered until the next start. */
  async #save(write: () => Promise<void>): Promise<void> {
    for (const listener of this.#listeners) listener();
    await written(this.#database, write).catch(() => undefined);
  }

  #versions(): Promise<Map<string, Version>> {
    this.#loading ??= this.#load().catch((error: unknown) => {
      this.#loading = undefined;
      throw error;
    });
    return this.#loading;
  }

  async #load(): Promise<Map<string, Version>> {
    const versions = new Map<string, Version>();
    for (const [path, row] of await this.#rows.iterator().all()) {
      try {
        const [file, mtimeMs, inode] = check.list(decode(row, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }), 3);
        versions.set(path, { file: check.id<FileId>(file), mtimeMs: Number(mtimeMs), inode: Number(inode) });
      } catch {
        // The next check finds the damage again, and overwrites the row.
      }
    }
    return versions;
  }
}
