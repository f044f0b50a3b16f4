// The tree of shown folders, narrowed to some libraries. Folders that lead to no track are left out. A view remembers
// what it has counted, so it is replaced when the tree or the library changes.
import type { FolderJson, FolderPageJson } from '../../../lib/api/tree.ts';
import { atOnce, type Steps, visiting } from '../../../lib/async/in-turns.ts';
import { BOOKS, MUSIC } from '../../../lib/music/libraries.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { type LibraryScope, tracksApart, within } from '../libraries.ts';
import type { Directories, Directory } from './directories.ts';
import type { Piece, PieceStore } from './piece.ts';

const FOLDERS_PER_STEP = 1_024;

export class FolderView {
  readonly library: Library;
  readonly store: PieceStore;
  readonly scope: LibraryScope | undefined;
  readonly #directories: Directories;
  readonly #totals = new Map<Directory, number>();
  #allDirectories: readonly Directory[] | undefined;
  #digest: string | undefined;
  #isCovered: ((track: LibrarySong) => boolean) | undefined;

  constructor(directories: Directories, { library, store, scope }: Pick<FolderView, 'library' | 'store' | 'scope'>) {
    this.#directories = directories;
    this.library = library;
    this.store = store;
    this.scope = scope;
  }

  get top(): Directory {
    return this.#directories.top;
  }

  /** Each directory before those below it, including those that the view leaves out. */
  get allDirectories(): readonly Directory[] {
    return (this.#allDirectories ??= this.top.withAllBelow());
  }

  get isEmpty(): boolean {
    return this.totalOf(this.top) === 0;
  }

  /** A text that changes with any name or file in the tree. */
  get digest(): string {
    return (this.#digest ??= `${this.#directories.checksum} ${this.totalOf(this.top)}`);
  }

  /** The top folder is found even if it is empty. */
  find(id: string): Directory | undefined {
    const directory = this.#directories.get(id);
    return directory && (directory === this.top || this.totalOf(directory) > 0) ? directory : undefined;
  }

  /** Whether a track is in the view's libraries. */
  covers(row: number): boolean {
    if (!this.scope) return true;
    this.#isCovered ??= within(this.library, this.scope).track;
    return this.#isCovered(this.library.glanceAtRow(row));
  }

  /** Whether a track is in the view's libraries through the directory of one of these pieces. A copy of a named
   *  library's song may lie in any other folder, whose name must not get out that way. */
  coversIn(pieces: readonly Piece[] | undefined, row: number): boolean {
    if (!this.covers(row)) return false;
    const ids = this.scope?.ids;
    if (!ids) return true;

    for (const { library } of pieces ?? []) {
      if (ids.includes(library ?? MUSIC)) return true;
      if (library === undefined && tracksApart(this.library).get(row)?.includes(BOOKS)) return true;
    }
    return false;
  }

  /** The number of tracks in a folder and below it. */
  totalOf(directory: Directory): number {
    if (!this.scope || directory.total === 0) return directory.total;

    if (!this.#totals.has(directory)) atOnce(this.countBelow(directory));
    return this.#totals.get(directory) ?? 0;
  }

  /** Does the work of `totalOf` ahead, in steps. */
  *countBelow(directory: Directory): Steps<void> {
    const totals = this.#totals;
    if (!this.scope || totals.has(directory)) return;
    yield* visiting(directory.withAllBelow().reverse(), FOLDERS_PER_STEP, (each) => {
      if (totals.has(each)) return;
      let total = 0;
      for (const child of each.children ?? []) total += totals.get(child) ?? 0;
      for (const row of each.rows) if (this.coversIn(each.pieces, row)) total += 1;
      totals.set(each, total);
    });
  }

  foldersIn({ children = [] }: Directory): Directory[] {
    return children.filter((child) => this.totalOf(child) > 0);
  }

  rowsIn({ rows, pieces }: Directory): readonly number[] {
    return this.scope ? rows.filter((row) => this.coversIn(pieces, row)) : rows;
  }

  /** A folder's own tracks, and then those of each subfolder. A track that is in several is listed once. */
  rowsBelow(directory: Directory): number[] {
    const rows = new Array<number>(this.totalOf(directory));
    const isListed = new Uint8Array(this.library.glanceAtRow(0).columns.end);
    let count = 0;
    for (const each of directory.withAllBelow()) {
      if (this.totalOf(each) === 0) continue;
      for (const row of this.rowsIn(each)) {
        if (!isListed[row]) rows[count++] = row;
        isListed[row] = 1;
      }
    }
    rows.length = count;
    return rows;
  }

  tracksAt(rows: readonly number[]): LibrarySong[] {
    return rows.flatMap((row) => this.library.trackAt(row) ?? []);
  }

  /** The first track in a folder or below it. */
  firstTrackOf(directory: Directory): LibrarySong | undefined {
    for (let at: Directory | undefined = directory; at; at = at.children?.find((child) => this.totalOf(child) > 0)) {
      const { rows, pieces } = at;
      const row = rows.find((each) => this.coversIn(pieces, each));
      if (row !== undefined) return this.library.glanceAtRow(row);
    }
    return undefined;
  }

  parentsOf({ parent }: Directory): FolderPageJson['parents'] {
    return (parent?.path ?? []).map(({ id, name }) => ({ id, name }));
  }

  toJson(directory: Directory): FolderJson {
    const track = this.firstTrackOf(directory);
    const cover = track?.album?.of.cover || track?.cover || null;
    return { id: directory.id, name: directory.name, songs: this.totalOf(directory), cover };
  }
}
