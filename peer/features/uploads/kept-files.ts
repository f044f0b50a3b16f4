// Copies an undone upload's files into the data folder, where nothing evicts them, and back into their music folder.
import { dirname, join, posix } from 'node:path';
import { makeFolder, syncFolder } from '../../../storage/files/durable.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { blocksOf, lstat, rm, rmdir } from '../../../storage/gate/fs.ts';
import { isMusic } from '../../../storage/scanner/folders/folder.ts';
import { Obstacle } from '../../recovery/outcome.ts';
import { writeNewFile } from '../../recovery/target-folder.ts';
import { freeBytesAt, namesIn } from './disk.ts';
import { numbered } from './names.ts';
import { Places } from './places.ts';
import { isKept, type Result, type UploadRecord } from './records.ts';

export type StoredUpload = UploadRecord & { readonly root: string };

export const placeOf = ({ root }: StoredUpload, { json }: Result): string => join(root, json.storedAs as string);

async function copy(from: string, to: string): Promise<void> {
  await writeNewFile(to, blocksOf(from), (await lstat(from)).mtimeMs);
}

/** Removes the folders that are empty now, but not the music folder's last entry: an empty music folder counts as an
 *  unplugged disk. */
export async function tidyUp(upload: StoredUpload, files: readonly Result[]): Promise<void> {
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

  #pathOf({ id }: UploadRecord, { sha256 }: Result): string {
    return join(this.#folder, `${id}-${sha256}`);
  }

  async isIntact(upload: UploadRecord, file: Result): Promise<boolean> {
    return (await hashOfFile(this.#pathOf(upload, file)).catch(() => undefined)) === file.sha256;
  }

  /** Returns when every copy is on the disk and has been read back. @throws Obstacle */
  async keep(upload: StoredUpload, files: readonly Result[], signal: AbortSignal): Promise<void> {
    let bytes = 0;
    for (const file of files) bytes += (await lstat(placeOf(upload, file))).size;
    try {
      await makeFolder(this.#folder);
      if (bytes > (await freeBytesAt(this.#folder))) throw new Error('there is no room');
      for (const file of files) {
        signal.throwIfAborted();
        if (await this.isIntact(upload, file)) continue;
        await rm(this.#pathOf(upload, file), { force: true });
        await copy(placeOf(upload, file), this.#pathOf(upload, file));
        if (!(await this.isIntact(upload, file))) throw new Error('the copy differs');
      }
    } catch {
      throw new Obstacle(signal.aborted ? 'offline' : 'cannot-keep');
    }
  }

  /** Replaces nothing: if another file has taken the name, this one gets a number. @returns each file's path */
  async putBack(upload: StoredUpload, files: readonly Result[]): Promise<Map<Result, string>> {
    const places = new Places(upload.root);
    const paths = new Map<Result, string>();
    // Songs go last, so that the scanner finds them with their covers and cue sheets.
    for (const file of files.toSorted((a, b) => Number(Boolean(a.audio)) - Number(Boolean(b.audio)))) {
      const staged = this.#pathOf(upload, file);
      const { dir, name, ext } = posix.parse(file.json.storedAs as string);
      const folder = await places.folder(dir.split('/'));
      for (let number = 1; !paths.has(file); number++) {
        const place = await places.find(folder, numbered(name, number) + ext, { staged });
        if (!place) continue;
        await makeFolder(join(upload.root, folder), 0o777);
        if (!place.exists) await copy(staged, join(upload.root, place.path));
        await places.take(place, staged);
        paths.set(file, place.path);
      }
    }
    return paths;
  }

  /** Deletes the copies of these uploads that no longer belong in the trash, including those that a crash has left. */
  async removeUnused(uploads: readonly UploadRecord[]): Promise<void> {
    const used = new Set(
      uploads.flatMap((upload) => upload.results.filter(isKept).map((file) => this.#pathOf(upload, file))),
    );
    for (const name of await namesIn(this.#folder)) {
      const path = join(this.#folder, name);
      // A copy without an upload record is kept, because the record may only be temporarily unreadable.
      const isKnown = name.endsWith('.part') || uploads.some(({ id }) => name.startsWith(id));
      if (isKnown && !used.has(path)) await rm(path, { force: true });
    }
  }
}
