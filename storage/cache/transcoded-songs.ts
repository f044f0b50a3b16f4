// Songs that were transcoded for music apps, kept so that the next request gets a file with a length and exact ranges.
//
//     <SongId>.<format>-<kbit/s>.transcoded     a whole one
//     <the same>.transcoded.<number>            one that is being written; the start after a kill removes it
//
// They count towards the bound of the cache that they lie in, and go before any song of it: they can be made again. The
// least recently used goes first. One that somebody reads or writes stays.
import * as nodeFileSystem from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { readAt, writeAt } from '../open-files.ts';
import type { ChunkCache } from './chunk-cache.ts';
import { blockBytes } from './edges.ts';
import { eachOf } from './folder.ts';
import type { Extras } from './songs.ts';
import { rename } from '../rename.ts';

export const TRANSCODED = '.transcoded';
/** Room is taken in steps, because nobody knows how long a transcoded song becomes. */
const STEP_BYTES = 1024 * 1024;
const READ_BYTES = 64 * 1024;

export type TranscodedFileSystem = Pick<
  typeof nodeFileSystem,
  'mkdir' | 'open' | 'readdir' | 'rename' | 'stat' | 'unlink'
>;

type Room = Pick<ChunkCache, 'countExtras' | 'failed' | 'keepExtras' | 'extraRoom' | 'takeExtraRoom'>;

interface Kept {
  readonly bytes: number;
  readers: number;
}

export class TranscodedSongs implements Extras {
  readonly #folder: string;
  readonly #cache: Room;
  readonly #fs: TranscodedFileSystem;
  /** Least recently used first. */
  readonly #kept = new Map<string, Kept>();
  #created = 0;

  private constructor(folder: string, cache: Room, fs: TranscodedFileSystem) {
    this.#folder = folder;
    this.#cache = cache;
    this.#fs = fs;
  }

  /** @param cache that of the same folder */
  static async open(
    folder: string,
    cache: Room,
    fs: TranscodedFileSystem = { ...nodeFileSystem, rename },
  ): Promise<TranscodedSongs> {
    const songs = new TranscodedSongs(folder, cache, fs);
    // A cache that cannot be read has said so, and holds nothing.
    await songs.#load().catch(() => undefined);
    await cache.keepExtras(songs);
    return songs;
  }

  async #load(): Promise<void> {
    const found: { readonly name: string; readonly bytes: number; readonly usedAt: number }[] = [];
    const names = (await this.#fs.readdir(this.#folder)).filter((name) => name.includes(TRANSCODED));
    await eachOf(names, async (name) => {
      if (!name.endsWith(TRANSCODED)) return this.#unlink(name);
      const { size, mtimeMs } = await this.#fs.stat(join(this.#folder, name));
      found.push({ name: name.slice(0, -TRANSCODED.length), bytes: size, usedAt: mtimeMs });
    });
    for (const { name, bytes } of found.sort((a, b) => a.usedAt - b.usedAt)) {
      this.#kept.set(name, { bytes, readers: 0 });
      this.#cache.countExtras(blockBytes(bytes));
    }
  }

  // --- room

  get freeBytes(): number {
    return this.#free.reduce((sum, [, { bytes }]) => sum + blockBytes(bytes), 0);
  }

  get #free(): [string, Kept][] {
    return [...this.#kept].filter(([, { readers }]) => readers === 0);
  }

  async drop(bytes: number): Promise<void> {
    let missing = bytes;
    const gone: string[] = [];
    for (const [name, kept] of this.#free) {
      if (missing <= 0) break;
      missing -= blockBytes(kept.bytes);
      this.#forget(name, kept);
      gone.push(name);
    }
    await Promise.all(gone.map((name) => this.#unlink(`${name}${TRANSCODED}`)));
  }

  #forget(name: string, kept: Kept): void {
    if (this.#kept.get(name) !== kept) return;
    this.#kept.delete(name);
    this.#cache.countExtras(-blockBytes(kept.bytes));
  }

  /** A file that stays is met again at the next start. */
  async #unlink(name: string): Promise<void> {
    await this.#fs.unlink(join(this.#folder, name)).catch(() => undefined);
  }

  // --- whole ones

  /** @returns undefined when it is not here */
  bytesOf(name: string): number | undefined {
    return this.#kept.get(name)?.bytes;
  }

  /** Reads [start, end). Ends early when the file has gone, which nothing but a person does to one that is read. */
  async *read(name: string, start: number, end: number): AsyncGenerator<Uint8Array, void> {
    const kept = this.#kept.get(name);
    if (kept === undefined) return;
    this.#kept.delete(name);
    this.#kept.set(name, kept);
    kept.readers++;
    let file: FileHandle | undefined;
    try {
      file = await this.#fs.open(join(this.#folder, `${name}${TRANSCODED}`));
      const now = new Date();
      await file.utimes(now, now).catch(() => undefined); // a read-only disk
      for (let at = start; at < end;) {
        const part = await readAt(file, at, Math.min(READ_BYTES, end - at));
        if (part.byteLength === 0) return;
        at += part.byteLength;
        yield part;
      }
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error;
      this.#forget(name, kept);
    } finally {
      kept.readers--;
      await file?.close();
    }
  }

  // --- new ones

  /** @param bytes expected @returns null where there is no room */
  async create(name: string, bytes: number): Promise<TranscodedFile | null> {
    if ((await this.#cache.extraRoom()) < bytes) return null;
    const unfinished = `${name}${TRANSCODED}.${(this.#created += 1)}`;
    try {
      await this.#fs.mkdir(this.#folder, { recursive: true });
      const file = await this.#fs.open(join(this.#folder, unfinished), 'w+', 0o600);
      return new TranscodedFile(file, {
        room: this.#cache,
        remove: () => this.#unlink(unfinished),
        keep: async (size) => {
          await this.#fs.rename(join(this.#folder, unfinished), join(this.#folder, `${name}${TRANSCODED}`));
          const before = this.#kept.get(name);
          if (before) this.#forget(name, before);
          this.#kept.set(name, { bytes: size, readers: 0 });
        },
      });
    } catch (error) {
      this.#cache.failed(error);
      return null;
    }
  }
}

interface TranscodedFileOptions {
  readonly room: Room;
  readonly keep: (bytes: number) => Promise<void>;
  readonly remove: () => Promise<void>;
}

/** A transcoded song on its way to the disk. Listeners read it meanwhile. */
export class TranscodedFile {
  readonly #file: FileHandle;
  readonly #options: TranscodedFileOptions;
  /** Room that it has, in the cache's bound. */
  #taken = 0;
  #written = 0;
  #isKept = false;

  constructor(file: FileHandle, options: TranscodedFileOptions) {
    this.#file = file;
    this.#options = options;
  }

  get bytes(): number {
    return this.#written;
  }

  /** @returns false where the cache or the disk has no room for it */
  async write(bytes: Uint8Array): Promise<boolean> {
    const { room } = this.#options;
    try {
      while (this.#written + bytes.byteLength > this.#taken) {
        if (!(await room.takeExtraRoom(STEP_BYTES))) return false;
        this.#taken += STEP_BYTES;
      }
      await writeAt(this.#file, this.#written, bytes);
      this.#written += bytes.byteLength;
      return true;
    } catch (error) {
      room.failed(error);
      return false;
    }
  }

  /** At most 64 KiB of what is written, from `position` on. */
  read(position: number): Promise<Uint8Array> {
    return readAt(this.#file, position, Math.min(READ_BYTES, this.#written - position));
  }

  /** The song is whole, and stays. A file without its bytes would be played for ever, so they are synced first.
   *  @returns whether it worked */
  async keep(): Promise<boolean> {
    const { room, keep } = this.#options;
    try {
      await this.#file.datasync();
      await keep(this.#written);
      room.countExtras(blockBytes(this.#written) - this.#taken);
      this.#isKept = true;
      return true;
    } catch (error) {
      room.failed(error);
      return false;
    }
  }

  /** After the last reader. What was not kept is gone then. */
  async close(): Promise<void> {
    await this.#file.close().catch(() => undefined); // a dying disk
    if (this.#isKept) return;
    await this.#options.remove();
    this.#options.room.countExtras(-this.#taken);
  }
}
