// Keeps ignore files from removing songs unasked. A pattern that appears while a folder is watched applies at once. One
// that is there at the first look may have been written for another program years ago, so the songs that were shared
// despite it are held until the owner confirms. Nothing is stored, because the confirmation removes those songs.
import { dirname } from 'node:path';
import type { FileIndex } from './file-index.ts';
import { isBelow } from './is-below.ts';

export class HeldSongs {
  readonly #index: FileIndex;
  /** The folders that have been listed since the start. */
  readonly #listed = new Set<string>();
  /** A song stays in here while no pattern matches it, because an editor may empty the ignore file for a moment. */
  readonly #held = new Set<string>();

  constructor(index: FileIndex) {
    this.#index = index;
  }

  /** Whether a file stays shared although an ignore file leaves it out. */
  holds(path: string): boolean {
    return this.#index.get(path)?.song === true && (this.#held.has(path) || !this.#listed.has(dirname(path)));
  }

  /** Records that a folder has been listed. @param held the songs in it that stayed */
  record(folder: string, held: readonly string[]): void {
    this.#listed.add(folder);
    for (const path of held) this.#held.add(path);
  }

  /** Lets the next look remove the held songs below a folder, or all of them. */
  release(folder?: string): void {
    for (const path of this.#held) if (folder === undefined || isBelow(path, folder)) this.#held.delete(path);
  }
}
