// The folders that were found by the last looks. A folder that several paths lead to belongs to the first of them.
import { dirname } from 'node:path';
import { identityOf, type Place, type StatOf } from './folder.ts';

export class KnownFolders {
  readonly #places = new Map<string, Place>();
  /** Path of a folder by its identity. */
  readonly #owners = new Map<string, string>();
  /** Folders that could not be read at the last look, with the reason. They stay known as they were before. */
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

  /** Whether a folder is there and is the one that was found under its path. */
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

  /** All of them, by the folder around them. */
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
