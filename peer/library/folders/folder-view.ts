// The tree of shown folders, as one request sees it. Folders that lead to no track are left out.
import type { FolderJson, FolderPageJson } from '../../../lib/api/tree.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Directories, Directory } from './directories.ts';
import type { ListingSources } from './listing.ts';

export class FolderView {
  readonly #directories: Directories;
  readonly sources: ListingSources;

  constructor(directories: Directories, sources: ListingSources) {
    this.#directories = directories;
    this.sources = sources;
  }

  get top(): Directory {
    return this.#directories.top;
  }

  /** The top folder is found even if it is empty. */
  find(id: string): Directory | undefined {
    const directory = this.#directories.get(id);
    return directory && (directory === this.top || this.totalOf(directory) > 0) ? directory : undefined;
  }

  /** The number of tracks in a folder and below it. */
  totalOf(directory: Directory): number {
    return directory.total;
  }

  foldersIn({ children = [] }: Directory): Directory[] {
    return children.filter((child) => this.totalOf(child) > 0);
  }

  rowsIn(directory: Directory): readonly number[] {
    return directory.rows;
  }

  /** A folder's own tracks, and then those of each subfolder. A track that is in several is listed once. */
  rowsBelow(directory: Directory): number[] {
    const rows = new Set<number>();
    for (const each of directory.withAllBelow()) for (const row of this.rowsIn(each)) rows.add(row);
    return [...rows];
  }

  tracksAt(rows: readonly number[]): LibrarySong[] {
    return rows.flatMap((row) => this.sources.library.trackAt(row) ?? []);
  }

  /** The first track in a folder or below it. */
  firstTrackOf(directory: Directory): LibrarySong | undefined {
    let first: Directory | undefined = directory;
    while (first && this.rowsIn(first).length === 0) first = first.children?.find((child) => this.totalOf(child) > 0);
    return first && this.sources.library.glanceAtRow(this.rowsIn(first)[0] as number);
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
