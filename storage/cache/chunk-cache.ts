// Other people's music that passed through here, kept so that it need not be fetched twice and can be served on.
//
// A song reserves the space of all its chunks when it begins, and whole songs go to make room. Every chunk is checked by its hash when
// it is read. A wrong one counts as missing, is fetched again and written in its place; nothing else is repaired. A song is
// flushed to disk when it gets its edges, because it counts as a copy from then on.
// The cache is only a help: when its disk is full or broken, music plays on without it.
import { LRUCache } from 'lru-cache';
import { chunkCount, chunkLength, HASH_BYTES, isChunk, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { codeOf, type PeerError } from '../../lib/errors.ts';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { CACHE_WRITES_MAX, MANIFESTS_CACHED_BYTES } from '../../lib/limits.ts';
import { type Clock, systemClock } from '../../lib/time.ts';
import { DiskAway } from '../disks/away.ts';
import * as nodeFileSystem from '../gate/fs.ts';
import type { Edge } from '../local-files.ts';
import { isShortage, type OpenFiles } from '../open-files.ts';
import { readRun } from '../files/chunk-runs.ts';
import type { Pace } from '../files/read-hashes.ts';
import { DiskSpace } from './disk-space.ts';
import { type Edges, edgesDiskBytes, edgesHeader } from './edges.ts';
import { CacheEntry, type Evictable } from './entry.ts';
import { CacheFiles } from './files.ts';
import { type CacheFileSystem, chunksName, edgesName, labelName, loadFolder } from './folder.ts';
import { CachedSongs, type EvictionCheck, type EvictionClassifier, type EvictionGate, type Extras } from './songs.ts';
import { type CopyVerdict, verifyCopy } from './verify-copy.ts';

export interface CacheOptions {
  /** 0 refuses others' music. */
  readonly bytesMax: number;
  /** Whether nobody chose `bytesMax`; see `DiskSpace.isNearlyFull`. */
  readonly isDefaultLimit?: boolean | undefined;
  /** Holds until `judgeWith`. By default every song may go. */
  readonly judge?: EvictionClassifier;
  readonly files: OpenFiles;
  readonly clock?: Clock;
  readonly fileSystem?: CacheFileSystem;
}

export interface CacheEvents {
  /** Every chunk of it is here now. */
  completed(payload: PayloadId): void;
  /** A complete payload is no longer so: evicted, deleted, or damaged on disk. */
  lost(payload: PayloadId): void;
  /** The set of files whose edges are here has changed. */
  edges(payload: PayloadId): void;
  /** Nothing of a song is here any more, whether all of it was here or a part. */
  gone(payload: PayloadId): void;
  /** A part was not what had been written, and is forgotten; `lost` or `edges` follows where it applies. */
  damaged(payload: PayloadId, part: 'head' | number | 'edges'): void;
  /** Nothing is kept at the moment (DISK_FULL, DATA_FOLDER_UNUSABLE). */
  trouble(error: PeerError): void;
}

/** The bitmap is written after so many chunks: a kill costs no more of a song. */
const CHUNKS_PER_HEADER = 16;
/** A small manifest keeps the whole network buffer that it came in alive, so their number is limited too. */
const MANIFESTS_KEPT = 256;

export class ChunkCache {
  readonly #clock: Clock;
  readonly #files: CacheFiles;
  readonly #disk: DiskSpace;
  readonly #songs: CachedSongs;
  readonly #listeners = new Set<Partial<CacheEvents>>();
  readonly #songsOfFiles = new Map<FileId, CacheEntry>();
  readonly #manifests = new LRUCache<CacheEntry, Uint8Array>({ max: MANIFESTS_KEPT, maxSize: MANIFESTS_CACHED_BYTES, sizeCalculation: (manifest) => manifest.byteLength });
  /** Files on their way out. */
  readonly #removals = new Set<Promise<void>>();
  /** Chunks on their way to the disk. */
  readonly #writes = new Set<Promise<boolean>>();
  #gate: EvictionGate | undefined;
  /** Evictions that have entered the gate and not left it. */
  #evictions = 0;
  #closed = false;
  /** The latest failure of the whole disk during a read. */
  #outage: DiskAway | undefined;
  /** False if the folder could not be read, so that it may hold songs that aren't listed here. */
  isLoaded = true;

  private constructor(folder: string, { bytesMax, isDefaultLimit = false, judge = () => 'free', files, clock = systemClock, fileSystem: fs = nodeFileSystem }: CacheOptions) {
    this.#clock = clock;
    this.#files = new CacheFiles(folder, { fs, files });
    this.#disk = new DiskSpace(folder, { fs, clock, unwritten: () => this.#songs.unwrittenBytes, tell: (error) => this.#tell('trouble', error) });
    this.#disk.isDefaultLimit = isDefaultLimit;
    this.#songs = new CachedSongs({ bytesMax, judge, disk: this.#disk });
  }

  /** An unusable folder gives a cache that holds nothing. */
  static async open(folder: string, options: CacheOptions, listener: Partial<CacheEvents> = {}): Promise<ChunkCache> {
    const cache = new ChunkCache(folder, options);
    cache.listen(listener);
    try {
      for (const song of await loadFolder(options.fileSystem ?? nodeFileSystem, folder)) {
        cache.#songs.touch(song);
        for (const file of song.edges.keys()) cache.#songsOfFiles.set(file, song);
      }
    } catch (error) {
      cache.isLoaded = false;
      cache.#disk.failed(error);
    }
    await cache.#disk.refresh();
    await cache.#removeExcess();
    return cache;
  }

  listen(listener: Partial<CacheEvents>): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #tell<Event extends keyof CacheEvents>(event: Event, ...facts: Parameters<CacheEvents[Event]>): void {
    for (const listener of this.#listeners) (listener[event] as ((...facts: unknown[]) => void) | undefined)?.(...facts);
  }

  // --- songs that are here, in part at least

  /** Disk space that they have reserved. */
  get bytes(): number {
    return this.#songs.bytes;
  }

  get folder(): string {
    return this.#files.pathOf('');
  }

  /** Whether files are being written or removed. */
  get isChanging(): boolean {
    return this.#writes.size + this.#removals.size + this.#evictions > 0;
  }

  get songs(): number {
    return this.#songs.all.size;
  }

  payloads(): PayloadId[] {
    return [...this.#songs.all.keys()];
  }

  completed(): PayloadId[] {
    return this.payloads().filter((payload) => this.complete(payload));
  }

  has(payload: PayloadId): boolean {
    return this.#songs.all.has(payload);
  }

  complete(payload: PayloadId): boolean {
    return this.#songs.all.get(payload)?.complete ?? false;
  }

  /** Answers by what is known without reading the file. */
  hasChunk(payload: PayloadId, index: number): boolean {
    return this.#songs.all.get(payload)?.has(index) ?? false;
  }

  /** Files whose edges are here. */
  filesOf(payload: PayloadId): readonly FileId[] {
    return [...(this.#songs.all.get(payload)?.edges.keys() ?? [])];
  }

  /** The payload of a file whose edges are here. */
  payloadOf(file: FileId): PayloadId | undefined {
    return this.#songsOfFiles.get(file)?.payload;
  }

  bytesOf(payload: PayloadId): number {
    return this.#songs.all.get(payload)?.bytes ?? 0;
  }

  // --- room

  get bytesMax(): number {
    return this.#songs.bytesMax;
  }

  /** Changes the limit. Pinned songs and last copies stay even if they exceed it. */
  async resize(bytesMax: number, isDefaultLimit = false): Promise<void> {
    this.#disk.isDefaultLimit = isDefaultLimit;
    this.#songs.bytesMax = bytesMax;
    await this.#disk.refresh();
    await this.#removeExcess();
  }

  /** Free space that the cache could use if it had no limit. */
  get diskFreeBytes(): number {
    return Math.max(0, this.#disk.leftBytes);
  }

  /** Says from now on which songs may go. Held songs stay whatever it says.
   *  @param gate has the last word on each eviction @returns resolves when the songs over the limit have gone */
  judgeWith(judge: EvictionClassifier, gate?: EvictionGate): Promise<void> {
    this.#songs.judge = judge;
    this.#gate = gate;
    return this.#removeExcess();
  }

  /** Keeps a song from going while somebody reads or fills it. */
  hold(payload: PayloadId): () => void {
    return this.#songs.hold(payload);
  }

  /** Can anything be written now? Not for a while after the disk has refused it. */
  get takes(): boolean {
    return this.#disk.isWritable;
  }

  get #takesNewSongs(): boolean {
    return this.takes && !this.#disk.isNearlyFull;
  }

  /** Bytes that could be taken by evicting songs up to that class. By default, no song loses a spare copy. */
  roomFor(evict: Evictable = 'trash', incoming?: PayloadId): number {
    void this.#disk.refresh();
    return this.#takesNewSongs ? this.#songs.roomBytes(evict, incoming) : 0;
  }

  /** Bytes that could be taken without evicting any song. */
  get unusedBytes(): number {
    return this.#takesNewSongs ? this.#songs.leftBytes : 0;
  }

  /** `roomFor` for planning and reports, which don't need a large cache to be judged anew each time. */
  async measureRoom(): Promise<(evict: Evictable) => number> {
    void this.#disk.refresh();
    const roomFor = await this.#songs.measureRoom(this.#clock.now());
    return (evict) => (this.#takesNewSongs ? roomFor(evict) : 0);
  }

  /** Whether `roomFor` has this many bytes. It judges no song while there is unused space. */
  fits(bytes: number, evict: Evictable, incoming?: PayloadId): boolean {
    if (this.#takesNewSongs && this.#songs.roomBytes(evict, incoming, bytes) >= bytes) return true;
    void this.#disk.refresh();
    return false;
  }

  /** Runs an attempt that may evict songs. The gate may delay and repeat it, so it has to check all its conditions. */
  async #evicting<T>(attempt: (check: EvictionCheck) => T | Promise<T>): Promise<T> {
    this.#evictions += 1;
    try {
      return await (this.#gate ? this.#gate(attempt) : attempt({ judge: this.#songs.judge, allows: () => true }));
    } finally {
      this.#evictions -= 1;
    }
  }

  /** Songs go until there is room for `song`. @returns what to wait for before the bytes are written; null where too few may go */
  #reserve(song: CacheEntry, bytes: number, check: EvictionCheck, evict = song.evict): Promise<unknown> | null {
    const victims = this.#songs.victimsFor(song, bytes, evict, check);
    if (victims === null) return null;
    for (const victim of victims) void this.#remove(victim);
    void this.#dropExtras(bytes);
    this.#disk.leftBytes -= bytes;
    return Promise.all(this.#removals);
  }

  async #removeExcess(): Promise<void> {
    await this.#evicting((check) => {
      const excess = this.#closed ? [] : this.#songs.excess(check);
      return Promise.all([...excess.map((song) => this.#remove(song)), this.#dropExtras(0)]);
    });
  }

  /** Extras go until there is room for so many bytes. */
  async #dropExtras(bytes: number): Promise<void> {
    const removal = this.#songs.dropExtras(bytes);
    this.#removals.add(removal);
    await removal;
    this.#removals.delete(removal);
  }

  // --- chunks

  /**
   * Reserves the space of a whole song.
   * @param manifest already verified
   * @param options.evict songs that may go for this one
   * @returns whether its chunks may be written
   */
  async begin(payload: PayloadId, payloadBytes: number, manifest: Uint8Array, { evict = 'wanted' }: { readonly evict?: Evictable } = {}): Promise<boolean> {
    // a song whose own manifest is damaged goes here, and begins anew
    await Promise.all([this.manifestOf(payload), this.#disk.refresh()]);
    return this.#evicting((check) => {
      const known = this.#songs.all.get(payload);
      const song = known ?? new CacheEntry(payload, payloadBytes, this.#clock.wall());
      if (this.#closed || !this.takes || song.chunks === 0 || song.payloadBytes !== payloadBytes) return false;
      if (known === undefined && this.#disk.isNearlyFull) return false;
      song.evict = evict;
      const removed = this.#reserve(song, known ? 0 : song.bytes, check);
      if (removed === null) return false;
      this.#touch(song);
      if (known === undefined) {
        this.#manifests.set(song, manifest);
        song.inTurn(() => removed.then(() => this.#files.create(song, manifest))).catch((error: unknown) => this.#notCreated(song, error));
      }
      return song.inTurn(async () => this.#songs.holds(song));
    });
  }

  #notCreated(song: CacheEntry, error: unknown): void {
    // a file that could not be read at the start may be a last copy
    const isLeft = codeOf(error) === 'EEXIST';
    void this.#remove(song, { unlink: !isLeft });
    if (!isLeft) this.#failed(song, error);
  }

  /** @returns the verified manifest, or null when the song is not here */
  async manifestOf(payload: PayloadId): Promise<Uint8Array | null> {
    const song = this.#songs.all.get(payload);
    const known = song && this.#manifests.get(song);
    if (song === undefined || known !== undefined) return known ?? null;
    const manifest = await this.#read(song, song.manifestAt, song.chunks * HASH_BYTES);
    if (manifest === null || !this.#songs.holds(song)) return null;
    if (payloadIdOf(manifest) === payload) {
      this.#manifests.set(song, manifest);
      return manifest;
    }
    this.#tell('damaged', payload, 'head');
    const computed = await this.#manifestFromChunks(song);
    if (computed !== null) this.#manifests.set(song, computed);
    // nothing shows any more which of its chunks are right; a broken sector may be back at the next start
    else void this.#remove(song, { unlink: manifest.byteLength > 0 });
    return computed;
  }

  /** A song may be the last copy. Its manifest is the hashes of its chunks, if all are here and right. */
  async #manifestFromChunks(song: CacheEntry): Promise<Uint8Array | null> {
    const hashes: Uint8Array[] = [];
    for (let index = 0; song.complete && index < song.chunks; index++) {
      const chunk = await this.#read(song, song.positionOf(index), chunkLength(song.payloadBytes, index));
      if (chunk === null) return null;
      hashes.push(sha256(chunk));
    }
    const manifest = Buffer.concat(hashes);
    return payloadIdOf(manifest) === song.payload ? manifest : null;
  }

  /** @param count with more than one, it may return a run of up to so many chunks (chunk-runs.ts)
   *  @returns the verified chunk, or null when it is not here or not whole; then it is forgotten */
  async read(payload: PayloadId, index: number, count = 1): Promise<Uint8Array | null> {
    const song = this.#songs.all.get(payload);
    if (song === undefined || !song.has(index)) return null;
    this.#touch(song);
    const manifest = await this.manifestOf(payload);
    if (manifest && count > 1) {
      const bytes = chunkLength(song.payloadBytes, index, count);
      const run = await readRun({ manifest, index, bytes }, (into) => this.#files.readInto(song, song.positionOf(index), into));
      if (run) return run;
    }

    const chunk = manifest && (await this.#read(song, song.positionOf(index), chunkLength(song.payloadBytes, index)));
    if (manifest === null || chunk === null || isChunk(manifest, index, chunk)) return chunk;
    if (!this.#songs.holds(song) || !song.has(index)) return null;
    const wasComplete = song.complete;
    this.#songs.update(song, () => song.remove(index));
    this.#tell('damaged', payload, index);
    if (wasComplete) this.#tell('lost', payload);
    // Otherwise the copy would count as whole again after a crash.
    const save = async (): Promise<unknown> =>
      this.#songs.holds(song) && !this.#closed && this.#files.writeHeader(song);
    await song.inTurn(save).catch((error: unknown) => this.#failed(song, error));
    return null;
  }

  /** Reads a complete copy and its edges. Damage is handled as in `read`; an intact copy doesn't count as used.
   *  @throws DiskAway */
  async verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict> {
    const song = this.#songs.all.get(payload);
    if (!song?.complete || this.#closed) return 'absent';
    const isCached = (): boolean => this.#songs.holds(song) && !this.#closed;
    const earlier = this.#outage;
    const verdict = await verifyCopy({ song, files: this.#files, cache: this, isCached }, pace);
    if (this.#outage && this.#outage !== earlier) throw this.#outage;
    return verdict;
  }

  /** Whether a failed read says nothing about the file. */
  #isExcused(error: unknown): boolean {
    if (!(error instanceof DiskAway)) return isShortage(error);
    this.#outage = error;
    return true;
  }

  /** @returns null where the file cannot be read now */
  async #read(song: CacheEntry, position: number, length: number): Promise<Buffer | null> {
    try {
      return await this.#files.read(song, position, length);
    } catch (error) {
      if (!this.#isExcused(error)) void this.#remove(song, { unlink: false });
      return null;
    }
  }

  /** @param bytes one or more consecutive chunks, already verified @returns whether they are here now; false is no fault */
  async write(payload: PayloadId, index: number, bytes: Uint8Array): Promise<boolean> {
    const song = this.#songs.all.get(payload);
    if (song === undefined || this.#closed || !this.takes || this.#writes.size >= CACHE_WRITES_MAX) return false;
    const indexes = Array.from({ length: chunkCount(bytes.byteLength) }, (_, i) => index + i);
    if (indexes.length === 0 || bytes.byteLength !== chunkLength(song.payloadBytes, index, indexes.length)) return false;
    if (indexes.every((each) => song.has(each))) return true;
    const writing = this.#write(song, indexes, bytes).catch((error: unknown) => this.#failed(song, error));
    this.#writes.add(writing);
    return writing.finally(() => this.#writes.delete(writing));
  }

  async #write(song: CacheEntry, indexes: readonly number[], bytes: Uint8Array): Promise<boolean> {
    await this.#files.write(song, song.positionOf(indexes[0]!), bytes);
    if (!this.#songs.holds(song) || indexes.every((index) => song.has(index))) return this.#songs.holds(song);
    this.#songs.update(song, () => indexes.forEach((index) => song.add(index)));
    if (song.complete && song.edges.size > 0) {
      // A repaired copy counts again as soon as it is reported.
      await song.inTurn(() => this.#files.flush(song));
      if (this.#songs.holds(song) && song.complete) this.#tell('completed', song.payload);
      return true;
    }
    if (song.complete) this.#tell('completed', song.payload);
    if (song.complete || indexes.some((index) => index % CHUNKS_PER_HEADER === 0)) await song.inTurn(() => this.#files.writeHeader(song));
    return true;
  }

  // --- edges

  /**
   * Keeps the edges of a file whose song is here, in part at least; they go when it goes.
   * @returns whether they are here now; false also for edges that are not that file's
   */
  async keepEdges(payload: PayloadId, file: FileId, edges: Edges): Promise<boolean> {
    await this.#disk.refresh();
    return this.#evicting((check) => this.#keepEdges(payload, file, edges, check));
  }

  async #keepEdges(payload: PayloadId, file: FileId, edges: Edges, check: EvictionCheck): Promise<boolean> {
    const header = edgesHeader(payload, file, edges);
    const song = this.#songs.all.get(payload);
    if (song === undefined || header === null || this.#closed || !this.takes) return false;
    if (song.edges.has(file)) return true;
    const bytes = edgesDiskBytes(header);
    const removed = this.#reserve(song, bytes, check);
    if (removed === null) return false;
    this.#songs.edgesBytes += bytes;
    const keep = async (): Promise<boolean> => {
      try {
        await removed;
        if (song.edges.has(file) || !this.#songs.holds(song)) return this.#songs.holds(song);
        await this.#files.writeEdges(song, file, header, edges);
      } finally {
        this.#songs.edgesBytes -= bytes;
      }
      // a removal that waits for this removes them too
      this.#songs.update(song, () => song.edges.set(file, header));
      if (!this.#songs.holds(song)) return false;
      this.#songsOfFiles.set(file, song);
      this.#tell('edges', payload);
      return true;
    };
    return song.inTurn(keep).catch((error: unknown) => this.#failed(song, error));
  }

  /** @returns the whole verified edge, or null when it is not here or not whole; then both of the file are forgotten */
  readEdge(file: FileId, edge: Edge): Promise<Uint8Array | null> {
    return this.#readEdge(file, edge);
  }

  /** Like `readEdge`, from `offset` on and at most 128 KiB. */
  readEdgePiece(file: FileId, edge: Edge, offset: number): Promise<Uint8Array | null> {
    return this.#readEdge(file, edge, offset);
  }

  async #readEdge(file: FileId, edge: Edge, offset?: number): Promise<Uint8Array | null> {
    const song = this.#songsOfFiles.get(file);
    if (song === undefined) return null;
    this.#touch(song);
    const { payload } = song;
    let isReadable = true;
    try {
      const bytes = await this.#files.readEdge(song, file, edge, offset);
      if (bytes !== null) return bytes;
    } catch (error) {
      if (this.#isExcused(error)) return null;
      isReadable = false;
    }
    if (!this.#songs.holds(song) || !this.#songs.update(song, () => song.edges.delete(file))) return null;
    this.#songsOfFiles.delete(file);
    if (isReadable) void this.#removal(song, () => this.#files.remove(edgesName(payload, file)));
    this.#tell('damaged', payload, 'edges');
    this.#tell('edges', payload);
    return null;
  }

  // --- companions, which companion-store.ts keeps beside the songs

  /**
   * Takes room for something that belongs to a song and lies beside it. No spare copy is evicted for it.
   * @param options.spareBytes room that has to be left for the song itself @returns whether it may be written
   */
  async takeRoom(payload: PayloadId, bytes: number, { spareBytes }: { readonly spareBytes: number }): Promise<boolean> {
    await this.#disk.refresh();
    return this.#evicting(async (check) => {
      const song = this.#songs.all.get(payload);
      if (song === undefined || this.#closed || !this.takes) return false;
      const removed = this.#reserve(song, bytes + spareBytes, check, 'trash');
      if (removed === null) return false;
      this.#disk.leftBytes += spareBytes;
      this.#songs.companionBytes += bytes;
      await removed;
      return true;
    });
  }

  /** So much of it was found at a start, or less than 0 has gone. */
  countCompanions(bytes: number): void {
    this.#songs.companionBytes += bytes;
  }

  // --- extras, which transcoded-songs.ts keeps beside the songs

  /** From now on these go before any song. */
  async keepExtras(extras: Extras): Promise<void> {
    this.#songs.extras = extras;
    await this.#disk.refresh();
    await this.#removeExcess();
  }

  /** Bytes that extras could still take. */
  async extraRoom(): Promise<number> {
    await this.#disk.refresh();
    return this.#closed || !this.takes ? 0 : this.#songs.leftBytes;
  }

  /** Takes room for an extra. Older ones go for it, and songs never. @returns whether it may be written */
  async takeExtraRoom(bytes: number): Promise<boolean> {
    if ((await this.extraRoom()) < bytes) return false;
    const removed = this.#dropExtras(bytes);
    this.countExtras(bytes);
    await removed;
    return true;
  }

  /** So much of them was found at a start, was taken, or less than 0 has gone. */
  countExtras(bytes: number): void {
    this.#songs.extraBytes += bytes;
    this.#disk.leftBytes -= bytes;
  }

  /** Something could not be written: nothing is for a while, and a person reads of it once. */
  failed(error: unknown): void {
    if (!isShortage(error)) this.#disk.failed(error);
  }

  // --- the end of a song, and of the cache

  /** Removes a song, whatever the judge says. */
  async delete(payload: PayloadId): Promise<void> {
    const song = this.#songs.all.get(payload);
    if (song !== undefined) await this.#remove(song);
  }

  /** The song is not here any more, at once. @param options.unlink false leaves its files alone */
  async #remove(song: CacheEntry, { unlink = true }: { readonly unlink?: boolean } = {}): Promise<void> {
    const { payload } = song;
    if (!this.#songs.holds(song)) return;
    this.#songs.remove(song);
    for (const file of song.edges.keys()) this.#songsOfFiles.delete(file);
    if (unlink) this.#disk.leftBytes += song.bytes;
    const removal = this.#removal(song, async () => {
      const names = [labelName(payload), ...[...song.edges.keys()].map((file) => edgesName(payload, file)), chunksName(payload)];
      for (const name of names) await (unlink ? this.#files.remove(name) : this.#files.close(name));
    });
    if (song.complete) this.#tell('lost', payload);
    if (song.edges.size > 0) this.#tell('edges', payload);
    this.#tell('gone', payload);
    await removal;
  }

  /** Resolves when these files are gone, and others may have their room. */
  async #removal(song: CacheEntry, remove: () => Promise<void>): Promise<void> {
    const removal = song.inTurn(remove);
    this.#removals.add(removal);
    await removal;
    this.#removals.delete(removal);
  }

  /** Ends when all that is under way is on the disk or gone from it; nothing is taken from now on. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all(this.#writes);
    const close = async (song: CacheEntry): Promise<void> => {
      await song.inTurn(async () => song.isSaved || this.#files.writeHeader(song)).catch((error: unknown) => this.#failed(song, error));
      await this.#files.close(chunksName(song.payload));
    };
    await Promise.all([...this.#songs.all.values()].map(close));
    await Promise.all(this.#removals);
  }

  /** The song is used now: all others go before it. */
  #touch(song: CacheEntry): void {
    song.lastUsed = this.#clock.wall();
    song.isSaved = false;
    this.#songs.touch(song);
  }

  /** A write has failed. @returns false */
  #failed(song: CacheEntry, error: unknown): false {
    // somebody has emptied the folder
    if (codeOf(error) === 'ENOENT') void this.#remove(song, { unlink: false });
    else this.failed(error);
    return false;
  }
}
