// Copies deleted files and those of undone uploads into the data folder, where nothing evicts them, and back into their
// music folder.
import { dirname, join, parse, posix } from 'node:path';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { makeFolder, syncFolder, syncName } from '../../../storage/files/durable.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { blocksOf, lstat, rm, rmdir } from '../../../storage/gate/fs.ts';
import { isMusic } from '../../../storage/scanner/folders/folder.ts';
import { Obstacle } from '../../recovery/outcome.ts';
import { removePartial, writeNewFile } from '../../recovery/target-folder.ts';
import { areSameFiles, freeBytesAt, namesIn, statsOf } from './disk.ts';
import { numbered } from './names.ts';
import { Places } from './places.ts';
import { type FileDeletion, isKept, type TrashFile, type UploadRecord } from './records.ts';

export type StoredUpload = UploadRecord & { readonly root: string };

/** The record of files that are moved to the trash together. */
export type Removal = StoredUpload | FileDeletion;

export const isDeletion = (record: UploadRecord | FileDeletion): record is FileDeletion => 'isDeletion' in record;

export const placeOf = (removal: Removal, { json }: TrashFile): string =>
  isDeletion(removal) ? (json.storedAs as string) : join(removal.root, json.storedAs as string);

async function copy(from: string, to: string, changedMs?: number): Promise<void> {
  await writeNewFile(to, blocksOf(pathOnDisk(from)), changedMs ?? (await lstat(pathOnDisk(from))).mtimeMs);
}

/** Removes the folders that are empty now, but not the music folder's last entry: an empty music folder counts as an
 *  unplugged disk. */
export async function tidyUp(upload: StoredUpload, files: readonly TrashFile[]): Promise<void> {
  for (const start of new Set(files.map((file) => dirname(placeOf(upload, file))))) {
    await syncFolder(start).catch(() => undefined);
    for (let folder = start; folder.length > upload.root.length; folder = dirname(folder)) {
      if (dirname(folder) === upload.root && (await entriesOf(upload.root)).filter(isMusic).length <= 1) break;
      await rmdir(folder).catch(() => undefined);
    }
  }
}

export class KeptFiles {
  readonly #folder: string;

  constructor(data: string) {
    this.#folder = join(data, 'inbox', 'undone');
  }

  #pathOf({ id }: UploadRecord | FileDeletion, { sha256 }: TrashFile): string {
    return join(this.#folder, `${id}-${sha256}`);
  }

  async isIntact(removal: Removal, file: TrashFile): Promise<boolean> {
    return (await hashOfFile(this.#pathOf(removal, file)).catch(() => undefined)) === file.sha256;
  }

  /** Returns when every copy is on the disk and has been read back. @throws Obstacle */
  async keep(removal: Removal, files: readonly TrashFile[], signal: AbortSignal): Promise<void> {
    let bytes = 0;
    for (const file of files) bytes += (await lstat(pathOnDisk(placeOf(removal, file)))).size;
    try {
      await makeFolder(this.#folder);
      if (bytes > (await freeBytesAt(this.#folder))) throw new Error('there is no room');
      for (const file of files) {
        signal.throwIfAborted();
        if (await this.isIntact(removal, file)) continue;
        await rm(this.#pathOf(removal, file), { force: true });
        await copy(placeOf(removal, file), this.#pathOf(removal, file));
        if (!(await this.isIntact(removal, file))) throw new Error('the copy differs');
      }
    } catch {
      throw new Obstacle(signal.aborted ? 'offline' : 'cannot-keep');
    }
  }

  /** Replaces nothing: if another file has taken the name, this one gets a number. @returns each file's path */
  async putBack(removal: Removal, files: readonly TrashFile[]): Promise<Map<TrashFile, string>> {
    if (!isDeletion(removal)) return this.#putBackUploaded(removal, files);
    const paths = new Map<TrashFile, string>();
    for (const file of files) paths.set(file, await this.#putBackDeleted(removal, file));
    return paths;
  }

  /** Unlike an upload's, this path is the owner's own. So it may lead through a linked folder, and differ from another
   *  file's only in case. */
  async #putBackDeleted(deletion: FileDeletion, file: TrashFile): Promise<string> {
    const kept = this.#pathOf(deletion, file);
    const { dir, name, ext } = parse(placeOf(deletion, file));
    await makeFolder(pathOnDisk(dir), 0o777);

    for (let number = 1; ; number++) {
      const path = join(dir, numbered(name, number) + ext);
      const isFree = !(await statsOf(pathOnDisk(path)));
      if (isFree) await copy(kept, path, file.changedMs);
      if (!(await areSameFiles(pathOnDisk(path), kept))) {
        if (isFree) throw new Obstacle('failed');
        continue;
      }

      // The file may be from an attempt that was interrupted before these steps.
      await syncName(pathOnDisk(path));
      await removePartial(path);
      return path;
    }
  }

  async #putBackUploaded(upload: StoredUpload, files: readonly TrashFile[]): Promise<Map<TrashFile, string>> {
    const places = new Places(upload.root);
    const paths = new Map<TrashFile, string>();
    // Songs go last, so that the scanner finds them with their covers and cue sheets.
    for (const file of files.toSorted((a, b) => Number(Boolean(a.audio)) - Number(Boolean(b.audio)))) {
      const staged = this.#pathOf(upload, file);
      const { dir, name, ext } = posix.parse(file.json.storedAs as string);
      const folder = await places.folder(dir.split('/'));
      for (let number = 1; !paths.has(file); number++) {
        const place = await places.find(folder, numbered(name, number) + ext, { staged });
        if (!place) continue;
        await makeFolder(join(upload.root, folder), 0o777);
        if (!place.exists) await copy(staged, join(upload.root, place.path), file.changedMs);
        await places.take(place, staged);
        paths.set(file, place.path);
      }
    }
    return paths;
  }

  /** Deletes the copies of these records that no longer belong in the trash, including those that a crash has left. */
  async removeUnused(records: readonly (UploadRecord | FileDeletion)[]): Promise<void> {
    const used = new Set(
      records.flatMap((record) => record.results.filter(isKept).map((file) => this.#pathOf(record, file))),
    );
    for (const name of await namesIn(this.#folder)) {
      const path = join(this.#folder, name);
      // A copy without a record is kept, because the record may only be temporarily unreadable.
      const isKnown = name.endsWith('.part') || records.some(({ id }) => name.startsWith(id));
      if (isKnown && !used.has(path)) await rm(path, { force: true });
    }
  }
}
