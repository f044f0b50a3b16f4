// Writes restored files under stored paths, which are untrusted. It follows no link and replaces nothing: a file or
// folder whose name is taken by something else gets a number.
import { dirname, join, posix } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { KeyedQueue } from '../../lib/async/keyed-queue.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { displayPath, pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { syncFolder } from '../../storage/files/durable.ts';
import { lstat, mkdir } from '../../storage/gate/fs.ts';
import { isWindowsName, safeName } from './file-names.ts';
import { type Contents, hasContentsOf, type Place, sizeAt, writeNewFile } from './target-folder.ts';

/** How file systems refuse a name. Some FAT drivers report a missing file. */
const BAD_NAME = ['EINVAL', 'EILSEQ', 'ENAMETOOLONG', 'ENOENT'];

/** The system's limit for a path, less room for numbers and a shortened file name. */
const FOLDER_BYTES_MAX = (process.platform === 'darwin' ? 1_024 : 4_096) - 160;

const numbered = (name: string, number: number): string => (number === 1 ? name : `${name} (${number})`);

/** Equal for paths that may compete for one file, also where case and accents are ignored. */
const keyOf = (path: string): string =>
  path
    .normalize('NFC')
    .toLowerCase()
    .replace(/ \(\d+\)|[^\p{L}\p{N}]/gu, '');

/** Tries a name as it is, and then in a form that every file system takes. */
async function withName<T>(name: string, extension: string, use: (name: string) => Promise<T>): Promise<T> {
  try {
    if (process.platform !== 'win32' || isWindowsName(name + extension)) return await use(name);
  } catch (error) {
    if (!BAD_NAME.includes(codeOf(error) ?? '')) throw error;
  }
  return use(safeName(displayPath(name), '_'));
}

export class NamedFolder {
  readonly #root: string;
  readonly #forbidden: string | undefined;
  readonly #turns = new KeyedQueue();

  /** @param options.forbidden a folder that nothing may be written into, even if it is below `root` */
  constructor(root: string, { forbidden }: { readonly forbidden?: string } = {}) {
    this.#root = root;
    this.#forbidden = forbidden?.toLowerCase();
  }

  /** Writes a song, unless it is there already. @throws whatever `open` or the disk throws */
  put(
    wanted: string,
    file: StoredLayout,
    { open, changedMs }: { open: () => Contents; changedMs: number },
  ): Promise<Place> {
    return this.#at(wanted, async (stem, extension) => {
      for (let number = 1; ; number++) {
        const path = numbered(stem, number) + extension;
        const whole = join(this.#root, path);
        const size = await sizeAt(whole);
        if (size === sizeOf(file) && (await hasContentsOf(whole, file))) return { path, exists: true };
        if (size !== undefined) continue;
        await writeNewFile(whole, open(), changedMs);
        return { path, exists: false };
      }
    });
  }

  has(path: string): Promise<boolean> {
    return this.#at(path, async (stem, extension) => (await sizeAt(join(this.#root, stem + extension))) !== undefined);
  }

  /** Writes a sidecar, unless its name is taken. */
  write(path: string, contents: readonly Uint8Array[]): Promise<void> {
    return this.#at(path, async (stem, extension) => {
      const whole = join(this.#root, stem + extension);
      if ((await sizeAt(whole)) === undefined) await writeNewFile(whole, contents);
    });
  }

  #at<T>(path: string, use: (stem: string, extension: string) => Promise<T>): Promise<T> {
    return this.#turns.run(keyOf(path), async () => {
      const { name, ext } = posix.parse(path);
      let folder = '';
      const parts = path.split('/').slice(0, -1);
      // The album's own folder is the last to be left out of a path that is too long.
      while (parts.length > 0 && Buffer.byteLength(join(this.#root, ...parts)) > FOLDER_BYTES_MAX) parts.splice(-2, 1);
      for (const part of parts) folder = await withName(part, '', (usable) => this.#enter(posix.join(folder, usable)));
      return withName(name, ext, (usable) => use(folder === '' ? usable : `${folder}/${usable}`, ext));
    });
  }

  async #enter(wanted: string): Promise<string> {
    for (let number = 1; ; number++) {
      const folder = numbered(wanted, number);
      const whole = join(this.#root, folder);
      if (whole.toLowerCase() === this.#forbidden) continue;
      const stats = await lstat(pathOnDisk(whole)).catch(async () => {
        await mkdir(pathOnDisk(whole)).catch((error: unknown) => codeOf(error) === 'EEXIST' || Promise.reject(error));
        await syncFolder(pathOnDisk(dirname(whole)));
        return lstat(pathOnDisk(whole));
      });
      if (stats.isDirectory()) return folder;
    }
  }
}
