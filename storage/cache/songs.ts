// The songs of one cache, in order of use, and which of them are evicted to make room. Songs that are being read or
// filled are never evicted, nor are those that the judge calls the last copy.
import type { PayloadId } from '../../lib/ids.ts';
import type { DiskSpace } from './disk-space.ts';
import { type CacheEntry, type Evictable, EVICTION_ORDER } from './entry.ts';

/** The eviction class of a cached song, or `last` if it must stay. @param incoming the song that needs the space */
export type EvictionClassifier = (payload: PayloadId, incoming?: PayloadId) => Evictable | 'last';

/** Files beside the songs that go before any of them. */
export interface Extras {
  /** Disk space of those that may go now. */
  readonly freeBytes: number;
  /** Lets so many bytes go, or all that may. Resolves when their files are gone. */
  drop(bytes: number): Promise<void>;
}

export class CachedSongs {
  /** Least recently used first. */
  readonly all = new Map<PayloadId, CacheEntry>();
  judge: EvictionClassifier;
  /** Reserved for edges that are being written. */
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

  /** Is this song still here, and no other in its place? */
  holds(song: CacheEntry): boolean {
    return this.all.get(song.payload) === song;
  }

  /** All others go before it. */
  touch(song: CacheEntry): void {
    this.all.delete(song.payload);
    this.all.set(song.payload, song);
  }

  /** @returns how to let it go */
  hold(payload: PayloadId): () => void {
    const hold = Symbol('hold');
    this.#held.set(hold, payload);
    return () => void this.#held.delete(hold);
  }

  /** Disk space that all have reserved. */
  get bytes(): number {
    let bytes = this.edgesBytes + this.companionBytes + this.extraBytes;
    for (const song of this.all.values()) bytes += song.bytes;
    return bytes;
  }

  /** Reserved bytes that are not written yet: the file system still takes them for free. */
  get unwrittenBytes(): number {
    let bytes = 0;
    for (const song of this.all.values()) bytes += song.unwrittenBytes;
    return bytes;
  }

  /** Bytes that could be taken by evicting songs up to that class. */
  roomBytes(evict: Evictable, incoming?: PayloadId): number {
    return Math.max(
      0,
      this.#candidates(evict, incoming).reduce((sum, { bytes }) => sum + bytes, this.leftBytes),
    );
  }

  /** Bytes that could be taken if all extras went. Less than 0 where the cache has too much. */
  get leftBytes(): number {
    return this.#untakenBytes + this.extras.freeBytes;
  }

  get #untakenBytes(): number {
    return Math.min(this.bytesMax - this.bytes, this.#disk.leftBytes);
  }

  /** Extras go until there is room for so many bytes. */
  async dropExtras(bytes: number): Promise<void> {
    const missing = bytes - this.#untakenBytes;
    if (missing > 0) await this.extras.drop(missing);
  }

  /** @returns songs that have to go before so many bytes are written for `song`; null where that is not enough */
  victimsFor(song: CacheEntry, bytes: number, evict: Evictable): CacheEntry[] | null {
    const { victims, missing } = this.#choose(bytes - this.leftBytes, evict, song);
    if (missing <= 0) return victims;
    if (evict === 'wanted' && this.bytes + bytes - this.extras.freeBytes <= this.bytesMax) this.#disk.reportFull();
    return null;
  }

  /** Songs that are too much, as far as they may go. */
  get excess(): CacheEntry[] {
    return this.#choose(-this.leftBytes, 'wanted').victims;
  }

  #choose(
    missing: number,
    evict: Evictable,
    except?: CacheEntry,
  ): { readonly victims: CacheEntry[]; readonly missing: number } {
    const victims: CacheEntry[] = [];
    for (const candidate of missing > 0 ? this.#candidates(evict, except?.payload) : []) {
      if (missing <= 0) break;
      if (candidate === except) continue;
      victims.push(candidate);
      missing -= candidate.bytes;
    }
    return { victims, missing };
  }

  /** In the order in which they go. */
  #candidates(evict: Evictable, incoming?: PayloadId): CacheEntry[] {
    const held = new Set(this.#held.values());
    const classes = EVICTION_ORDER.slice(0, EVICTION_ORDER.indexOf(evict) + 1);
    const songs = new Map<ReturnType<EvictionClassifier>, CacheEntry[]>(classes.map((name) => [name, []]));
    for (const song of this.all.values())
      if (!held.has(song.payload)) songs.get(this.judge(song.payload, incoming))?.push(song);
    return [...songs.values()].flat();
  }
}
