// The directories that the house's computers show, as one tree. Directories with the same path below a music folder are
// one, whichever computers have them.
import { hash } from 'node:crypto';
import { ID_BYTES, type PeerId } from '../../../lib/ids.ts';
import { compareSortTexts } from '../../../lib/music/collation.ts';
import { SHOWN_FOLDER, SHOWN_FOLDER_KEY, type ShownFolder } from '../../../lib/protocol/folder-registers.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { findableWords } from '../../../storage/library/matching.ts';
import type { RegisterChange } from '../../replication/transaction.ts';
import { readable } from '../../user-data/base/merge.ts';
import { type Piece, pieceOf } from './piece.ts';

const NONE: readonly never[] = [];

/** A folder's id is a hash of its path, so it is the same on every computer. */
const idOf = (parent: string, name: string): string =>
  // Copying the digits frees the rest of the hash, which a slice would keep.
  Buffer.from(`fo-${hash('sha256', parent + name).slice(0, 2 * ID_BYTES)}`).toString();

export const TOP_FOLDER_ID = idOf('', 'folder');

/** The natural order, with 2 before 10. Names that sort alike still get one order on every computer. */
export const compareNames = (a: string, b: string): number => compareSortTexts(a, b) || Number(a > b) - Number(a < b);

export class Directory {
  readonly id: string;
  readonly name: string;
  readonly parent: Directory | undefined;
  /** In the order of their names, after `tidy`. */
  children: Directory[] | undefined;
  pieces: Piece[] | undefined;
  /** The rows of its own tracks in the library, in order. */
  rows: readonly number[] = NONE;
  /** The number of tracks in it and below it, after `tidy`. */
  total = 0;
  #words: string | undefined;

  constructor(id: string, name: string, parent: Directory | undefined) {
    this.id = id;
    this.name = name;
    this.parent = parent;
  }

  /** The words by which a search finds it. */
  get words(): string {
    // Joining makes one string of the many small ones that the words were put together from.
    return (this.#words ??= findableWords(this.name).split(' ').join(' '));
  }

  /** The directories that lead to it, from the first below the top. It is the last itself, unless it is the top. */
  get path(): Directory[] {
    const path: Directory[] = this.parent ? [this] : [];
    for (let above = this.parent; above?.parent; above = above.parent) path.push(above);
    return path.reverse();
  }

  /** This directory and all below it, each before its children. */
  withAllBelow(): Directory[] {
    const all: Directory[] = [];
    const waiting: Directory[] = [this];
    for (let next = waiting.pop(); next; next = waiting.pop()) {
      all.push(next);
      const children = next.children ?? NONE;
      for (let i = children.length - 1; i >= 0; i--) waiting.push(children[i] as Directory);
    }
    return all;
  }
}

export class Directories {
  readonly top = new Directory(TOP_FOLDER_ID, '', undefined);
  /** The directories whose `rows` are out of date. */
  readonly stale = new Set<Directory>();
  readonly #byId = new Map([[TOP_FOLDER_ID, this.top]]);
  readonly #unsorted = new Set<Directory>();
  /** Lets all pieces of a computer share one string. */
  readonly #computers = new Map<PeerId, PeerId>();
  readonly forgotten: readonly PeerId[];

  /** @param forgotten the computers whose registers don't count */
  constructor(forgotten: readonly PeerId[]) {
    this.forgotten = forgotten;
  }

  get isEmpty(): boolean {
    return this.#byId.size === 1 && !this.top.pieces?.length;
  }

  /** Changes with any register, whatever order they arrive in. */
  get checksum(): number {
    let sum = 0;
    for (const { pieces = NONE } of this.all()) for (const { checksum } of pieces) sum += checksum;
    return sum;
  }

  get(id: string): Directory | undefined {
    return this.#byId.get(id);
  }

  all(): Iterable<Directory> {
    return this.#byId.values();
  }

  /** Adds a register that the tree doesn't have yet. */
  add(operation: Operation): void {
    const folder = this.#read(operation);
    if (!folder) return;

    const origin = this.#computers.get(operation.origin) ?? operation.origin;
    this.#computers.set(origin, origin);

    const directory = this.#open(folder.path);
    const piece = pieceOf({ origin, key: operation.key }, folder);
    if (directory.pieces) directory.pieces.push(piece);
    else directory.pieces = [piece];
    this.stale.add(directory);
  }

  /** Applies a change, even one that the tree already has. */
  replace({ before, after }: RegisterChange): void {
    for (const folder of [before && this.#read(before), this.#read(after)]) {
      if (!folder) continue;
      const directory = this.#open(folder.path);
      directory.pieces = directory.pieces?.filter(({ origin, key }) => origin !== after.origin || key !== after.key);
      this.stale.add(directory);
    }

    this.add(after);
  }

  /** Sorts new directories into place, removes those that no register needs, and counts the tracks below each. */
  tidy(): void {
    for (const { children } of this.#unsorted) children?.sort((a, b) => compareNames(a.name, b.name));
    this.#unsorted.clear();

    const isKept = ({ id }: Directory): boolean => this.#byId.has(id);
    for (const directory of this.top.withAllBelow().reverse()) {
      if (directory.children?.every(isKept) === false) directory.children = directory.children.filter(isKept);
      const { children = NONE, pieces = NONE, rows, parent } = directory;
      directory.total = rows.length;
      for (const { total } of children) directory.total += total;
      if (parent && children.length + pieces.length === 0) this.#byId.delete(directory.id);
    }
  }

  #read({ origin, key, value }: Operation): ShownFolder | undefined {
    if (!value || this.forgotten.includes(origin) || !SHOWN_FOLDER_KEY.parse(key)) return undefined;
    return readable(value, SHOWN_FOLDER.decode);
  }

  /** Finds or creates a directory. */
  #open(path: readonly string[]): Directory {
    let directory = this.top;
    for (const stored of path) {
      // macOS spells accents differently from other systems.
      const name = stored.normalize();
      const id = idOf(directory.id, name);
      directory = this.#byId.get(id) ?? this.#create(new Directory(id, name, directory), directory);
    }
    return directory;
  }

  #create(directory: Directory, parent: Directory): Directory {
    this.#byId.set(directory.id, directory);
    if (parent.children) parent.children.push(directory);
    else parent.children = [directory];
    this.#unsorted.add(parent);
    return directory;
  }
}
