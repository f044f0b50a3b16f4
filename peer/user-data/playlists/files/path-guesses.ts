// Guesses at the tags of a playlist's songs, from their paths. The scanner guesses in the same way for files without
// tags.
import { keyOf } from '../../../../lib/music/fold.ts';
import { type FolderNames, folderNamesOf, type Guess, guessTags } from '../../../../storage/scanner/tags/guess-tags.ts';
import { GENERIC_FOLDERS } from '../../../../storage/scanner/tags/path-words.ts';
import { partsOf } from './path-ends.ts';

/** File names from which a folder's way of naming is guessed: more than an album has, and some milliseconds of work. */
const NAMES_MAX = 64;

const folderOf = (parts: readonly string[]): string => parts.slice(0, -1).join('/');

export class PathGuesses {
  /** Some file names from each folder of the playlist. */
  readonly #files = new Map<string, string[]>();
  readonly #names = new Map<string, FolderNames>();

  /** Adds a path of the playlist. */
  add(path: string): void {
    const parts = partsOf(path);
    const files = this.#files.get(folderOf(parts));
    if (files === undefined) this.#files.set(folderOf(parts), [parts.at(-1) ?? '']);
    else if (files.length < NAMES_MAX) files.push(parts.at(-1) ?? '');
  }

  /** Guesses the tags of one song. All paths of the playlist have to be added before. */
  of(path: string): Guess {
    const parts = partsOf(path);
    const folder = folderOf(parts);
    const names = this.#names.getOrInsertComputed(folder, () => folderNamesOf(this.#files.get(folder) ?? []));
    // Folders above the music are no artists and albums: "C:", "Users", "Ann".
    const store = parts.findLastIndex((part, i) => i < parts.length - 1 && GENERIC_FOLDERS.has(keyOf(part)));
    return guessTags(
      parts
        .slice(store + 1)
        .filter((part) => !/^[a-z]:$/i.test(part))
        .join('/'),
      names,
    );
  }
}
