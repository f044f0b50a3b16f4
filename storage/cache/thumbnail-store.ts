// Keeps thumbnails in a folder, one in each file, and deletes the least recently used when they exceed a limit. A file's
// modification time is its last use, so nothing has to be loaded at a start.
//
// Each file begins with a checksum, which exposes damaged and half-written files without the cost of syncing. Every
// failure counts as a miss, because a thumbnail can be made again.
import { join } from 'node:path';
import { THUMBNAIL_BYTES_MAX, THUMBNAILS_STORED_BYTES } from '../../lib/limits.ts';
import { sha256 } from '../../lib/music/content.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { makeFolder } from '../files/durable.ts';
import { open, readdir, stat, statfs, unlink, writeFile } from '../gate/fs.ts';
import { readAt } from '../open-files.ts';
import { usableBytes } from './disk-space.ts';
import { blockBytes } from './edges.ts';

const CHECKSUM_BYTES = 32;
/** Trimming frees a little extra, so that the folder isn't listed again for every new file. */
const TRIMMED_SHARE = 0.9;

const ignore = (): undefined => undefined;

const usableBytesIn = async (folder: string): Promise<number> => usableBytes(await statfs(folder));

export class ThumbnailStore {
  readonly #folder: string;
  readonly #bytesMax: number;
  readonly #freeBytesIn: typeof usableBytesIn;
  /** Files are read and written one at a time, which leaves the rest of the thread pool to audio. */
  readonly #queue = new SerialQueue();
  /** How much can be written before the folder has to be measured again. */
  #spareBytes = 0;
  #trimming: Promise<void> | undefined;
  #isClosed = false;

  constructor(folder: string, bytesMax = THUMBNAILS_STORED_BYTES, freeBytesIn = usableBytesIn) {
    this.#folder = folder;
    this.#bytesMax = bytesMax;
    this.#freeBytesIn = freeBytesIn;
  }

  /** @returns undefined unless an intact thumbnail has this name */
  read(name: string): Promise<Uint8Array | undefined> {
    return this.#queue.run(() => this.#read(join(this.#folder, name))).catch(ignore);
  }

  async #read(path: string): Promise<Uint8Array | undefined> {
    await using file = await open(path);
    const { size } = await file.stat();
    const bytes = await readAt(file, 0, Math.min(size, CHECKSUM_BYTES + THUMBNAIL_BYTES_MAX));
    const picture = bytes.subarray(CHECKSUM_BYTES);
    if (!sha256(picture).equals(bytes.subarray(0, CHECKSUM_BYTES))) return undefined;
    const now = new Date();
    await file.utimes(now, now).catch(ignore);
    return picture;
  }

  names(): Promise<string[]> {
    return readdir(this.#folder).catch(() => []);
  }

  /** Stores a thumbnail if it can. Never rejects. */
  async keep(name: string, picture: Uint8Array): Promise<void> {
    if (this.#isClosed || picture.byteLength > THUMBNAIL_BYTES_MAX) return;
    const path = join(this.#folder, name);
    await this.#queue.run(async () => {
      try {
        await makeFolder(this.#folder);
        // The database is on the same disk, and needs the last of its space.
        if ((await this.#freeBytesIn(this.#folder)) < picture.byteLength) return;
        await unlink(path).catch(ignore);
        await writeFile(path, Buffer.concat([sha256(picture), picture]), { mode: 0o600 });
        this.#spareBytes -= blockBytes(CHECKSUM_BYTES + picture.byteLength);
        if (this.#spareBytes < 0) this.#trimming ??= this.#trim();
      } catch {
        await unlink(path).catch(ignore);
      }
    });
  }

  /** Waits for the writes and deletions that have begun. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#queue.settled();
    await this.#trimming;
  }

  /** Runs beside the queue, because measuring thousands of files would hold up the covers on a page. */
  async #trim(): Promise<void> {
    while (this.#spareBytes < 0) {
      this.#spareBytes = 0;
      const files = await this.#oldestFirst();
      let total = files.reduce((sum, { bytes }) => sum + bytes, 0);
      for (const { path, bytes } of files) {
        if (total <= TRIMMED_SHARE * this.#bytesMax) break;
        await unlink(path).catch(ignore);
        total -= bytes;
      }
      this.#spareBytes += this.#bytesMax - total;
    }
    this.#trimming = undefined;
  }

  async #oldestFirst(): Promise<{ readonly path: string; readonly bytes: number }[]> {
    const files = [];
    for (const name of await this.names()) {
      const path = join(this.#folder, name);
      const found = await stat(path).catch(ignore);
      if (found) files.push({ path, bytes: blockBytes(found.size), usedAt: found.mtimeMs });
    }
    return files.sort((a, b) => a.usedAt - b.usedAt);
  }
}
