// The files that searches have moved to the front of a scan. The latest search comes first. This only changes the order
// in which files are read, and none of it is stored.
import { REQUESTED_SEARCHES_MAX } from '../../../lib/limits.ts';
import type { SeenFile } from '../folders/folder.ts';

interface Search {
  readonly query: string;
  /** The files of each matching folder, in the order of reading. */
  readonly folders: readonly (readonly SeenFile[])[];
}

const firstFilesOf = ({ folders }: Search): SeenFile[] => folders.flatMap((files) => files.slice(0, 1));

export class RequestedFiles {
  readonly #isUnread: (file: SeenFile) => boolean;
  /** The latest first. */
  #searches: Search[] = [];

  /** @param isUnread whether a file is waiting or being read */
  constructor(isUnread: (file: SeenFile) => boolean) {
    this.#isUnread = isUnread;
  }

  /** Whether somebody is waiting for a first result. */
  get isUrgent(): boolean {
    return this.#searches.some((search) => firstFilesOf(search).some(this.#isUnread));
  }

  /** Whether an earlier search with these words has files left. */
  has(query: string): boolean {
    return this.#unfinished().some((search) => search.query === query);
  }

  add(query: string, folders: Search['folders']): void {
    const earlier = this.#unfinished().filter((search) => search.query !== query);
    this.#searches = [{ query, folders }, ...earlier].slice(0, REQUESTED_SEARCHES_MAX);
  }

  /** The file to read next: the first one of each folder that a search found, and then the albums. */
  next(isAvailable: (file: SeenFile) => boolean): SeenFile | undefined {
    for (const search of this.#unfinished()) {
      const file = firstFilesOf(search).find(isAvailable) ?? search.folders.flat().find(isAvailable);
      if (file) return file;
    }
    return undefined;
  }

  #unfinished(): Search[] {
    this.#searches = this.#searches.filter(({ folders }) => folders.some((files) => files.some(this.#isUnread)));
    return this.#searches;
  }
}
