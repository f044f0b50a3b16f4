// Fetches the audio of one song from its providers, chunk by chunk, and verifies each chunk's hash. Chunks that a
// reader is waiting for come first, from the provider that will deliver soonest. The rest of the song is then cached,
// so that playback survives the loss of the provider. All readers of a song share one fetch.
// Caching the rest is called a fill. #sendRequests decides what to request next.
// A provider is a computer that has the song, and the manifest is the list of its chunks' hashes.
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId } from '../../lib/ids.ts';
import { MANIFEST_BYTES_MAX, PIECE_BYTES_MAX, READ_AHEAD_CHUNKS, REQUEST_TIMEOUT_MS } from '../../lib/limits.ts';
import { chunkCount, HASH_BYTES, isChunk, payloadIdOf, splitChunks } from '../../lib/music/content.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { countGarbage } from '../../lib/system/heap-size.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Evictable } from '../../storage/cache/entry.ts';
import { isDiskAway } from '../../storage/files/first-to-read.ts';
import type { ChunkLink } from '../transport/paths.ts';
import { askInTurn, CHECK_MS, NO_LONGER_NEEDED, PROVIDERS_WAIT_MS, STALL_MS } from './ask-in-turn.ts';
import { DISTANT_PATIENCE, type Provider } from './provider.ts';
import { ANYWHERE, type Reach } from './reach.ts';
import {
  CHUNK_METHOD,
  chunkParams,
  isFinal,
  MANIFEST_METHOD,
  manifestParams,
  type Providers,
  type Urgency,
} from './requests.ts';
import { unavailable } from './waiting.ts';

/** The retry delay after a provider fails to deliver a chunk. It may have it a little later. */
const REFUSAL_MS: Millis = 1_000;
/** The retry delay after a provider says that it doesn't have the song. */
const FINAL_REFUSAL_MS: Millis = 10_000;
/** The most chunks in flight to the cache, for a listener and for a copy. A copy may always have two batches. */
const FILL_AT_ONCE = 48;
const COPY_AT_ONCE = 8;
/** A chunk that only the cache needs waits this many times longer before a second provider is asked. */
const FILL_PATIENCE = 4;

export interface FetchEnvironment {
  readonly providers: Providers;
  readonly cache: ChunkCache;
  readonly clock: Clock;
  readonly providerOf: (peer: PeerId) => Provider;
  /** Called when a peer sends a chunk or manifest that fails verification. */
  readonly onLiar: (peer: PeerId, payload: PayloadId) => void;
  /** Called when a late chunk is requested from a second provider. */
  readonly onHedge: () => void;
  /** Called when chunks arrive from a provider. */
  readonly onFetched: (urgency: Urgency) => void;
}

export interface FetchedSong {
  readonly payload: PayloadId;
  readonly payloadBytes: number;
  /** The verified manifest, if it is already known. */
  readonly manifest: Uint8Array | null;
  /** Applies until somebody listens. */
  readonly reach?: Reach | undefined;
}

interface FillOptions {
  readonly isCopy?: boolean;
  readonly evict?: Evictable;
  /** Stops after this many chunks, or at the end of the song. */
  readonly chunks?: number | undefined;
}

interface Request {
  readonly peer: PeerId;
  readonly distant: boolean;
  readonly provider: Provider;
  readonly askedAt: Millis;
  readonly stop: AbortController;
  readonly urgency: Urgency;
  /** Set once it no longer counts towards the provider's chunks in flight. */
  isStuck?: boolean;
}

/** A chunk that a reader or the cache needs, from before its first request until nobody needs it any more. */
class WantedChunk {
  readonly index: number;
  /** The number of readers that need this chunk. With none, it is only fetched for the cache. */
  readers = 0;
  /** When a reader started waiting for it. */
  awaitedAt: Millis | undefined;
  bytes: Uint8Array | undefined;
  readonly requests = new Set<Request>();
  /** The providers that failed to deliver this chunk, and when each may be asked again. */
  readonly refusals = new Map<PeerId, Millis>();
  /** The time of the latest refusal. */
  refusedAt: Millis = 0;
  /** The refusal of a provider whose disk is away. */
  cause: unknown;
  readonly waiting: { readonly resolve: (bytes: Uint8Array) => void; readonly reject: (error: PeerError) => void }[] =
    [];

  constructor(index: number) {
    this.index = index;
  }
}

export class SongFetch {
  readonly #song: FetchedSong;
  readonly #environment: FetchEnvironment;
  readonly #chunkCount: number;
  readonly #closed = new AbortController();
  readonly #stopWatching: () => void;
  readonly #wanted = new Map<number, WantedChunk>();
  /** The providers that deliver other songs but not this one, as when one of their disks hangs. */
  readonly #stuck = new Set<PeerId>();
  /** The providers that didn't deliver a whole batch: those with a damaged file, or only a copy. */
  readonly #unbatched = new Set<PeerId>();
  #manifest: Promise<Uint8Array>;
  #hasManifest: boolean;
  #links: readonly ChunkLink[] = [];
  /** Whether the cache accepts the song. Undefined until it has decided. */
  #cacheAccepts: boolean | undefined;
  /** The next chunk to consider for the cache, and the number left. */
  #fillAt = 0;
  #fillLeft = 0;
  #isPartialFill = false;
  /** The number of chunks cached in the current pass over the song. */
  #cachedInPass = 0;
  /** The chunks that are being written to disk. */
  readonly #writing = new Set<number>();
  /** The resolvers of the pending calls of `fill`. */
  readonly #fills: ((isWhole: boolean) => void)[] = [];
  /** The time since which no provider has been reachable. */
  #noProviderSince: Millis | undefined;
  #progressAt: Millis;
  /** Whether any chunk has arrived. */
  #hasAnyChunk = false;
  #checkedAt: Millis = 0;
  #skippedCheck = false;
  #cancelTimer: (() => void) | undefined;
  /** Set if no provider sent a valid manifest, without which chunks can't be verified. */
  #failure: PeerError | undefined;
  /** Whether somebody is listening. Otherwise this is a copy, which has the lowest priority. */
  #hasListener = false;
  #reach: Reach;

  /** @throws PeerError TOO_LARGE */
  constructor(song: FetchedSong, environment: FetchEnvironment) {
    this.#chunkCount = chunkCount(song.payloadBytes);
    if (this.#chunkCount * HASH_BYTES > MANIFEST_BYTES_MAX)
      throw new PeerError('TOO_LARGE', 'the song is larger than 32 GiB');

    this.#song = song;
    this.#reach = song.reach ?? ANYWHERE;
    this.#hasManifest = song.manifest !== null;
    this.#environment = environment;
    this.#progressAt = environment.clock.now();

    this.#stopWatching = environment.providers.watch(song.payload, () => this.refreshProviders());
    this.refreshProviders();
    this.#manifest = song.manifest === null ? this.#fetchManifest() : Promise.resolve(song.manifest);
    this.#manifest.catch((error: PeerError) => this.#fail(error));
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** Whether the rest of the song is being fetched into the cache. */
  get isFilling(): boolean {
    return this.#fills.length > 0;
  }

  /** False once the cache has refused the song. Readers then have to keep their read-ahead in memory. */
  get isCached(): boolean {
    return this.#cacheAccepts !== false;
  }

  /** Requests a chunk that a reader will need. Each call must be paired with `release`. */
  want(index: number, { isBackground = false } = {}): void {
    const wanted = this.#wanted.getOrInsertComputed(index, () => new WantedChunk(index));
    wanted.readers += 1;
    if (!isBackground) this.#raisePriority();
    this.#sendRequests();
  }

  /** Waits for a verified chunk that was requested with `want`. @throws PeerError SONG_UNAVAILABLE */
  take(index: number): Promise<Uint8Array> {
    const wanted = this.#wanted.get(index);
    if (wanted === undefined) throw new Error(`chunk ${index} was never wanted`);
    if (wanted.bytes !== undefined) return Promise.resolve(wanted.bytes);
    if (this.#failure !== undefined) return Promise.reject(this.#failure);

    wanted.awaitedAt = this.#now;
    return new Promise((resolve, reject) => {
      wanted.waiting.push({ resolve, reject });
      this.#sendRequests();
    });
  }

  release(index: number): void {
    const wanted = this.#wanted.get(index);
    if (wanted === undefined || --wanted.readers > 0) return;
    // Until a chunk is on the disk, a reader that seeks back finds it here.
    if (wanted.bytes !== undefined && this.#writing.has(index)) return;
    // The cache still needs a chunk that is in flight, or that is waiting for the cache to make room.
    const isNeededByCache =
      wanted.bytes === undefined
        ? this.#fills.length > 0
        : this.#cacheAccepts === undefined && this.#wanted.size < READ_AHEAD_CHUNKS;
    if (!isNeededByCache) this.#drop(wanted);
  }

  /**
   * Fetches the missing chunks into the cache, starting at `from` and wrapping around.
   * @returns whether the whole song is now cached
   */
  fill(from: number, { isCopy = false, evict, chunks }: FillOptions = {}): Promise<boolean> {
    if (!isCopy) this.#raisePriority();
    // The cache may have evicted the song since the last fill. It accepts chunks again once the file is recreated.
    if (!this.isFilling) this.#cacheAccepts = undefined;

    this.#fillAt = from;
    this.#isPartialFill = chunks !== undefined;
    this.#fillLeft = chunks === undefined ? this.#chunkCount : Math.min(chunks, this.#chunkCount - from);
    this.#cachedInPass = 0;
    this.#progressAt = this.#now;

    void this.#beginCaching(evict);
    return new Promise((resolve) => this.#fills.push(resolve));
  }

  close(): void {
    this.#closed.abort(NO_LONGER_NEEDED);
    this.#stopWatching();
    this.#cancelTimer?.();
    this.#endFills(false);
    for (const wanted of [...this.#wanted.values()]) this.#drop(wanted);
  }

  /** Raises the priority when somebody starts listening. Requests made for a copy are queued last, so are resent. */
  #raisePriority(): void {
    if (this.#hasListener) return;
    this.#hasListener = true;
    for (const { requests } of this.#wanted.values()) for (const { stop } of requests) stop.abort();

    if (this.#reach === ANYWHERE) return;
    this.#reach = ANYWHERE;
    this.refreshProviders();
  }

  get #now(): Millis {
    return this.#environment.clock.now();
  }

  /** Refreshes the list of reachable providers. */
  refreshProviders(): void {
    this.#links = this.#reach.links(this.#environment.providers.holdersOf(this.#song.payload));
    this.#noProviderSince = this.#links.length > 0 ? undefined : (this.#noProviderSince ?? this.#now);
    this.#sendRequests();
  }

  #fail(error: PeerError): void {
    this.#failure = error;
    for (const { waiting } of this.#wanted.values()) for (const { reject } of waiting.splice(0)) reject(error);
    this.close();
  }

  #drop(wanted: WantedChunk): void {
    this.#wanted.delete(wanted.index);
    for (const { stop } of wanted.requests) stop.abort();
    for (const { reject } of wanted.waiting) reject(new PeerError('CANCELLED', 'the listener disconnected'));
  }

  /** The providers to ask. Those that sent bad data are only included if there are no others. */
  get #trusted(): readonly ChunkLink[] {
    const now = this.#now;
    const trusted = this.#links.filter(({ peer }) => !this.#environment.providerOf(peer).isDistrusted(now));
    return trusted.length > 0 ? trusted : this.#links;
  }

  // --- the manifest

  async #fetchManifest(): Promise<Uint8Array> {
    const { payload } = this.#song;
    const { clock, onLiar, providerOf } = this.#environment;
    const verified = await askInTurn({
      links: () => this.#trusted,
      clock,
      signal: this.#closed.signal,
      ask: async (link, signal, heard) => {
        const pieces: Uint8Array[] = [];
        for (let offset = 0; offset < this.#chunkCount * HASH_BYTES; offset += PIECE_BYTES_MAX) {
          pieces.push(
            await link.requestBytes(MANIFEST_METHOD, manifestParams(payload, offset), {
              signal,
              timeoutMs: REQUEST_TIMEOUT_MS,
            }),
          );
          heard();
        }

        const manifest = pieces.length === 1 ? (pieces[0] as Uint8Array) : Buffer.concat(pieces);
        if (manifest.byteLength === this.#chunkCount * HASH_BYTES && payloadIdOf(manifest) === payload) return manifest;
        providerOf(link.peer).distrust(this.#now);
        onLiar(link.peer, payload);
        return undefined;
      },
    });

    this.#hasManifest = true;
    this.#sendRequests();
    return verified;
  }

  // --- the cache

  async #beginCaching(allowed: Evictable | undefined): Promise<void> {
    const { payload, payloadBytes } = this.#song;
    const manifest = await this.#manifest.catch(() => undefined);

    // A song with several providers plays on when one fails, so caching it isn't worth another song's backup copy.
    const evict = allowed ?? (this.#links.length > 1 ? 'redundantTrash' : 'wanted');
    this.#cacheAccepts =
      manifest !== undefined &&
      !this.#closed.signal.aborted &&
      (await this.#environment.cache.begin(payload, payloadBytes, manifest, { evict }));
    if (!this.#cacheAccepts) return this.#endFills(false);

    for (const { index, bytes } of this.#wanted.values())
      if (bytes !== undefined) void this.#writeToCache(index, bytes);
    this.#sendRequests();
  }

  /** Stops filling the cache. Chunks that a reader needs are still fetched. */
  #endFills(isWhole: boolean): void {
    for (const end of this.#fills.splice(0)) end(isWhole);
    for (const wanted of [...this.#wanted.values()]) if (wanted.readers === 0) this.#drop(wanted);
  }

  /** Requests the chunks that the cache lacks, a few at a time. */
  #continueFill(): void {
    if (this.#cacheAccepts !== true || this.#fills.length === 0) return;
    // Until the first chunk arrives, only the chunks that the player is waiting for are fetched.
    if (!this.#hasAnyChunk && [...this.#wanted.values()].some(({ waiting }) => waiting.length > 0)) return;

    const { cache } = this.#environment;
    const batchChunks = Math.max(1, ...this.#links.map((link) => this.#batchChunksOf(link)));
    const atOnce = this.#hasListener ? FILL_AT_ONCE : Math.max(COPY_AT_ONCE, 2 * batchChunks);
    const room = (): number => atOnce - this.#wanted.size - (this.#hasListener ? this.#writing.size : 0);
    if (this.#fillLeft > 0 && room() < batchChunks) return;

    for (; this.#fillLeft > 0 && room() > 0; this.#fillLeft--) {
      const index = this.#fillAt;
      this.#fillAt = (index + 1) % this.#chunkCount;
      if (!this.#wanted.has(index) && !this.#writing.has(index) && !cache.hasChunk(this.#song.payload, index))
        this.#wanted.set(index, new WantedChunk(index));
    }

    const isPassOver =
      this.#fillLeft <= 0 &&
      this.#writing.size === 0 &&
      ![...this.#wanted.values()].some(({ bytes }) => bytes === undefined);
    if (isPassOver) this.#finishPass();
  }

  /** Ends the fill, unless another pass over the song may cache more of it. */
  #finishPass(): void {
    const { cache } = this.#environment;
    if (cache.complete(this.#song.payload)) return this.#endFills(true);
    if (this.#isPartialFill) return this.#endFills(false);
    // A whole pass that cached nothing means that the cache isn't taking the song.
    if (this.#cachedInPass === 0) {
      this.#cacheAccepts = false;
      return this.#endFills(false);
    }

    // Another pass retries the chunks that the disk was too slow for.
    this.#cachedInPass = 0;
    this.#fillLeft = this.#chunkCount;
    this.#continueFill();
  }

  /** Writes one or more consecutive chunks to the cache. */
  async #writeToCache(first: number, bytes: Uint8Array): Promise<void> {
    const { cache } = this.#environment;
    const indexes = splitChunks(bytes).map((_, i) => first + i);
    const added = indexes.filter((index) => !this.#writing.has(index));
    if (added.length === 0) return;

    for (const index of added) this.#writing.add(index);
    if (await cache.write(this.#song.payload, first, bytes)) this.#cachedInPass += added.length;
    for (const index of added) {
      this.#writing.delete(index);
      if (this.#wanted.get(index)?.readers === 0) this.#wanted.delete(index);
    }

    if (!cache.takes) {
      // The disk is full. Playback continues without caching.
      this.#cacheAccepts = false;
      this.#endFills(false);
    }
    this.#sendRequests();
  }

  // --- scheduling requests

  /** Requests the wanted chunks that aren't in flight yet: first those for readers, then those for the cache. */
  #sendRequests(): void {
    if (this.#closed.signal.aborted) return;
    this.#continueFill();

    for (const isForReader of [true, false]) {
      for (const wanted of this.#wanted.values()) {
        const needsRequest = wanted.bytes === undefined && wanted.requests.size === 0;
        const hasReader = wanted.readers > 0;
        if (!needsRequest || hasReader !== isForReader) continue;

        const link = this.#bestProviderFor(wanted, { mustHaveRoom: wanted.awaitedAt === undefined });
        // Chunks that are requested together come in any order, and on a slow link each one that overtakes the first
        // delays the song. So the first gets a head start of one round trip, which the manifest takes anyway.
        if (link?.distant && !this.#hasManifest && wanted.awaitedAt === undefined) continue;
        if (link !== undefined) void this.#ask(wanted, link);
        else if (!isForReader) break;
      }
    }

    if (this.#cancelTimer === undefined && [...this.#wanted.values()].some(({ bytes }) => bytes === undefined))
      this.#scheduleCheck();
  }

  /** @returns the provider that would deliver the chunk first, among those not yet asked for it */
  #bestProviderFor(
    { requests, refusals }: WantedChunk,
    { mustHaveRoom }: { readonly mustHaveRoom: boolean },
  ): ChunkLink | undefined {
    const now = this.#now;
    let best: ChunkLink | undefined;
    let bestRank = Number.POSITIVE_INFINITY;

    // Distant providers are only used if no nearby one is working.
    const willing = this.#trusted.filter(({ peer }) => (refusals.get(peer) ?? 0) <= now);
    const { providerOf } = this.#environment;
    const staysNearby = willing.some(
      ({ peer, distant }) => !distant && !providerOf(peer).isSilent(now) && !this.#stuck.has(peer),
    );

    for (const link of willing) {
      if ((link.distant && staysNearby) || [...requests].some(({ peer }) => peer === link.peer)) continue;
      // A stuck provider ranks last, and gets one request at a time unless the chunk is urgent.
      const isStuck = this.#stuck.has(link.peer);
      if (isStuck && mustHaveRoom && this.#isWaitingFor(link.peer)) continue;
      const rank = isStuck ? Number.MAX_VALUE : providerOf(link.peer).rankAt(now, link.isOverdue?.());
      if (rank >= bestRank) continue;
      best = link;
      bestRank = rank;
    }

    // If the best provider is busy, the chunk waits for it, because a slower one would deliver even later.
    return best !== undefined && (!mustHaveRoom || this.#environment.providerOf(best.peer).hasRoom) ? best : undefined;
  }

  #isWaitingFor(provider: PeerId): boolean {
    return [...this.#wanted.values()].some(({ requests }) => [...requests].some(({ peer }) => peer === provider));
  }

  /** A listener gets single chunks, because each can play as soon as it arrives. */
  #batchChunksOf({ peer, distant }: ChunkLink): number {
    if (this.#hasListener || distant || this.#unbatched.has(peer)) return 1;
    return this.#environment.providerOf(peer).batchChunks;
  }

  /** A chunk, and those after it that can share its request. */
  #batchFrom(first: WantedChunk, link: ChunkLink): WantedChunk[] {
    const batch = [first];
    for (const size = this.#batchChunksOf(link); batch.length < size;) {
      const next = this.#wanted.get(first.index + batch.length);
      if (!next || next.bytes !== undefined || next.requests.size > 0 || next.refusals.has(link.peer)) break;
      batch.push(next);
    }
    return batch;
  }

  async #ask(wanted: WantedChunk, link: ChunkLink): Promise<void> {
    const { payload } = this.#song;
    const { index } = wanted;
    const { peer } = link;
    const provider = this.#environment.providerOf(peer);
    const distant = link.distant === true;
    const urgency: Urgency = !this.#hasListener ? 'background' : wanted.readers > 0 ? 'soon' : 'later';
    const request: Request = { peer, distant, provider, urgency, askedAt: this.#now, stop: new AbortController() };

    const batch = this.#batchFrom(wanted, link);
    for (const { requests } of batch) requests.add(request);
    provider.asked(request.askedAt);

    let arrived = 0;
    try {
      const bytes = await link.requestBytes(CHUNK_METHOD, chunkParams(payload, index, urgency, batch.length), {
        signal: request.stop.signal,
        timeoutMs: REQUEST_TIMEOUT_MS,
      });

      arrived = bytes.byteLength;
      // A listener's chunks aren't counted, because the first byte must not wait for a garbage collection.
      if (urgency === 'background') countGarbage(arrived);
      provider.delivered(request.askedAt);
      this.#environment.onFetched(urgency);
      this.#stuck.delete(peer);

      this.#verify(batch, bytes, await this.#manifest, link, request);
    } catch (error) {
      // Asking for the chunks one by one shows which of them is at fault.
      if (batch.length > 1) this.#unbatched.add(peer);
      else if (!request.stop.signal.aborted) {
        if (isDiskAway(error)) wanted.cause = error;
        wanted.refusedAt = this.#now;
        wanted.refusals.set(peer, this.#now + (isFinal(codeOf(error)) ? FINAL_REFUSAL_MS : REFUSAL_MS));
      }
    } finally {
      if (!request.isStuck) provider.answered(arrived, this.#now);
      for (const { requests } of batch) requests.delete(request);
    }

    this.#sendRequests();
  }

  /** Accepts an answer whose hashes match the manifest. Otherwise asks again, or distrusts the provider. */
  #verify(
    batch: readonly WantedChunk[],
    bytes: Uint8Array,
    manifest: Uint8Array,
    link: ChunkLink,
    request: Request,
  ): void {
    const { peer, provider } = request;
    const first = batch[0]!;
    const chunks = splitChunks(bytes);
    const wrong = chunks.findIndex((chunk, i) => i >= batch.length || !isChunk(manifest, first.index + i, chunk));
    if (wrong >= 0 || chunks.length < batch.length) this.#unbatched.add(peer);
    if (wrong < 0 && chunks.length > 0) return this.#deliver(batch, bytes, request);

    // A provider only verifies single chunks. Asking again makes it notice a damaged file, or shows that it lies.
    if (batch.length > 1) return void this.#ask(batch[wrong] ?? first, link);

    first.refusals.set(peer, Number.POSITIVE_INFINITY);
    provider.distrust(this.#now);
    this.#environment.onLiar(peer, this.#song.payload);
  }

  /** Hands verified chunks to their readers and the cache, and cancels other requests for them. */
  #deliver(batch: readonly WantedChunk[], bytes: Uint8Array, answered: Request): void {
    let isNeeded = false;
    for (const [i, chunk] of splitChunks(bytes).entries()) {
      const wanted = batch[i]!;
      if (wanted.bytes !== undefined || this.#wanted.get(wanted.index) !== wanted) continue;
      isNeeded = true;
      wanted.bytes = chunk;
      for (const request of wanted.requests) if (request !== answered) request.stop.abort();
      for (const { resolve } of wanted.waiting.splice(0)) resolve(chunk);
      if (this.#cacheAccepts !== true && wanted.readers === 0) this.#wanted.delete(wanted.index);
    }

    if (!isNeeded) return;
    this.#hasAnyChunk = true;
    this.#progressAt = this.#now;
    if (this.#cacheAccepts === true) void this.#writeToCache(batch[0]!.index, bytes);
  }

  // --- timeouts

  #scheduleCheck(): void {
    this.#checkedAt = this.#now;
    this.#cancelTimer = this.#environment.clock.after(CHECK_MS, () => this.#checkTimeouts());
  }

  #checkTimeouts(): void {
    this.#cancelTimer = undefined;
    const now = this.#now;
    // Asking for a provider's link opens a connection, which may have failed and needs a retry.
    if (this.#links.length === 0) this.refreshProviders();

    // After this process has stalled, answers may be waiting to be read, so one check is skipped. Never two in a row:
    // on a busy computer every timer is late, and a silent provider would go unnoticed.
    this.#skippedCheck = !this.#skippedCheck && now - this.#checkedAt >= 2 * CHECK_MS;
    if (!this.#skippedCheck) for (const wanted of this.#wanted.values()) this.#checkChunk(wanted, now);

    const isAwaited = [...this.#wanted.values()].some(({ waiting }) => waiting.length > 0);
    const fillTimeoutMs = this.#noProviderSince === undefined ? STALL_MS : PROVIDERS_WAIT_MS;
    if (!isAwaited && now - this.#progressAt >= fillTimeoutMs) this.#endFills(false);
    this.#sendRequests();
  }

  #checkChunk(wanted: WantedChunk, now: Millis): void {
    if (wanted.bytes !== undefined) return;

    this.#recordDelays(wanted, now);
    this.#hedgeIfLate(wanted, now);
    this.#rejectIfUnavailable(wanted, now);
  }

  /** Notes which providers are stuck on this chunk, and which are silent. */
  #recordDelays(wanted: WantedChunk, now: Millis): void {
    for (const request of wanted.requests) {
      const { peer, distant, provider, urgency, askedAt } = request;
      if (urgency !== 'background' && !request.isStuck && provider.hasPassedOver(askedAt)) {
        request.isStuck = true;
        provider.answered(0, now);
        this.#stuck.add(peer);
      }
      // A copy may wait behind other people's music, which is no sign of a fault.
      if (!distant && this.#hasListener) provider.stillWaiting(askedAt, now);
    }
  }

  /** Asks another provider as well if the latest request is late. Each further request waits longer. */
  #hedgeIfLate(wanted: WantedChunk, now: Millis): void {
    const last = [...wanted.requests].at(-1);
    const patience = 3 ** (wanted.requests.size - 1) * (wanted.readers > 0 ? 1 : FILL_PATIENCE);

    if (last?.provider.isLate(last.askedAt, now, patience * (last.distant ? DISTANT_PATIENCE : 1))) {
      last.provider.doubt(now);
      const other = this.#bestProviderFor(wanted, { mustHaveRoom: false });
      if (other !== undefined) {
        this.#environment.onHedge();
        void this.#ask(wanted, other);
      }
    }
  }

  /** Fails the waiting readers if no provider has been willing for a while, or nothing has arrived for long. */
  #rejectIfUnavailable(wanted: WantedChunk, now: Millis): void {
    if (wanted.awaitedAt === undefined || wanted.waiting.length === 0) return;

    const hasNoProvider = this.#links.every(({ peer }) => (wanted.refusals.get(peer) ?? 0) > now);
    const noProviderMs = hasNoProvider
      ? now - Math.max(wanted.awaitedAt, this.#noProviderSince ?? 0, wanted.refusedAt)
      : 0;
    const stalledMs = now - Math.max(wanted.awaitedAt, this.#progressAt);
    if (noProviderMs < PROVIDERS_WAIT_MS && stalledMs < STALL_MS) return;

    wanted.awaitedAt = undefined;
    for (const { reject } of wanted.waiting.splice(0)) reject(unavailable(wanted.cause));
  }
}
