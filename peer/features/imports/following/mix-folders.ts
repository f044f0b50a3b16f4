// Finds the folders that look like mixes. The first call reads the tags of all stored files. Later calls only read
// those of the folders in which a stored file has changed since.
import { dirname, join } from 'node:path';
import { SerialQueue } from '../../../../lib/async/serial-queue.ts';
import { expectGarbage } from '../../../../lib/system/heap-size.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { inNaturalOrder } from './path-order.ts';

/** A folder looks like a mix if its own files come from this many albums. */
const MIX_ALBUMS_MIN = 5;
/** Decoding this many files takes a few milliseconds, during which other requests wait. */
const FILES_AT_ONCE = 128;
/** Once more folders have changed, as in a first scan, they are no longer remembered, and all files are read again. */
const CHANGED_FOLDERS_MAX = 1_000;

type Files = Pick<FileStore, 'getMany' | 'onChange' | 'paths' | 'songsIn'>;

export class MixFolders {
  readonly #files: Files;
  readonly #queue = new SerialQueue();
  #mixes: readonly string[] = [];
  /** The folders for which `#mixes` may be wrong. */
  #stale: Set<string> | 'all' = 'all';

  constructor(files: Files) {
    this.#files = files;
    files.onChange((_payloads, paths) => {
      if (this.#stale === 'all') return;
      for (const path of paths) this.#stale.add(dirname(path));
      if (this.#stale.size > CHANGED_FOLDERS_MAX) this.#stale = 'all';
    });
  }

  all(): Promise<readonly string[]> {
    return this.#queue.run(async () => {
      const stale = this.#stale;
      if (stale !== 'all' && stale.size === 0) return this.#mixes;

      this.#stale = new Set();
      try {
        const kept = stale === 'all' ? [] : this.#mixes.filter((folder) => !stale.has(folder));
        const found = await this.#mixesAmong(stale === 'all' ? this.#files.paths() : this.#pathsIn(stale));
        this.#mixes = inNaturalOrder([...kept, ...found]);
        return this.#mixes;
      } catch (error) {
        this.#stale = 'all';
        throw error;
      }
    });
  }

  async *#pathsIn(folders: Iterable<string>): AsyncGenerator<string[]> {
    for (const folder of folders)
      for await (const [, songs] of this.#files.songsIn(folder, { isDeep: false }))
        yield songs.map(({ name }) => join(folder, name));
  }

  async #mixesAmong(batches: AsyncIterable<string[]>): Promise<string[]> {
    const albums = new Map<string, Set<string>>();
    for await (const paths of batches) {
      expectGarbage();
      for (let i = 0; i < paths.length; i += FILES_AT_ONCE) {
        for (const file of await this.#files.getMany(paths.slice(i, i + FILES_AT_ONCE))) {
          if (!file?.description?.tags.album) continue;
          const folder = dirname(file.path);
          albums.getOrInsertComputed(folder, () => new Set<string>()).add(file.description.tags.album);
        }
      }
    }
    return [...albums].flatMap(([folder, { size }]) => (size >= MIX_ALBUMS_MIN ? folder : []));
  }
}
