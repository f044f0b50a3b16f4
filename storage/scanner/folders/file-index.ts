// The files that are known, by folder. The index holds enough to see what changed without asking the store, and nothing more,
// because a library of a million files is held in memory here.
import { basename, dirname, join, sep } from 'node:path';
import type { Archive } from '../../library/snapshot/archive.ts';
import type { SeenFile } from './folder.ts';
import { FolderMap } from './folder-map.ts';
import { LostPaths } from './lost-paths.ts';

export interface Stamp {
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  readonly ctimeMs: number;
  readonly inode: number;
  readonly song: boolean;
  /** As `KnownFile.disk`. The index keeps one string for all files of a disk. */
  readonly disk: string;
  readonly sheetStamp?: number | undefined;
  /** Only set for a song. */
  readonly companionStamp?: number | undefined;
  /** `GuestFiles.stamp` when the song was read. Missing if it has no guests. */
  readonly guestStamp?: number | undefined;
  /** The paths in `KnownFile.sidecars`, separated by NUL. */
  readonly sidecarPaths?: string;
  /** As `KnownFile.lostFrom`. */
  readonly lostFrom?: string | undefined;
}

/** The companion stamp that is recorded for a folder without pictures and lyrics. */
export const NO_COMPANIONS = 0;
/** No folder has this companion stamp. It stands in where an earlier version recorded none. */
export const UNKNOWN_COMPANIONS = -1;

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
 * Whether a file is in another mount or link than was recorded with it. A mount that does not show is no news, because some
 * servers are mounted only while they are used.
 */
export const isOnNewDisk = (known: Pick<Stamp, 'disk'> | undefined, seen: Pick<SeenFile, 'disk'>): boolean =>
  seen.disk !== known?.disk && (seen.disk !== '' || known?.disk.endsWith(sep) === true);

/** Whether the cue sheets beside a song have changed since it was read. */
export const hasOtherSheets = (known: Stamp | undefined, seen: Pick<SeenFile, 'sheetStamp'>): boolean =>
  known?.song === true && known.sheetStamp !== seen.sheetStamp;

/** Whether a song's companions may have changed. Unlike a new ctime, this causes none of the song to be hashed. */
export const hasOtherCompanions = (known: Stamp | undefined, seen: Pick<SeenFile, 'companionStamp'>): boolean =>
  known?.companionStamp !== undefined && known.companionStamp !== (seen.companionStamp ?? NO_COMPANIONS);

export interface Renamed {
  readonly from: string;
  readonly file: SeenFile;
}

/** A stamp is stored as this many numbers, which take a third of the memory of an object. */
const STAMP_NUMBERS = 8;

/** V8 keeps the whole of a string alive for as long as a slice of it is. */
const detached = (text: string): string => JSON.parse(JSON.stringify(text)) as string;

/** The lists have one entry for each file. 0 stands for the sidecars of the file before. */
type SavedFolder = readonly [folder: string, names: string[], offsets: number[], sidecarPaths: (string | 0)[]];

export class FileIndex {
  readonly lost = new LostPaths();
  /** For each folder, the offsets in `#stamps` by file name. */
  readonly #folders = new FolderMap<Map<string, number>>();
  #stamps: number[] = [];
  /** One for each stamp. Neighbours share their string, as the songs of an album usually can. */
  #sidecarPaths: string[] = [];
  readonly #freeOffsets: number[] = [];
  /** Stamps refer to a disk by its position here. */
  readonly #disks: { readonly disk: string; files: number }[] = [];
  readonly #diskNumbers = new Map<string, number>();
  #songs = 0;

  get songs(): number {
    return this.#songs;
  }

  /** Saves the index, or fills an empty one. */
  persist(archive: Archive): void {
    const isEmpty = this.#stamps.length === 0;
    const folders = archive.value(this.#folders.keys().map((folder) => this.#savedFolder(folder)));
    const { buffer } = archive.array(new Uint32Array(Float64Array.from(this.#stamps).buffer));
    const lost = archive.value(Array.from(this.lost.paths, (path) => [path, this.lost.placeOf(path)] as const));
    archive.list(this.#freeOffsets);
    archive.list(this.#disks);
    this.#songs = archive.value(this.#songs);
    if (!isEmpty) return;

    const stamps = new Float64Array(buffer);
    this.#stamps = new Array<number>(stamps.length).fill(Number.NaN);
    for (let i = 0; i < stamps.length; i++) this.#stamps[i] = stamps[i]!;
    this.#sidecarPaths = new Array<string>(stamps.length / STAMP_NUMBERS).fill('');
    for (const folder of folders) this.#restoreFolder(folder);
    for (const [i, { disk }] of this.#disks.entries()) this.#diskNumbers.set(disk, i);
    for (const [path, place] of lost) this.lost.set(path, place);
  }

  #savedFolder(folder: string): SavedFolder {
    const files = this.#folders.get(folder)!;
    const offsets = [...files.values()];
    const lists = offsets.map((at) => this.#sidecarPaths[at / STAMP_NUMBERS]!);
    return [folder, [...files.keys()], offsets, lists.map((list, i) => (list === lists[i - 1] ? 0 : list))];
  }

  #restoreFolder([folder, names, offsets, sidecarPaths]: SavedFolder): void {
    const files = new Map<string, number>();
    let list = '';
    for (let i = 0; i < names.length; i++) {
      files.set(names[i]!, offsets[i]!);
      if (sidecarPaths[i] !== 0) list = sidecarPaths[i] as string;
      this.#sidecarPaths[offsets[i]! / STAMP_NUMBERS] = list;
    }
    this.#folders.set(folder, files);
  }

  get(path: string): Stamp | undefined {
    return this.#stampAt(this.#folders.get(dirname(path))?.get(basename(path)), path);
  }

  /** Like `get`, and much faster for many files of one folder. @param path that of a file directly in `folder` */
  getIn(folder: string, path: string): Stamp | undefined {
    return this.#stampAt(this.#folders.get(folder)?.get(path.slice(folder.length + Number(!folder.endsWith(sep)))), path);
  }

  #stampAt(at: number | undefined, path: string): Stamp | undefined {
    if (at === undefined) return undefined;
    const stamps = this.#stamps;
    const diskAndSong = stamps[at + 5]!;
    const sidecarPaths = this.#sidecarPaths[at / STAMP_NUMBERS];
    const lostFrom = this.lost.placeOf(path);
    const stamp: { -readonly [Field in keyof Stamp]: Stamp[Field] } = {
      sizeBytes: stamps[at]!,
      mtimeMs: stamps[at + 1]!,
      ctimeMs: stamps[at + 2]!,
      inode: stamps[at + 3]!,
      sheetStamp: Number.isNaN(stamps[at + 4]) ? undefined : stamps[at + 4],
      companionStamp: Number.isNaN(stamps[at + 6]) ? undefined : stamps[at + 6],
      disk: this.#disks[diskAndSong >> 1]!.disk,
      song: (diskAndSong & 1) === 1,
    };
    if (!Number.isNaN(stamps[at + 7])) stamp.guestStamp = stamps[at + 7];
    if (sidecarPaths) stamp.sidecarPaths = sidecarPaths;
    if (lostFrom) stamp.lostFrom = lostFrom;
    return stamp;
  }

  set(path: string, stamp: Stamp): void {
    const { sizeBytes, mtimeMs, ctimeMs, inode, disk, song, lostFrom } = stamp;
    this.lost.set(path, lostFrom);
    const { sheetStamp = Number.NaN, companionStamp = Number.NaN, guestStamp = Number.NaN, sidecarPaths = '' } = stamp;
    const [folder, name] = [dirname(path), basename(path)];
    let files = this.#folders.get(folder);
    if (files === undefined) this.#folders.set(detached(folder), (files = new Map()));
    this.#release(files.get(name));
    const diskNumber = this.#diskNumbers.get(disk) ?? this.#disks.push({ disk, files: 0 }) - 1;
    this.#diskNumbers.set(disk, diskNumber);
    const at = this.#freeOffsets.pop() ?? this.#stamps.length;
    const diskAndSong = 2 * diskNumber + Number(song);
    const numbers = [sizeBytes, mtimeMs, ctimeMs, inode, sheetStamp, diskAndSong, companionStamp, guestStamp];
    for (let i = 0; i < STAMP_NUMBERS; i++) this.#stamps[at + i] = numbers[i]!;
    const previous = this.#sidecarPaths[at / STAMP_NUMBERS - 1];
    this.#sidecarPaths[at / STAMP_NUMBERS] = previous === sidecarPaths ? previous : sidecarPaths;
    files.set(detached(name), at);
    this.#count(at, 1);
  }

  delete(path: string): void {
    this.lost.set(path, undefined);
    const [folder, name] = [dirname(path), basename(path)];
    const files = this.#folders.get(folder);
    this.#release(files?.get(name));
    files?.delete(name);
    if (files?.size === 0) this.#folders.delete(folder);
  }

  #release(at: number | undefined): void {
    if (at === undefined) return;
    this.#count(at, -1);
    this.#freeOffsets.push(at);
  }

  #count(at: number, step: 1 | -1): void {
    const diskAndSong = this.#stamps[at + 5]!;
    this.#disks[diskAndSong >> 1]!.files += step;
    this.#songs += step * (diskAndSong & 1);
  }

  /** Folders in which files are known: those in these trees, or all of them. */
  folders(trees?: readonly string[]): string[] {
    return trees?.flatMap((tree) => this.#folders.within(tree)) ?? this.#folders.keys();
  }

  /** Folders with known files directly below this one. */
  subfoldersOf(folder: string): string[] {
    return this.#folders.childrenOf(folder);
  }

  /** Whether files are known in this folder or below it. */
  isPopulated(folder: string): boolean {
    return this.#folders.covers(folder);
  }

  /** Mounts and links below the music folders that hold known files, as `KnownFile.disk` names them. */
  disks(): string[] {
    return this.#disks.filter(({ disk, files }) => disk !== '' && files > 0).map(({ disk }) => disk);
  }

  /** The full paths of all songs' sidecars. */
  sidecars(): Set<string> {
    const all = new Set<string>();
    for (const folder of this.#folders.keys()) {
      const lists = new Set(Array.from(this.#folders.get(folder)!.values(), (at) => this.#sidecarPaths[at / STAMP_NUMBERS]));
      for (const list of lists) for (const path of list ? list.split('\0') : []) all.add(join(folder, path));
    }
    return all;
  }

  countIn(folder: string): number {
    return this.#folders.get(folder)?.size ?? 0;
  }

  filesIn(folder: string): string[] {
    const prefix = folder.endsWith(sep) ? folder : folder + sep;
    return Array.from(this.#folders.get(folder)?.keys() ?? [], (name) => prefix + name);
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
