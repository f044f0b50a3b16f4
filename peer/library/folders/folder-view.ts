// The tree of shown folders, narrowed to some libraries. Folders that lead to no track are left out. A view remembers
// what it has counted, so it is replaced when the tree or the library changes.
import type { FolderJson, FolderPageJson } from '../../../lib/api/tree.ts';
import { atOnce, type Steps, visiting } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { type LibraryScope, within } from '../libraries.ts';
import type { Directories, Directory } from './directories.ts';
import type { PieceStore } from './piece.ts';

const FOLDERS_PER_STEP = 1_024;

export class FolderView {
  readonly library: Library;
  readonly store: PieceStore;
  readonly scope: LibraryScope | undefined;
  readonly #directories: Directories;
  readonly #totals = new Map<Directory, number>();
  #allDirectories: readonly Directory[] | undefined;
  #isCovered: ((track: LibrarySong) => boolean) | undefined;
  #artistsOutside: ReadonlySet<string> | undefined;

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
    return `${this.#directories.checksum} ${this.totalOf(this.top)}`;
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
      for (const row of each.rows) if (this.covers(row)) total += 1;
      totals.set(each, total);
    });
  }

  foldersIn({ children = [] }: Directory): Directory[] {
    return children.filter((child) => this.totalOf(child) > 0);
  }

  rowsIn({ rows }: Directory): readonly number[] {
    return this.scope ? rows.filter((row) => this.covers(row)) : rows;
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
      const row = at.rows.find((each) => this.covers(each));
      if (row !== undefined) return this.library.glanceAtRow(row);
    }
    return undefined;
  }

  /** The ids of the artists whose albums or other songs have a track that is in no shown folder. */
  get artistsOutside(): ReadonlySet<string> {
    if (this.#artistsOutside) return this.#artistsOutside;

    const shown = new Set(this.rowsBelow(this.top));
    const ids = new Set<string>();
    for (const row of this.library.rowsWhere((track) => !shown.has(track.row) && this.covers(track.row))) {
      const track = this.library.glanceAtRow(row);
      const credits = track.album ? track.albumArtists : track.artists.slice(0, 1);
      for (const { of } of credits) ids.add(of.id);
      if (credits.length === 0) ids.add(track.album?.of.mainArtist?.id ?? NO_ARTIST);
    }
    return (this.#artistsOutside = ids);
  }

  parentsOf({ parent }: Directory): FolderPageJson['parents'] {
    return (parent?.path ?? []).map(({ id, name }) => ({ id, name }));
  }

  toJson(directory: Directory): FolderJson {
    const track = this.firstTrackOf(directory);
    const cover = track?.cover || track?.album?.of.cover || null;
    return { id: directory.id, name: directory.name, songs: this.totalOf(directory), cover };
  }
}
