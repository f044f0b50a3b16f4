// Finds the files of a backup as this system spells them, and never through a link. It remembers the folders that it
// has seen, so use a new one for each inspection.
import type { Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import { entriesOf } from '../gate/entries.ts';
import { foldedPath } from './backup-index.ts';
import { isBackupPath } from './entry.ts';

interface Files {
  readonly root: string;
  statOf(path: string): Promise<Stats | undefined>;
}

export class Locator {
  readonly #files: Files;
  readonly #isFolder = new Map([['.', Promise.resolve(true)]]);
  readonly #listings = new Map<string, Promise<Map<string, string[]>>>();

  constructor(files: Files) {
    this.#files = files;
  }

  async find(path: string): Promise<{ path: string; stats: Stats } | undefined> {
    const exact = await this.#statOf(path);
    if (exact) return { path, stats: exact };
    const other = (await this.#spellingsOf(path)).find(isBackupPath);
    const stats = other && (await this.#statOf(other));
    return stats ? { path: other, stats } : undefined;
  }

  /** False if the folder, or one above it, is a link. */
  isFolder(path: string): Promise<boolean> {
    return this.#isFolder.getOrInsertComputed(path, () =>
      this.#statOf(path).then((stats) => stats?.isDirectory() === true),
    );
  }

  async #statOf(path: string): Promise<Stats | undefined> {
    return (await this.isFolder(posix.dirname(path))) ? this.#files.statOf(path) : undefined;
  }

  async #spellingsOf(path: string): Promise<string[]> {
    if (path === '.') return [path];
    const folder = posix.dirname(path);
    const listing = this.#listings.getOrInsertComputed(folder, () => this.#list(folder));
    return (await listing).get(foldedPath(path)) ?? [];
  }

  async #list(folder: string): Promise<Map<string, string[]>> {
    const paths: string[] = [];
    for (const spelling of await this.#spellingsOf(folder)) {
      if (!(await this.isFolder(spelling))) continue;
      for (const { name } of await entriesOf(join(this.#files.root, spelling))) paths.push(posix.join(spelling, name));
    }
    return groupBy(paths, foldedPath);
  }
}
