// The files of one cache: one for the chunks of each song (entry.ts), one for the edges of each file of it (edges.ts).
import { join } from 'node:path';
import { sha256 } from '../../lib/music/content.ts';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { onDisk, readFromDisk, throwIfAway } from '../disks/away.ts';
import { CANNOT_SYNC, syncFolder } from '../files/durable.ts';
import { EdgePieces } from '../edge-pieces.ts';
import type { FileHandle } from '../gate/fs.ts';
import type { Edge } from '../local-files.ts';
import { type OpenFiles, readAt, readInto, writeAt } from '../open-files.ts';
import { type Edges, type EdgesHeader, encodeEdgesHeader, placeOf } from './edges.ts';
import type { CacheEntry } from './entry.ts';
import { type CacheFileSystem, chunksName, edgesName } from './folder.ts';

const sync = (handle: FileHandle): Promise<void> =>
  handle.datasync().catch((error: unknown) => {
    if (!CANNOT_SYNC.includes(codeOf(error) ?? '')) throw error;
  });

export class CacheFiles {
  readonly #folder: string;
  readonly #fs: CacheFileSystem;
  readonly #files: OpenFiles;
  readonly #pieces = new EdgePieces();
  /** One at a time, so that a slow disk doesn't occupy the threads that playback reads with. */
  readonly #flushes = new SerialQueue();
  /** A flush of the folder that hasn't started yet, and so covers every file that exists now. */
  #folderFlush: Promise<void> | undefined;

  constructor(folder: string, { fs, files }: { readonly fs: CacheFileSystem; readonly files: OpenFiles }) {
    this.#folder = folder;
    this.#fs = fs;
    this.#files = files;
  }

  /** @throws EEXIST where a file lies that could not be read at the start: it may be a last copy */
  async create(song: CacheEntry, manifest: Uint8Array): Promise<void> {
    const name = chunksName(song.payload);
    const path = this.pathOf(name);
    const open = (): Promise<FileHandle> =>
      this.#fs.open(path, 'wx+').catch(async (error: unknown) => {
        if (codeOf(error) !== 'ENOENT') throw error;
        // The folder of a disk that was just pulled must not be recreated in its mount point.
        await throwIfAway(path, error);
        await this.#fs.mkdir(this.#folder, { recursive: true });
        return this.#fs.open(path, 'wx+');
      });
    // A handle of an earlier file with this name must not be reused.
    await this.close(name);
    await this.#files.use(path, open, (handle) => writeAt(handle, 0, Buffer.concat([song.header(), manifest])));
  }

  /** Makes a song's audio survive a power cut. */
  async flush(song: CacheEntry): Promise<void> {
    if (!song.isSaved) await this.writeHeader(song);
    const flushed = this.#flushes.run(() => this.#use(song.payload, sync));
    await onDisk(this.pathOf(chunksName(song.payload)), flushed);
  }

  async #flushFolder(): Promise<void> {
    await (this.#folderFlush ??= this.#flushes.run(async () => {
      this.#folderFlush = undefined;
      await syncFolder(this.#folder);
    }));
  }

  /** @returns fewer bytes where the file ends, none where a sector is broken @throws DiskAway */
  async read({ payload }: CacheEntry, position: number, length: number): Promise<Buffer> {
    const read = (): Promise<Buffer> => this.#use(payload, (handle) => readAt(handle, position, length));
    return readFromDisk(this.pathOf(chunksName(payload)), read).catch((error: unknown) => {
      if (codeOf(error) === 'EIO') return Buffer.alloc(0);
      throw error;
    });
  }

  /** Like `read`, into a given buffer, but it tries only once and throws every error. */
  readInto({ payload }: CacheEntry, position: number, into: Buffer): Promise<Buffer> {
    return this.#use(payload, (handle) => readInto(handle, position, into));
  }

  write({ payload }: CacheEntry, position: number, bytes: Uint8Array): Promise<void> {
    const written = this.#use(payload, (handle) => writeAt(handle, position, bytes));
    return onDisk(this.pathOf(chunksName(payload)), written);
  }

  async writeHeader(song: CacheEntry): Promise<void> {
    song.isSaved = true;
    await this.write(song, 0, song.header());
  }

  #use<T>(payload: PayloadId, work: (handle: FileHandle) => Promise<T>): Promise<T> {
    const path = join(this.#folder, chunksName(payload));
    // a disk that has become read-only can still be read
    return this.#files.use(path, () => this.#fs.open(path, 'r+').catch(() => this.#fs.open(path, 'r')), work);
  }

  /** Edges make a song count as a copy, also at the next start, so its audio is flushed before they are written. */
  async writeEdges(song: CacheEntry, file: FileId, header: EdgesHeader, { prefix, suffix }: Edges): Promise<void> {
    const name = edgesName(song.payload, file);
    await this.flush(song);
    try {
      const handle = await this.#fs.open(this.pathOf(name), 'w');
      try {
        await writeAt(handle, 0, Buffer.concat([encodeEdgesHeader(header), prefix, suffix]));
        await this.#flushes.run(() => sync(handle));
      } finally {
        await handle.close();
      }
      await this.#flushFolder();
    } catch (error) {
      await this.remove(name);
      await throwIfAway(this.pathOf(name), error);
      throw error;
    }
  }

  /** @param offset of a piece of 128 KiB at most; undefined reads the whole edge @returns null where the edge is not whole */
  async readEdge(song: CacheEntry, file: FileId, edge: Edge, offset: number | undefined): Promise<Uint8Array | null> {
    const { position, bytes, hash } = placeOf(song.edges.get(file) as EdgesHeader, edge);
    const path = join(this.#folder, edgesName(song.payload, file));
    const read = (at: number, length: number): Promise<Buffer> =>
      readFromDisk(path, () =>
        this.#files.use(path, () => this.#fs.open(path, 'r'), (handle) => readAt(handle, position + at, length)),
      );
    if (offset !== undefined) return this.#pieces.read({ key: `${edge}/${file}`, bytes, hash, read }, offset);
    const whole = await read(0, bytes);
    return sha256(whole).equals(hash) ? whole : null;
  }

  pathOf(name: string): string {
    return join(this.#folder, name);
  }

  /** Waits for readers. */
  close(name: string): Promise<void> {
    return this.#files.drop(join(this.#folder, name));
  }

  async remove(name: string): Promise<void> {
    // a file that stays is met again at the next start
    await this.#fs.unlink(join(this.#folder, name)).catch(() => undefined);
    await this.close(name);
  }
}
