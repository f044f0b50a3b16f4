// The songs of one cache in LRU order, and the choice of which to evict. Songs that are being read or filled are never
// evicted, nor are those classified as the last copy.
import { setImmediate } from 'node:timers/promises';
import type { PayloadId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { DiskSpace } from './disk-space.ts';
import { type CacheEntry, type Evictable, EVICTION_ORDER } from './entry.ts';

/** The eviction class of a cached song, or `last` if it must stay. @param incoming the song that needs the space */
export type EvictionClassifier = (payload: PayloadId, incoming?: PayloadId) => Evictable | 'last';

/** One attempt to evict songs. */
export interface EvictionCheck {
  readonly judge: EvictionClassifier;
  /** Whether these songs may go right now. If not, the attempt must change nothing, and is repeated later. */
  readonly allows: (payloads: readonly PayloadId[]) => boolean;
}

/** Repeats an attempt until the facts that its victims rely on are confirmed. @returns the last attempt's result */
export type EvictionGate = <T>(attempt: (check: EvictionCheck) => T | Promise<T>) => Promise<T>;

/** Other files in the cache, which are evicted before any song. */
export interface Extras {
  /** The size of the extras that can be evicted now. */
  readonly freeBytes: number;
  /** Evicts this many bytes, or as many as possible. Resolves when the files are deleted. */
  drop(bytes: number): Promise<void>;
}

/** Songs that are classified before the event loop gets its turn. A smaller cache is measured again every time. */
const JUDGED_PER_TURN = 2_048;
/** The measurement of a larger cache is reused for this long, so that measuring takes less than 1% of the time. */
const MEASURED_MS_PER_SONG: Millis = 0.2;

type BytesByClass = ReadonlyMap<ReturnType<EvictionClassifier>, number>;

const classesUpTo = (evict: Evictable): Evictable[] => EVICTION_ORDER.slice(0, EVICTION_ORDER.indexOf(evict) + 1);

const ifAllowed = (victims: CacheEntry[], { allows }: EvictionCheck): CacheEntry[] | null =>
  allows(victims.map(({ payload }) => payload)) ? victims : null;

export class CachedSongs {
  /** Least recently used first. */
  readonly #all = new Map<PayloadId, CacheEntry>();
  readonly all: ReadonlyMap<PayloadId, CacheEntry> = this.#all;
  #measured: { readonly until: Millis; readonly bytes: Promise<BytesByClass> } | undefined;
  #songBytes = 0;
  #unwrittenBytes = 0;
  judge: EvictionClassifier;
  /** Space reserved for edges (the bytes before and after a file's audio) that are being written. */
  edgesBytes = 0;
  /** Disk space of pictures and lyrics that belong to songs. */
  companionBytes = 0;
  /** Disk space of all extras. */
  extraBytes = 0;
  extras: Extras = { freeBytes: 0, drop: async () => undefined };
  bytesMax: number;
  readonly #disk: DiskSpace;
  readonly #held = new Map<symbol, PayloadId>();

  constructor({
    bytesMax,
    judge,
    disk,
  }: {
    readonly bytesMax: number;
    readonly judge: EvictionClassifier;
    readonly disk: DiskSpace;
  }) {
    this.bytesMax = bytesMax;
    this.judge = judge;
    this.#disk = disk;
  }

  /** Whether this entry is still cached, and hasn't been replaced by another for the same song. */
  holds(song: CacheEntry): boolean {
    return this.all.get(song.payload) === song;
  }

  /** Marks a song as the most recently used, and adds it if it is new. */
  touch(song: CacheEntry): void {
    if (!this.#all.delete(song.payload)) this.#count(song, 1);
    this.#all.set(song.payload, song);
  }

  remove(song: CacheEntry): void {
    this.#all.delete(song.payload);
    this.#measured = undefined;
    this.#count(song, -1);
  }

  /** Every change to a song's chunks or edges has to go through here, which keeps the totals right. */
  update<T>(song: CacheEntry, change: () => T): T {
    if (!this.holds(song)) return change();
    this.#count(song, -1);
    const result = change();
    this.#count(song, 1);
    return result;
  }

  #count(song: CacheEntry, sign: 1 | -1): void {
    this.#songBytes += sign * song.bytes;
    this.#unwrittenBytes += sign * song.unwrittenBytes;
  }

  /** Protects a song from eviction. @returns a function that releases it */
  hold(payload: PayloadId): () => void {
    const hold = Symbol('hold');
    this.#held.set(hold, payload);
    return () => void this.#held.delete(hold);
  }

  /** The total disk space reserved. */
  get bytes(): number {
    return this.#songBytes + this.edgesBytes + this.companionBytes + this.extraBytes;
  }

  /** Bytes that are reserved but not yet written, which the file system still counts as free. */
  get unwrittenBytes(): number {
    return this.#unwrittenBytes;
  }

  /** The space that would be available after evicting songs up to this class. Counting stops at `enoughBytes`. */
  roomBytes(evict: Evictable, incoming?: PayloadId, enoughBytes = Infinity): number {
    let bytes = this.leftBytes;
    for (const song of bytes < enoughBytes ? this.#candidates(this.judge, evict, incoming) : []) {
      bytes += song.bytes;
      if (bytes >= enoughBytes) break;
    }
    return Math.max(0, bytes);
  }

  /** Like `roomBytes`, without blocking. In a large cache, the classes of the songs may be some seconds old. */
  async measureRoom(now: Millis): Promise<(evict: Evictable) => number> {
    if (this.all.size < JUDGED_PER_TURN) return (evict) => this.roomBytes(evict);
    if (!this.#measured || now >= this.#measured.until)
      this.#measured = { until: now + this.all.size * MEASURED_MS_PER_SONG, bytes: this.#bytesByClass() };
    const bytes = await this.#measured.bytes;
    const add = (sum: number, worth: Evictable): number => sum + (bytes.get(worth) ?? 0);
    return (evict) => Math.max(0, classesUpTo(evict).reduce(add, this.leftBytes));
  }

  async #bytesByClass(): Promise<BytesByClass> {
    const held = new Set(this.#held.values());
    const bytes = new Map<ReturnType<EvictionClassifier>, number>();
    for (const [i, song] of [...this.all.values()].entries()) {
      if (i % JUDGED_PER_TURN === 0) await setImmediate();
      if (held.has(song.payload) || !this.holds(song)) continue;
      const worth = this.judge(song.payload);
      bytes.set(worth, (bytes.get(worth) ?? 0) + song.bytes);
    }
    return bytes;
  }

  /** The space that would be available after evicting all extras. Negative if the cache is over its limit. */
  get leftBytes(): number {
    return this.#untakenBytes + this.extras.freeBytes;
  }

  get #untakenBytes(): number {
    return Math.min(this.bytesMax - this.bytes, this.#disk.leftBytes);
  }

  /** Evicts extras until this many bytes fit. */
  async dropExtras(bytes: number): Promise<void> {
    const missing = bytes - this.#untakenBytes;
    if (missing > 0) await this.extras.drop(missing);
  }

  /** @returns the songs to evict before `bytes` can be written for `song`; null if too few may go now */
  victimsFor(song: CacheEntry, bytes: number, evict: Evictable, check: EvictionCheck): CacheEntry[] | null {
    const { victims, missing } = this.#choose(check.judge, bytes - this.leftBytes, evict, song);
    if (missing <= 0) return ifAllowed(victims, check);
    // Even the widest eviction frees too little, and the cache's own limit isn't the obstacle, so the disk is full.
    if (evict === 'wanted' && this.bytes + bytes - this.extras.freeBytes <= this.bytesMax) this.#disk.reportFull();
    return null;
  }

  /** The songs to evict to get back under the limit, as far as any may go now. */
  excess(check: EvictionCheck): CacheEntry[] {
    return ifAllowed(this.#choose(check.judge, -this.leftBytes, 'wanted').victims, check) ?? [];
  }

  #choose(
    judge: EvictionClassifier,
    missing: number,
    evict: Evictable,
    except?: CacheEntry,
  ): { readonly victims: CacheEntry[]; readonly missing: number } {
    const victims: CacheEntry[] = [];
    for (const candidate of missing > 0 ? this.#candidates(judge, evict, except?.payload) : []) {
      if (candidate === except) continue;
      victims.push(candidate);
      missing -= candidate.bytes;
      if (missing <= 0) break;
    }
    return { victims, missing };
  }

  /** The evictable songs, in eviction order. */
  *#candidates(judge: EvictionClassifier, evict: Evictable, incoming?: PayloadId): Generator<CacheEntry> {
    const held = new Set(this.#held.values());
    const classes = classesUpTo(evict);
    const songs = new Map<ReturnType<EvictionClassifier>, CacheEntry[]>(classes.map((name) => [name, []]));
    for (const song of this.all.values()) {
      if (held.has(song.payload)) continue;
      const worth = judge(song.payload, incoming);
      if (worth === EVICTION_ORDER[0]) yield song;
      else songs.get(worth)?.push(song);
    }
    for (const some of songs.values()) yield* some;
  }
}
