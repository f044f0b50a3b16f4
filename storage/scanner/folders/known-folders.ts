// The folders found by previous scans. A folder that is reachable by several paths belongs to the first of them.
import { dirname } from 'node:path';
import { identityOf, type Place, type StatOf } from './folder.ts';

export class KnownFolders {
  readonly #places = new Map<string, Place>();
  /** Maps a folder's identity to its path. */
  readonly #owners = new Map<string, string>();
  /** Folders that the last scan couldn't read, with the reason. Their previous state is kept. */
  missing: ReadonlyMap<string, string> = new Map();
  readonly #stat: StatOf;

  constructor(stat: StatOf) {
    this.#stat = stat;
  }

  get(path: string): Place | undefined {
    return this.#places.get(path);
  }

  add(place: Place): void {
    this.delete(place.path);
    this.#places.set(place.path, place);
    this.#owners.set(place.identity, place.path);
  }

  delete(path: string): void {
    const identity = this.#places.get(path)?.identity;
    this.#places.delete(path);
    if (identity !== undefined && this.#owners.get(identity) === path) this.#owners.delete(identity);
  }

  ownerOf(identity: string): string | undefined {
    return this.#owners.get(identity);
  }

  /** Whether the path still leads to the folder that was found there. */
  async isUnchanged(path: string): Promise<boolean> {
    const known = this.#places.get(path);
    return (
      known !== undefined &&
      (await this.#stat(path).then(
        (stats) => identityOf(stats) === known.identity,
        () => false,
      ))
    );
  }

  /** All folders, grouped by parent. */
  byParent(): Map<string, string[]> {
    const children = new Map<string, string[]>();
    for (const path of new Set([...this.#places.keys(), ...this.missing.keys()])) {
      const siblings = children.get(dirname(path));
      if (siblings === undefined) children.set(dirname(path), [path]);
      else siblings.push(path);
    }
    return children;
  }
}
