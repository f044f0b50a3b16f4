// Stores companions: the pictures and lyrics that were beside other computers' music. Each is kept as long as a song
// that it belongs to is in the cache, so an album keeps its cover when its computer is gone forever.
//
//     <id>.companion            the picture or the lyrics
//     <PayloadId>.<id>.uses     empty: this song in the cache belongs to it
//
// A companion is written under another name first, so a kill leaves all of it or none. The hash shows if a power cut
// has damaged one, and it is then fetched again when somebody looks at it.
import { join } from 'node:path';
import { isCompanion } from '../../lib/music/sidecars.ts';
import { codeOf } from '../../lib/errors.ts';
import { isId, type PayloadId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { DiskAway, readFromDisk } from '../disks/away.ts';
import { putInPlace } from '../files/durable.ts';
import * as nodeFileSystem from '../gate/fs.ts';
import type { ChunkCache } from './chunk-cache.ts';
import { blockBytes, edgesDiskBytes } from './edges.ts';
import { chunksName, eachOf } from './folder.ts';

export type CompanionFileSystem = Pick<typeof nodeFileSystem, 'readdir' | 'readFile' | 'stat' | 'unlink' | 'writeFile'>;

/** What the store asks of the cache that it lies in. */
type SongCache = Pick<ChunkCache, 'countCompanions' | 'failed' | 'has' | 'listen' | 'takeRoom'>;

type KeptFor = Pick<FileDescription, 'payload' | 'prefixBytes' | 'suffixBytes'>;

interface Kept {
  /** Disk space. */
  readonly bytes: number;
  /** Songs that it belongs to. */
  readonly songs: Set<PayloadId>;
}

const UNFINISHED = '.new';
const fileName = (id: string): string => `${id}.companion`;
const useName = (payload: PayloadId, id: string): string => `${payload}.${id}.uses`;

export class CompanionStore {
  readonly #folder: string;
  readonly #cache: SongCache;
  readonly #fs: CompanionFileSystem;
  readonly #kept = new Map<string, Kept>();
  /** Writes and removals, one after the other. */
  readonly #queue = new SerialQueue();

  private constructor(folder: string, cache: SongCache, fs: CompanionFileSystem) {
    this.#folder = folder;
    this.#cache = cache;
    this.#fs = fs;
  }

  /** @param cache the song cache in the same folder. Companions count towards its limit, and are removed with its
   *  songs. */
  static async open(
    folder: string,
    cache: SongCache,
    fs: CompanionFileSystem = nodeFileSystem,
  ): Promise<CompanionStore> {
    const store = new CompanionStore(folder, cache, fs);
    // An unreadable folder counts as empty. The song cache has already reported it.
    await store.#load().catch(() => undefined);
    cache.listen({ gone: (payload) => void store.#queue.run(() => store.#release(payload)) });
    return store;
  }

  async #load(): Promise<void> {
    const names = new Set(await this.#fs.readdir(this.#folder));
    await eachOf(
      [...names].filter((name) => name.includes('.companion')),
      async (name) => {
        const [id = ''] = name.split('.');
        if (name !== fileName(id) || !isId(id)) return this.#remove(name);
        this.#kept.set(id, {
          bytes: blockBytes((await this.#fs.stat(join(this.#folder, name))).size),
          songs: new Set(),
        });
      },
    );
    for (const name of names) {
      const [payload, id] = name.split('.') as [PayloadId, string?];
      if (id === undefined || name !== useName(payload, id)) continue;
      // A song whose file cannot be read now may be back at the next start.
      const kept = names.has(chunksName(payload)) ? this.#kept.get(id) : undefined;
      if (kept === undefined) await this.#remove(name);
      else kept.songs.add(payload);
    }
    for (const { bytes } of this.#kept.values()) this.#cache.countCompanions(bytes);
    for (const [id, { songs }] of this.#kept) if (songs.size === 0) await this.#drop(id);
  }

  /** The songs that this companion is stored for. */
  songsWith(id: string): Iterable<PayloadId> {
    return this.#kept.get(id)?.songs ?? [];
  }

  /** Whether this companion is stored for this song. */
  keeps(payload: PayloadId, id: string): boolean {
    return this.#kept.get(id)?.songs.has(payload) === true;
  }

  /** @returns the verified companion, or null when it is not here or damaged; then it is forgotten */
  async read(id: string): Promise<Uint8Array | null> {
    if (!this.#kept.has(id)) return null;
    const path = join(this.#folder, fileName(id));
    try {
      const bytes = await readFromDisk(path, () => this.#fs.readFile(path));
      if (isCompanion(id, bytes)) return bytes;
    } catch (error) {
      if (error instanceof DiskAway) return null;
    }
    await this.#queue.run(() => this.#drop(id));
    return null;
  }

  /**
   * Stores a companion of a file whose song is in the cache, for as long as that song is here.
   * @returns whether it is stored; false is not an error
   */
  keep(file: KeptFor, id: string, bytes: Uint8Array): Promise<boolean> {
    const { payload } = file;
    return this.#queue.run(async () => {
      if (!this.#cache.has(payload)) return false;
      if (this.keeps(payload, id)) return true;
      try {
        if (!this.#kept.has(id) && !(await this.#write(file, id, bytes))) return false;
        await this.#fs.writeFile(join(this.#folder, useName(payload, id)), '');
        this.#kept.get(id)?.songs.add(payload);
      } catch (error) {
        // Somebody may have emptied the folder.
        if (codeOf(error) !== 'ENOENT') this.#cache.failed(error);
      }
      // The song may have gone meanwhile.
      if (!this.#cache.has(payload)) await this.#release(payload);
      if (this.#kept.get(id)?.songs.size === 0) await this.#drop(id);
      return this.keeps(payload, id);
    });
  }

  async #write(file: KeptFor, id: string, companion: Uint8Array): Promise<boolean> {
    const bytes = blockBytes(companion.byteLength);
    // Room is left for the file's edges (the bytes before and after its audio), which may still be on their way. A song
    // counts for more than its cover.
    if (!(await this.#cache.takeRoom(file.payload, bytes, { spareBytes: edgesDiskBytes(file) }))) return false;
    const unfinished = `${fileName(id)}${UNFINISHED}`;
    try {
      await this.#fs.writeFile(join(this.#folder, unfinished), companion);
      await putInPlace(join(this.#folder, unfinished), join(this.#folder, fileName(id)));
    } catch (error) {
      this.#cache.countCompanions(-bytes);
      await this.#remove(unfinished);
      throw error;
    }
    this.#kept.set(id, { bytes, songs: new Set() });
    return true;
  }

  /** Removes the companions that belonged only to this song, which has left the cache. */
  async #release(payload: PayloadId): Promise<void> {
    for (const [id, { songs }] of this.#kept) {
      if (!songs.delete(payload)) continue;
      await this.#remove(useName(payload, id));
      if (songs.size === 0) await this.#drop(id);
    }
  }

  async #drop(id: string): Promise<void> {
    const kept = this.#kept.get(id);
    if (kept === undefined) return;
    this.#kept.delete(id);
    await this.#remove(fileName(id));
    for (const payload of kept.songs) await this.#remove(useName(payload, id));
    this.#cache.countCompanions(-kept.bytes);
  }

  /** Failures are ignored, because the next start finds the file again. */
  async #remove(name: string): Promise<void> {
    await this.#fs.unlink(join(this.#folder, name)).catch(() => undefined);
  }

  /** Waits for the writes and removals that have begun. */
  async close(): Promise<void> {
    await this.#queue.settled();
  }
}
