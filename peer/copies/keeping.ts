// What the cache asks before it drops a song (eviction/): who else holds what is cached here, kept in memory for that alone and in
// step with registers, because the cache asks often and cannot wait.
import { setImmediate } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PayloadId, SongId } from '../../lib/ids.ts';
import { forgottenPeer, HERE_KEY } from '../../lib/protocol/forget.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import { UNREADABLE_PREFIX, unreadableKey } from '../../lib/protocol/unreadable.ts';
import { decodeHolding, parseCopyKey, parseHoldingKey } from '../../lib/music/song.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Holders, Song } from '../../storage/library/song-view.ts';
import type { CachedSong } from './eviction/eviction.ts';
import { holdersKey } from './planning/lacking-songs.ts';
import { readEncodings } from './read-encodings.ts';

/** Songs of Ogg files heard or copied lately: their payloads do not tell their songs. */
const NOTED_MAX = 512;
/** Songs in one read of the database: some 10 ms. */
const READ_AT_ONCE = 128;

interface Kept {
  readonly holders: Holders;
  readonly song: SongId;
}

export interface KeepingOptions {
  readonly cache: Pick<ChunkCache, 'has' | 'payloads'>;
  readonly catalog: Pick<Catalog, 'complete' | 'songs' | 'audiosOf'>;
  readonly clock: Pick<Clock, 'now'>;
  /** The worth of a payload whose song was deleted; undefined for any other. */
  readonly deletedWorth: (payload: PayloadId) => 'trash' | 'free' | undefined;
  /** It is known now which song this is a part of, and was not when it came. */
  readonly onFound: (payload: PayloadId) => void;
  /** The catalog says this now of what is cached here. */
  readonly onRead: (song: Song, payload: PayloadId) => void;
  readonly trouble: (error: unknown) => void;
}

export class Keeping {
  readonly #options: KeepingOptions;
  readonly #kept = new Map<PayloadId, Kept>();
  /** One object for each combination of holders, which many songs share. */
  readonly #holders = new Map<string, Holders>();
  /** Only the payloads that differ from the id of their song. */
  readonly #payloads = new Map<SongId, Set<PayloadId>>();
  readonly #noted = new LRUCache<PayloadId, SongId>({ max: NOTED_MAX });
  /** Cached here and part of no song that is known, each since when. Of Ogg files the payload does not tell the song. */
  readonly #unknown = new Map<PayloadId, Millis>();
  /** To be read again. */
  readonly #stale = new Set<PayloadId>();
  readonly #beingRead = new Set<PayloadId>();
  #reading: Promise<void> = Promise.resolve();
  #loaded = false;
  #hasFailed = false;
  /** All songs are to be read, or are being read. */
  #loads = 0;

  constructor(options: KeepingOptions) {
    this.#options = options;
  }

  /** Reads all that is cached here. Until then nothing that is whole is dropped. */
  load(): void {
    this.#loads += 1;
    this.#hasFailed = false;
    this.#enqueue(() => this.#readAll());
    this.#reading = this.#reading.then(() => void (this.#loads -= 1));
  }

  /** Reads everything again if the catalog could not be read before. */
  catalogChanged(): void {
    if (this.#hasFailed) this.load();
  }

  async #readAll(): Promise<void> {
    const { cache, catalog } = this.#options;
    this.#stale.clear();
    this.#kept.clear();
    this.#payloads.clear();
    this.#holders.clear();
    for (const payloads = cache.payloads(); payloads.length > 0; await setImmediate()) {
      const some = payloads.splice(-READ_AT_ONCE);
      for (const song of await readEncodings(catalog, some.flatMap((payload) => catalog.audiosOf(payload)))) if (song) this.#take(song);
      for (const payload of some) if (!this.#kept.has(payload)) this.#miss(payload);
    }
    for (const payload of this.#unknown.keys()) if (!cache.has(payload)) this.#unknown.delete(payload);
    this.#loaded = true;
  }

  lookUp(payload: PayloadId): CachedSong {
    const kept = this.#kept.get(payload);
    const id = kept?.song ?? this.songOf(payload);
    const isCurrent = this.#loaded && !this.#stale.has(payload) && !this.#beingRead.has(payload);
    if (kept || !isCurrent) return { id, state: isCurrent ? 'inLibrary' : 'unchecked', holders: kept?.holders };
    const deleted = this.#options.deletedWorth(payload);
    if (deleted) return { id, state: deleted === 'trash' ? 'inTrash' : 'expired' };
    const since = this.#unknown.get(payload);
    if (since !== undefined) return { id, state: 'unknown', unknownMs: this.#options.clock.now() - since };
    // it was begun since
    this.#read(payload);
    return { id, state: 'unchecked' };
  }

  /** Waits until all is read that was reported. @returns the song that this is a part of, of what is cached here; undefined when none is known */
  async find(payload: PayloadId): Promise<SongId | undefined> {
    if (!this.#kept.has(payload)) this.#read(payload);
    await this.settled();
    return this.#kept.get(payload)?.song;
  }

  songOf(payload: PayloadId): SongId {
    return this.#kept.get(payload)?.song ?? this.#noted.get(payload) ?? (payload as string as SongId);
  }

  /** This song is about to be cached. */
  note({ files }: Pick<Song, 'files'>): void {
    for (const { description } of files) this.#note(description.payload, description.song);
  }

  #note(payload: PayloadId, song: SongId): void {
    if ((payload as string) !== song) this.#noted.set(payload, song);
    if (this.#unknown.has(payload)) this.#read(payload);
  }

  /** Chunks of it came for the first time, went, or are all here now. */
  cacheChanged(payload: PayloadId): void {
    this.#read(payload);
  }

  refresh(changed: readonly Operation[]): void {
    const { cache } = this.#options;
    for (const { key, value } of changed) {
      const payload = parseCopyKey(key);
      if (payload && cache.has(payload)) this.#read(payload);
      const holding = parseHoldingKey(key);
      if (holding) this.#refreshSong(holding, value);
      if (key === HERE_KEY || forgottenPeer(key) !== undefined) return this.load();
    }
    this.#refreshUnreadable(new Set(changed.flatMap(({ key }) => (key.startsWith(UNREADABLE_PREFIX) ? key : []))));
  }

  #refreshUnreadable(keys: ReadonlySet<string>): void {
    if (keys.size === 0) return;
    // A load that is under way may have read these songs already. One that is still waiting will see the change.
    if (this.#loads === 1) this.load();
    for (const payload of this.#options.cache.payloads())
      if (keys.has(unreadableKey(this.songOf(payload)))) this.#read(payload);
  }

  #refreshSong(holding: { readonly song: SongId; readonly file: FileId }, value: Value | null): void {
    const { song } = holding;
    const own = song as string as PayloadId;
    if (this.#options.cache.has(own)) this.#read(own);
    for (const known of this.#payloads.get(song) ?? []) this.#read(known);
    if (!value || (this.#unknown.size === 0 && this.#loads === 0)) return;
    try {
      const { payload } = decodeHolding(holding, value);
      if (this.#options.cache.has(payload)) this.#note(payload, song);
    } catch {
      // of a form that is not known: the catalog does not show it either
    }
  }

  /** Everything that was reported so far counts. */
  async settled(): Promise<void> {
    for (let reading: Promise<void> | undefined; reading !== this.#reading; ) {
      reading = this.#reading;
      await reading;
    }
  }

  #read(payload: PayloadId): void {
    // Before `load`, which reads everything, the catalog isn't open yet.
    if (!this.#loaded && this.#loads === 0) return;
    if (this.#stale.has(payload)) return;
    this.#stale.add(payload);
    this.#enqueue(async () => (this.#stale.has(payload) ? this.#readStale() : undefined));
  }

  /** Reads the payloads that have been stale the longest. */
  async #readStale(): Promise<void> {
    const { cache, catalog } = this.#options;
    for (const payload of this.#stale) {
      this.#stale.delete(payload);
      if (this.#beingRead.add(payload).size === READ_AT_ONCE) break;
    }
    const payloads = [...this.#beingRead];
    try {
      // Some of these became stale after this task began to wait, so the catalog may not have their changes yet.
      await catalog.complete();
      const audios = payloads.flatMap((payload) => (cache.has(payload) ? (catalog.audiosOf(payload)[0] ?? this.songOf(payload)) : []));
      const songs = await readEncodings(catalog, audios);
      for (const payload of payloads) this.#drop(payload);
      for (const song of songs) if (song) this.#take(song);
    } finally {
      this.#beingRead.clear();
    }
    for (const payload of payloads) {
      if (!cache.has(payload)) this.#unknown.delete(payload);
      else if (!this.#kept.has(payload)) this.#miss(payload);
    }
  }

  #miss(payload: PayloadId): void {
    if (!this.#unknown.has(payload)) this.#unknown.set(payload, this.#options.clock.now());
  }

  #take(song: Song): void {
    const { id, files, owners, copiers, unreadable } = song;
    const key = holdersKey(song);
    const holders = this.#holders.get(key) ?? { owners, copiers, ...(unreadable && { unreadable }) };
    this.#holders.set(key, holders);
    for (const { description: { payload } } of files) {
      if (!this.#options.cache.has(payload)) continue;
      if (this.#unknown.delete(payload)) this.#options.onFound(payload);
      this.#kept.set(payload, { song: id, holders });
      if ((payload as string) !== id) this.#payloads.set(id, (this.#payloads.get(id) ?? new Set()).add(payload));
      this.#options.onRead(song, payload);
    }
  }

  #drop(payload: PayloadId): void {
    const kept = this.#kept.get(payload);
    if (!kept) return;
    this.#kept.delete(payload);
    const payloads = this.#payloads.get(kept.song);
    payloads?.delete(payload);
    if (payloads?.size === 0) this.#payloads.delete(kept.song);
  }

  #enqueue(task: () => Promise<void>): void {
    this.#reading = this.#reading
      .then(() => this.#options.catalog.complete())
      .then(task)
      .catch((error: unknown) => {
        this.#hasFailed = true;
        if (codeOf(error) !== 'CLOSED') this.#options.trouble(error);
      });
  }
}
