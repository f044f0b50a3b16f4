// Finds free paths in the inbox, the music folder for uploads, without writing to it. Names are compared as Windows and
// macOS compare them.
import { join, posix } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { IGNORED_NAMES_TRIED_MAX } from '../../../lib/limits.ts';
import { isSharedWith } from '../../../storage/scanner/folders/is-shared.ts';
import { areSameFiles, namesIn, statsOf } from './disk.ts';
import { nameKey, numbered } from './names.ts';

export interface Place {
  /** Inside the inbox, with slashes. */
  readonly path: string;
  /** Whether the same bytes are there already, or will be. */
  readonly exists: boolean;
}

interface Entry {
  readonly path: string;
  /** The current location of its bytes, which is a temporary one for a planned file. */
  readonly onDisk: string;
}

export class Places {
  readonly #root: string;
  readonly #folders = new Map<string, Map<string, Entry>>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Returns the path for these nested folders. A name gets a number if it is taken by a file or a link, which could
   *  lead out of the inbox, or if the scanner would ignore the folder. */
  async folder(names: readonly string[]): Promise<string> {
    const name = names.at(-1);
    if (name === undefined) return '';
    const parent = await this.folder(names.slice(0, -1));
    const entries = await this.#entriesOf(parent);
    for (let number = 1, leftOut = 0; leftOut < IGNORED_NAMES_TRIED_MAX; number++) {
      const key = nameKey(numbered(name, number));
      const entry = entries.get(key) ?? this.#entry(parent, numbered(name, number));
      if ((await statsOf(entry.onDisk))?.isDirectory() === false) continue;
      if (await isSharedWith(entry.onDisk, { root: this.#root })) {
        entries.set(key, entry);
        return entry.path;
      }
      leftOut += 1;
    }
    throw new PeerError(
      'BAD_USAGE',
      `an ignore file in the music folder for uploads leaves out "${name}"; remove its pattern`,
    );
  }

  /** @returns undefined if another file has that name */
  async find(folder: string, name: string, { staged }: { readonly staged: string }): Promise<Place | undefined> {
    const entry = (await this.#entriesOf(folder)).get(nameKey(name));
    if (entry === undefined) return { path: posix.join(folder, name), exists: false };
    return (await areSameFiles(entry.onDisk, staged)) ? { path: entry.path, exists: true } : undefined;
  }

  async names(folder: string): Promise<string[]> {
    return [...(await this.#entriesOf(folder)).values()].map(({ path }) => posix.basename(path));
  }

  /** Reserves a path for the file at `staged`, so that later searches find it there. */
  async take({ path }: Place, staged: string): Promise<void> {
    (await this.#entriesOf(posix.dirname(path))).set(nameKey(posix.basename(path)), { path, onDisk: staged });
  }

  #entry(folder: string, name: string): Entry {
    return { path: posix.join(folder, name), onDisk: join(this.#root, folder, name) };
  }

  async #entriesOf(folder: string): Promise<Map<string, Entry>> {
    let entries = this.#folders.get(folder);
    if (entries) return entries;
    const names = await namesIn(join(this.#root, folder));
    entries = new Map(names.map((name) => [nameKey(name), this.#entry(folder, name)]));
    this.#folders.set(folder, entries);
    return entries;
  }
}
