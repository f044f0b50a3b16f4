// Streams the audio of a song in order, from the first source that has it: the local disk, the cache or the network. If
// a machine fails mid-song, another one takes over without a gap.
import { LRUCache } from 'lru-cache';
import type { PayloadId, PeerId } from '../../lib/ids.ts';
import { CHUNK_BYTES, CONNECTIONS_MAX, READ_AHEAD_CHUNKS, RUN_CHUNKS_MAX } from '../../lib/limits.ts';
import { chunkCount } from '../../lib/music/content.ts';
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import type { Evictable } from '../../storage/cache/entry.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import { releaseRun } from '../../storage/files/chunk-runs.ts';
import { isStalled, diskSource, type Race, skipIfSlow } from '../../storage/files/first-to-read.ts';
import type { LocalSongs } from '../../storage/local-files.ts';
import { ExchangeStats, type Source } from './exchange-stats.ts';
import { Provider } from './provider.ts';
import { NEARBY, type Reach } from './reach.ts';
import { Reading } from './reading.ts';
import type { Providers } from './requests.ts';
import { type FetchEnvironment, SongFetch } from './song-fetch.ts';
import { LINGER_MS } from './sources.ts';
import { fromAny, skipUnlessAway, unlessAborted } from './waiting.ts';

export interface PayloadRange {
  readonly payload: PayloadId;
  readonly payloadBytes: number;
  /** The first byte, and the exclusive end. */
  readonly start: number;
  readonly end: number;
  /** Caches only this far ahead of the reader, because a cue track is a small part of its file. */
  readonly aheadBytes?: number | undefined;
  /** Adds nothing to the cache, and so evicts nothing. */
  readonly isUncached?: boolean | undefined;
  /** Nobody is listening, so it reads only from the LAN, with the priority of a copy. */
  readonly isBackground?: boolean | undefined;
  /** The computers that may be asked, if not the usual ones. */
  readonly reach?: Reach | undefined;
  /** Serves the damaged chunks of a local file as they are, because no other computer has the song. */
  readonly isDamageAllowed?: boolean | undefined;
  /** The reader is done with each part when it requests the next or leaves, so parts may be large and share memory. */
  readonly isBorrowed?: boolean | undefined;
  readonly signal?: AbortSignal;
}

export interface PayloadFill {
  readonly payload: PayloadId;
  readonly payloadBytes: number;
  /** Copies have lower priority than anything that is playing. */
  readonly isCopy?: boolean;
  /** The highest class of songs that may be evicted to make room. */
  readonly evict?: Evictable;
  readonly reach?: Reach;
  readonly signal?: AbortSignal;
}

export interface PayloadReaderOptions {
  readonly local: LocalSongs;
  readonly cache: ChunkCache;
  readonly providers: Providers;
  readonly onLiar: (peer: PeerId, payload: PayloadId) => void;
  readonly onFetched?: FetchEnvironment['onFetched'];
  readonly clock?: Clock;
  readonly stats?: ExchangeStats;
}

/** The read-ahead in memory for a song that is being cached: enough to switch to another machine. */
const CACHED_READ_AHEAD_CHUNKS = 6;
/** Runs of chunks grow while one is read and sent within this time. A slow listener or disk gets single chunks. */
const QUICK_RUN_MS: Millis = 100;
/** The number of chunks between pauses in a rate-limited download. */
const PACED_CHUNKS = 4;
/** The most fetches that continue without a reader. The most recent ones are kept. */
const LINGERING_MAX = 8;
/** A machine's transfer rate is shown for this long after its last delivery. */
export const RATE_VISIBLE_MS: Millis = 600_000;

interface Delivery {
  readonly source: Source;
  /** The bytes of one chunk, or of several consecutive ones. */
  readonly bytes: Uint8Array;
}

/** Up to `count` chunks from `index` on. */
interface Wanted {
  readonly index: number;
  readonly count: number;
}

interface SharedFetch {
  readonly fetch: SongFetch;
  users: number;
  /** Cancels the timer that ends the fetch if no reader returns. */
  cancelLinger: (() => void) | undefined;
}

export class PayloadReader {
  readonly #local: LocalSongs;
  readonly #cache: ChunkCache;
  readonly #stats: ExchangeStats;
  readonly #clock: Clock;
  readonly #environment: FetchEnvironment;
  readonly #fetches = new Map<PayloadId, SharedFetch>();
  readonly #providers = new LRUCache<PeerId, Provider>({ max: CONNECTIONS_MAX });
  #closed = false;

  constructor({
    local,
    cache,
    providers,
    onLiar,
    onFetched = () => {},
    clock = systemClock,
    stats = new ExchangeStats(),
  }: PayloadReaderOptions) {
    this.#local = local;
    this.#cache = cache;
    this.#stats = stats;
    this.#clock = clock;
    this.#environment = {
      providers,
      cache,
      clock,
      onLiar,
      onFetched,
      providerOf: (peer) => this.#providerOf(peer),
      onHedge: () => stats.hedged(),
    };
  }

  /** The transfer rate of each machine that has delivered recently. */
  *rates(): Iterable<{ readonly peer: PeerId; readonly bytesPerSecond: number }> {
    const since = this.#clock.now() - RATE_VISIBLE_MS;
    for (const [peer, { bytesPerSecond, heardAt }] of this.#providers.entries()) {
      if (bytesPerSecond !== undefined && heardAt >= since) yield { peer, bytesPerSecond };
    }
  }

  /** @throws PeerError SONG_UNAVAILABLE after waiting for a machine that has the song, CANCELLED if `signal` aborts */
  async *open(range: PayloadRange): AsyncGenerator<Uint8Array, void, undefined> {
    const { payload, payloadBytes, start, end, aheadBytes, isUncached = false, isBackground = false, signal } = range;
    if (!(0 <= start && start <= end && end <= payloadBytes))
      throw new RangeError(`not a range of ${payloadBytes} bytes: ${start} to ${end}`);
    if (start === end) return;

    const releaseHold = this.#cache.hold(payload);
    const reading = new Reading({
      payload,
      last: Math.ceil(end / CHUNK_BYTES) - 1,
      aheadChunks: aheadBytes === undefined ? undefined : Math.ceil(aheadBytes / CHUNK_BYTES) + 1,
      isUncached,
      isBackground,
      join: () => this.#join(payload, payloadBytes, range.reach ?? (isBackground ? NEARBY : undefined)),
      leave: (fetch, lingers) => this.#leave(payload, fetch, { lingers }),
    });

    const first = Math.floor(start / CHUNK_BYTES);
    let isComplete = false;
    try {
      let count = 1;
      let askedAt = this.#clock.now();
      let next = this.#read(reading, { index: first, count }, range);
      for (let index = first; !isComplete;) {
        const bytes = await unlessAborted(next, signal);
        const after = index + chunkCount(bytes.byteLength);
        isComplete = after > reading.last;

        if (!isComplete) {
          const now = this.#clock.now();
          count = range.isBorrowed && now - askedAt < QUICK_RUN_MS ? Math.min(2 * count, RUN_CHUNKS_MAX) : 1;
          askedAt = now;
          // The next chunks are read while the player consumes these.
          next = this.#read(reading, { index: after, count: Math.min(count, reading.last + 1 - after) }, range);
          next.catch(() => {});
        }

        const at = index * CHUNK_BYTES;
        try {
          yield bytes.subarray(Math.max(0, start - at), Math.min(bytes.byteLength, end - at));
        } finally {
          // The socket of a listener who has left may still hold the bytes.
          if (!signal?.aborted) releaseRun(bytes);
        }
        while (index < after) reading.release(index++);
      }
    } finally {
      reading.close({ isComplete });
      releaseHold();
    }
  }

  /**
   * Fetches the missing chunks of a song into the cache.
   * @returns whether the whole song is now on this machine
   * @throws PeerError TOO_LARGE
   */
  async fill({
    payload,
    payloadBytes,
    isCopy = false,
    evict = isCopy ? 'trash' : undefined,
    reach,
    signal,
  }: PayloadFill): Promise<boolean> {
    const releaseHold = this.#cache.hold(payload);
    try {
      // A computer is also asked to copy the songs whose files it can't read any more.
      const own = isCopy ? null : await this.#local.manifestOf(payload).catch(() => null);
      if (own !== null || this.#cache.complete(payload)) return true;

      const fetch = await this.#join(payload, payloadBytes, reach);
      const fill = (from: number, chunks?: number): Promise<boolean> =>
        unlessAborted(fetch.fill(from, { isCopy, evict, chunks }), signal).catch(() => false);
      try {
        if (!reach?.pause) await fill(0);
        else {
          // A rate-limited download fetches a few chunks at a time, and ends when the first of them doesn't arrive.
          for (let index = 0; index < chunkCount(payloadBytes); index++) {
            if (this.#cache.hasChunk(payload, index)) continue;
            await reach.pause(signal);
            if (signal?.aborted) break;
            await fill(index, PACED_CHUNKS);
            if (!this.#cache.hasChunk(payload, index)) break;
          }
        }
      } finally {
        this.#leave(payload, fetch, { lingers: false });
      }
    } finally {
      releaseHold();
    }
    return this.#cache.complete(payload);
  }

  /** Copies the audio of one of this machine's own files into the cache. @returns whether all of it is there now */
  async cacheOwn({ payload, payloadBytes, evict, signal }: PayloadFill): Promise<boolean> {
    const manifest = await this.#local.manifestOf(payload);
    if (!manifest || !(await this.#cache.begin(payload, payloadBytes, manifest, { evict }))) return false;

    for (let index = 0; index < chunkCount(payloadBytes) && !signal?.aborted; index++) {
      if (this.#cache.hasChunk(payload, index)) continue;
      const chunk = await this.#local.read(payload, index);
      if (!chunk || !(await this.#cache.write(payload, index, chunk))) break;
    }
    return this.#cache.complete(payload);
  }

  /** Ends all fetches without a reader. Current readers can finish. */
  close(): void {
    this.#closed = true;
    for (const [payload, { users }] of [...this.#fetches]) if (users === 0) this.#endFetch(payload);
  }

  async #read(reading: Reading, wanted: Wanted, range: PayloadRange): Promise<Uint8Array> {
    const { index } = wanted;
    const { source, bytes } = await fromAny<Delivery>([
      (race) => this.#readLocal(reading, wanted, range, race),
      (race) => this.#readCached(reading, wanted, race),
      async () => {
        await reading.want(index);
        return { source: 'peers', bytes: await reading.take(index) };
      },
    ]);
    if (!range.isBackground) this.#stats.gave(source, bytes.byteLength);
    return bytes;
  }

  async #readLocal(
    reading: Reading,
    { index, count }: Wanted,
    range: PayloadRange,
    race: Race,
  ): Promise<Delivery | null> {
    if (!reading.mayBeLocal) return null;
    const { payload, isDamageAllowed } = range;

    let chunk: Uint8Array | null;
    try {
      chunk = await this.#local.read(payload, index, race, count);
      if (chunk === null && !race.isOver()) reading.mayBeLocal = false;
    } catch (error) {
      // The next chunk may be readable even if this one isn't.
      chunk = skipUnlessAway(error);
      if (isDamageAllowed && !this.#cache.hasChunk(payload, index))
        chunk = await this.#local.readUnverified(payload, index);
    }
    return chunk && { source: 'own', bytes: chunk };
  }

  /** Reads from the cache. Also requests the next chunks that the cache can't deliver. */
  async #readCached(reading: Reading, { index, count }: Wanted, race: Race): Promise<Delivery | null> {
    const { payload } = reading;
    const { folder } = this.#cache;
    const readAhead = reading.isCached && this.#cache.bytesMax > 0 ? CACHED_READ_AHEAD_CHUNKS : READ_AHEAD_CHUNKS;
    // The player may still hold the previous chunk.
    const last = Math.min(reading.last, index + readAhead - 2, index + (reading.aheadChunks ?? readAhead) - 1);
    const isSlow = isStalled(folder);
    reading.hasCacheStalled ||= isSlow;

    for (let ahead = index; ahead <= last; ahead++) {
      if (isSlow || !this.#cache.hasChunk(payload, ahead)) await reading.want(ahead);
    }

    if (!this.#cache.hasChunk(payload, index)) return null;
    // A chunk that was requested comes from the fetch, unless it was only requested because the cache was slow.
    if (reading.wants(index) && !reading.hasCacheStalled) return null;

    let cached = 1;
    while (cached < count && this.#cache.hasChunk(payload, index + cached) && !reading.wants(index + cached)) cached++;
    const bytes = await diskSource(folder, () => this.#cache.read(payload, index, cached))(race);
    return bytes && { source: reading.isFetching ? 'peers' : 'cache', bytes };
  }

  /** Joins the song's shared fetch, and starts one if necessary. Each call must be paired with `#leave`. */
  async #join(payload: PayloadId, payloadBytes: number, reach?: Reach): Promise<SongFetch> {
    const manifest =
      (await skipIfSlow(this.#cache.folder, this.#cache.manifestOf(payload)).catch(() => null)) ??
      (await this.#local.manifestOf(payload).catch(() => null));

    let shared = this.#fetches.get(payload);
    if (shared === undefined || shared.fetch.hasFailed) {
      shared = {
        fetch: new SongFetch({ payload, payloadBytes, manifest, reach }, this.#environment),
        users: 0,
        cancelLinger: undefined,
      };
      this.#fetches.set(payload, shared);
    }

    shared.cancelLinger?.();
    shared.cancelLinger = undefined;
    shared.fetch.refreshProviders();
    shared.users += 1;
    return shared.fetch;
  }

  /** Ends a fetch when its last user leaves. With `lingers`, it first goes on caching the song for a while. */
  #leave(payload: PayloadId, fetch: SongFetch, { lingers }: { readonly lingers: boolean }): void {
    const shared = this.#fetches.get(payload);
    // A fetch that failed may have been replaced by another.
    if (shared?.fetch !== fetch || --shared.users > 0) return;
    if (!lingers || this.#closed || !fetch.isFilling) return this.#endFetch(payload);

    // Reinserting moves the fetch to the end, so the oldest is ended first.
    this.#fetches.delete(payload);
    this.#fetches.set(payload, shared);
    // A player that requests a song in ranges will be back soon, and the provider may be offline by then.
    shared.cancelLinger = this.#clock.after(LINGER_MS, () => this.#endFetch(payload));

    const lingering = [...this.#fetches].filter(([, { users }]) => users === 0);
    if (lingering.length > LINGERING_MAX) this.#endFetch((lingering[0] as [PayloadId, SharedFetch])[0]);
  }

  #endFetch(payload: PayloadId): void {
    const shared = this.#fetches.get(payload);
    this.#fetches.delete(payload);
    shared?.cancelLinger?.();
    shared?.fetch.close();
  }

  #providerOf(peer: PeerId): Provider {
    const provider = this.#providers.get(peer) ?? new Provider();
    this.#providers.set(peer, provider);
    return provider;
  }
}
