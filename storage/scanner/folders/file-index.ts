// The files that are known, by folder. The index holds enough to see what changed without asking the store, and nothing more,
// because a library of a million files is held in memory here.
import { dirname } from 'node:path';
import type { SeenFile } from './folder.ts';

export interface Stamp {
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  readonly ctimeMs: number;
  readonly inode: number;
  readonly song: boolean;
  /** As `KnownFile.disk`. The index keeps one string for all files of a disk. */
  readonly disk: string;
  readonly sheetStamp?: number | undefined;
}

/** No file has it: one that is known with it as its mtime is read anew, as its ctime only its tags. */
export const UNKNOWN_TIME = Number.NaN;

/** Whether a file looks as it did, whatever its name. Renaming a file changes its ctime on many disks, so that is not asked. */
export const isAlike = (known: Pick<Stamp, 'sizeBytes' | 'mtimeMs'> | undefined, seen: Pick<SeenFile, 'sizeBytes' | 'mtimeMs'>): boolean =>
  known !== undefined && known.sizeBytes === seen.sizeBytes && known.mtimeMs === seen.mtimeMs;

/**
 * Whether a file is as it was when it was last read. Its inode says nothing: FAT and exFAT number their files anew at each mount.
 * The ctime shows what a tag editor hides that puts the mtime back. It says nothing where it is equal to the mtime, because
 * exFAT forgets it at each mount and gives the mtime instead.
 */
export const isUnchanged = (known: Pick<Stamp, 'sizeBytes' | 'mtimeMs' | 'ctimeMs'> | undefined, seen: Pick<SeenFile, 'sizeBytes' | 'mtimeMs' | 'ctimeMs'>): boolean =>
  known !== undefined && isAlike(known, seen) && !Number.isNaN(known.ctimeMs) && (known.ctimeMs === seen.ctimeMs || seen.ctimeMs === seen.mtimeMs);

/**
 * Whether a file is on a disk that was not recorded with it. Its tags are then read again, which records the disk. A disk that
 * does not show is no news, because some servers are mounted only while they are used.
 */
export const isOnNewDisk = (known: Pick<Stamp, 'disk'> | undefined, seen: Pick<SeenFile, 'disk'>): boolean =>
  seen.disk !== '' && seen.disk !== known?.disk;

/** Whether the cue sheets beside a song have changed since it was read. */
export const hasOtherSheets = (known: Stamp | undefined, seen: Pick<SeenFile, 'sheetStamp'>): boolean =>
  known?.song === true && known.sheetStamp !== seen.sheetStamp;

export interface Renamed {
  readonly from: string;
  readonly file: SeenFile;
}

export class FileIndex {
  readonly #folders = new Map<string, Map<string, Stamp>>();
  /** By disk: the string that the stamps of its files share, and their number. */
  readonly #disks = new Map<string, { readonly disk: string; files: number }>();
  #songs = 0;

  get songs(): number {
    return this.#songs;
  }

  get(path: string): Stamp | undefined {
    return this.#folders.get(dirname(path))?.get(path);
  }

  set(path: string, stamp: Stamp): void {
    this.delete(path);
    const folder = dirname(path);
    let files = this.#folders.get(folder);
    if (files === undefined) this.#folders.set(folder, (files = new Map()));
    const shared = this.#disks.get(stamp.disk) ?? { disk: stamp.disk, files: 0 };
    this.#disks.set(shared.disk, shared);
    shared.files += 1;
    files.set(path, { ...stamp, disk: shared.disk });
    if (stamp.song) this.#songs += 1;
  }

  delete(path: string): void {
    const folder = dirname(path);
    const files = this.#folders.get(folder);
    const stamp = files?.get(path);
    if (files === undefined || stamp === undefined) return;
    files.delete(path);
    if (files.size === 0) this.#folders.delete(folder);
    const shared = this.#disks.get(stamp.disk);
    if (shared !== undefined && --shared.files === 0) this.#disks.delete(stamp.disk);
    if (stamp.song) this.#songs -= 1;
  }

  /** Folders in which files are known. */
  folders(): string[] {
    return [...this.#folders.keys()];
  }

  /** Folders in which files are known, and all folders above them. */
  populated(): Set<string> {
    const populated = new Set<string>();
    for (let folder of this.#folders.keys()) for (; !populated.has(folder); folder = dirname(folder)) populated.add(folder);
    return populated;
  }

  /** Disks below the music folders that hold known files, as `KnownFile.disk` names them. */
  disks(): string[] {
    return [...this.#disks.keys()].filter((disk) => disk !== '');
  }

  filesIn(folder: string): string[] {
    return [...(this.#folders.get(folder)?.keys() ?? [])];
  }

  /**
   * The same inode with the same size and time under another name is the same file.
   */
  matchRenames(changed: readonly SeenFile[], gone: readonly string[]): { readonly changed: SeenFile[]; readonly renamed: Renamed[]; readonly gone: string[] } {
    const goneByInode = new Map(gone.map((path) => [this.get(path)?.inode, path]));
    const renamed: Renamed[] = [];
    const rest: SeenFile[] = [];
    for (const file of changed) {
      const from = goneByInode.get(file.inode);
      if (from !== undefined && this.get(file.path) === undefined && isAlike(this.get(from), file)) {
        goneByInode.delete(file.inode);
        renamed.push({ from, file });
      } else rest.push(file);
    }
    const moved = new Set(renamed.map(({ from }) => from));
    return { changed: rest, renamed, gone: gone.filter((path) => !moved.has(path)) };
  }
}
