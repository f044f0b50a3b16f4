// The names by which a search finds files that are waiting to be scanned. Paths are known without reading a file, but
// may not name the song. So the tags of one sample file in each folder are read ahead of the scan. The folder's other
// files follow only if the sample's tags have words that its path lacks.
import { basename, dirname, parse } from 'node:path';
import { findableWords } from '../../library/matching.ts';
import type { SeenFile } from '../folders/folder.ts';

/** Ends each name in a text, so that a match of a whole name can be recognised. */
export const NAME_END = ' |';
const LEADING_NUMBERS = /^[\d\W_]+/;

export interface WaitingFolder {
  readonly device: number;
  /** Includes files that have been read since. */
  readonly files: SeenFile[];
  /** Computed by the first search, because most scans have none. */
  words?: string;
}

export interface WaitingNamesOptions {
  /** A file's path below its music folder. */
  readonly nameOf: (path: string) => string;
  readonly isWaiting: (file: SeenFile) => boolean;
}

const textOf = (names: readonly string[]): string => names.map((name) => findableWords(name) + NAME_END).join('');

export class WaitingNames {
  readonly #options: WaitingNamesOptions;
  readonly #folders = new Map<string, WaitingFolder>();
  readonly #words = new WeakMap<SeenFile, string>();
  /** For each device, a stack of the folders that have had no sample read yet. */
  readonly #unsampled = new Map<number, WaitingFolder[]>();
  /** For each device, a stack of the files whose tags are read ahead after the samples. */
  readonly #unread = new Map<number, SeenFile[]>();
  readonly #samples = new WeakSet<SeenFile>();

  constructor(options: WaitingNamesOptions) {
    this.#options = options;
  }

  get folders(): Iterable<WaitingFolder> {
    return this.#folders.values();
  }

  add(files: readonly SeenFile[]): void {
    const added: WaitingFolder[] = [];
    for (const file of files) {
      const path = dirname(file.path);
      if (this.#folders.get(path)?.files.push(file)) continue;

      const folder = { device: file.device, files: [file] };
      this.#folders.set(path, folder);
      added.push(folder);
    }

    // The scan begins with the newest folders, so reading ahead begins with the oldest.
    const timeOf = ({ files: [first] }: WaitingFolder): number => first?.mtimeMs ?? 0;
    for (const folder of added.sort((a, b) => timeOf(b) - timeOf(a)))
      listIn(this.#unsampled, folder.device).push(folder);
  }

  clear(): void {
    for (const map of [this.#folders, this.#unsampled, this.#unread]) map.clear();
  }

  /** The words of the folders above a file, up to its music folder, with a space before each. */
  wordsOfFolder(folder: WaitingFolder): string {
    const { path } = folder.files[0] as SeenFile;
    return (folder.words ??= NAME_END + textOf(this.#options.nameOf(path).split(/[\\/]/).slice(0, -1)));
  }

  /** The words of a file's name, and of its tags once they are known. */
  wordsOfFile(file: SeenFile): string {
    const known = this.#words.get(file);
    if (known !== undefined) return known;

    // The track number is split off, so that a search for the title matches a whole name.
    const { name } = parse(basename(file.path));
    const number = LEADING_NUMBERS.exec(name)?.[0] ?? '';
    const words = textOf([number, name.slice(number.length)]);
    this.#words.set(file, words);
    return words;
  }

  /** Takes the next files whose tags are worth reading ahead. */
  takeForReadAhead(device: number, count: number): SeenFile[] {
    const { isWaiting } = this.#options;
    const folders = listIn(this.#unsampled, device);
    const unread = listIn(this.#unread, device);
    const files: SeenFile[] = [];

    while (files.length < count && folders.length + unread.length > 0) {
      const folder = folders.pop();
      const file = folder ? folder.files.find(isWaiting) : unread.pop();
      if (!file || !isWaiting(file)) continue;
      if (folder) this.#samples.add(file);
      files.push(file);
    }
    return files;
  }

  /** Adds the names from a file's tags. If a sample adds new words, the rest of its folder is queued for reading. */
  setTags(file: SeenFile, names: readonly string[]): void {
    const folder = this.#folders.get(dirname(file.path));
    if (!folder) return;

    const inPath = this.wordsOfFolder(folder) + this.wordsOfFile(file);
    const further = names.filter((name) => !hasAllWords(inPath, name));
    if (further.length === 0) return;
    this.#words.set(file, this.wordsOfFile(file) + textOf(further));

    if (!this.#samples.has(file)) return;
    const unread = listIn(this.#unread, folder.device);
    for (const other of folder.files) if (other !== file) unread.push(other);
  }
}

function hasAllWords(text: string, name: string): boolean {
  const words = findableWords(name).split(' ').slice(1);
  return words.every((word) => text.includes(` ${word} `));
}

function listIn<T>(lists: Map<number, T[]>, device: number): T[] {
  return lists.getOrInsert(device, []);
}
