// Keeps damaged and unfinished files out of the library when a music folder is inside a backup. The scanner has never
// seen them before, so they would become songs of their own, which other disks would then back up and restore.
import { join, relative, sep } from 'node:path';
import { foldedPath } from '../../storage/backup-disk/backup-index.ts';
import type { IndexedSong, IndexEntry } from '../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../storage/backup-disk/index-file.ts';
import type { Original } from '../../storage/files/verify-original.ts';
import type { Library } from '../../storage/library/library.ts';
import { liveFilesOf, longerSongsOf } from './deletions.ts';

type Written = Pick<IndexedSong, 'bytes' | 'mtimeMs' | 'payload'>;

export interface SharedFolder {
  /** The path under which it is scanned, which may be a link. */
  readonly folder: string;
  readonly realPath: string;
  readonly backupRoot: string;
}

export class FlawedFiles {
  readonly #shared: SharedFolder;
  #written: Promise<Map<string, Written>> | undefined;

  constructor(shared: SharedFolder) {
    this.#shared = shared;
  }

  /** @returns why a file in the folder isn't shared, if there is a reason */
  async flawOf(file: Original, library: Library | undefined): Promise<string | undefined> {
    const { folder, realPath, backupRoot } = this.#shared;
    const { description } = file;
    if (library && longerSongsOf(description, library).some((song) => liveFilesOf(song, library).length > 0))
      return 'is only the beginning of a song that is in the library';
    const path = relative(backupRoot, join(realPath, relative(folder, file.path))).replaceAll(sep, '/');
    const written = (await (this.#written ??= this.#readIndex())).get(foldedPath(path));
    // Audio that has changed while the file's size and time stayed the same counts as damage, and not as an edit.
    const isUntouched = written?.bytes === file.sizeBytes && Math.abs(written.mtimeMs - file.mtimeMs) < 1;
    return isUntouched && written.payload !== description.payload ? 'was damaged after it was backed up' : undefined;
  }

  async #readIndex(): Promise<Map<string, Written>> {
    const entries: IndexEntry[] = await new IndexFile(this.#shared.backupRoot).read().catch(() => []);
    const songs = entries.filter((entry) => entry.kind === 'song');
    return new Map(songs.map(({ path, bytes, mtimeMs, payload }) => [foldedPath(path), { bytes, mtimeMs, payload }]));
  }
}
