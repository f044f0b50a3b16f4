// The folders found by previous scans. A folder that is reachable by several paths belongs to the first of them.
import { dirname } from 'node:path';
import { identityOf, type Place, type StatOf } from './folder.ts';
import { FolderMap } from './folder-map.ts';

export class KnownFolders {
  readonly #places = new FolderMap<Place>();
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
    this.#disown(place.path);
    this.#places.set(place.path, place);
    this.#owners.set(place.identity, place.path);
  }

  delete(path: string): void {
    this.#disown(path);
    this.#places.delete(path);
  }

  #disown(path: string): void {
    const identity = this.#places.get(path)?.identity;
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

  /** The folders directly below one, including missing ones. */
  childrenOf(folder: string): string[] {
    return [...this.#places.childrenOf(folder), ...[...this.missing.keys()].filter((path) => dirname(path) === folder)];
  }

  /** The known folders in these trees, or all of them. */
  paths(trees?: readonly string[]): string[] {
    return trees?.flatMap((tree) => this.#places.within(tree)) ?? this.#places.keys();
  }
}
