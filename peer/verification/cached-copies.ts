// Verifies the copies that this computer stores for one network, and waits for damaged ones to be replaced.
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { type Clock, type Millis, sleep } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { CopyVerdict } from '../../storage/cache/verify-copy.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { Pace } from '../../storage/files/read-hashes.ts';

const POLL_MS: Millis = 50;
/** The first download may have started before all of the damage was found. */
const ATTEMPTS = 2;

export interface CachedCopiesOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly cache: Pick<ChunkCache, 'complete' | 'filesOf' | 'payloads' | 'verify'>;
  readonly catalog: Pick<Catalog, 'audiosOf' | 'complete' | 'encoding' | 'recordings'>;
  readonly copies: {
    repair(payload: PayloadId): Promise<void>;
    isFetching(payload: PayloadId): boolean;
  };
}

export class CachedCopies {
  readonly #options: CachedCopiesOptions;

  constructor(options: CachedCopiesOptions) {
    this.#options = options;
  }

  /** In order. Songs that were only played in part are not copies. */
  get payloads(): PayloadId[] {
    const { cache } = this.#options;
    return cache
      .payloads()
      .filter((payload) => cache.complete(payload) || this.#lacksChunks(payload))
      .sort();
  }

  /** The cache reports any damage, which starts a download. @throws as `ChunkCache.verify` does */
  async verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict> {
    return this.#lacksChunks(payload) ? 'damaged' : this.#options.cache.verify(payload, pace);
  }

  /** Waits for the download, unless it has failed or is held up by playback. Then it is retried in the background. */
  async replace(payload: PayloadId, signal: AbortSignal): Promise<'replaced' | 'damaged' | 'absent'> {
    const { self, clock, cache, copies } = this.#options;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      await copies.repair(payload);
      while (copies.isFetching(payload)) await sleep(clock, POLL_MS, signal);
      const verdict = await cache.verify(payload, () => signal.throwIfAborted());
      if (verdict === 'intact' && cache.filesOf(payload).length > 0) return 'replaced';
    }
    // The copy of a song that is in a music folder here isn't needed, so it is not downloaded again.
    return (await this.#songOf(payload))?.owners.includes(self) ? 'absent' : 'damaged';
  }

  /** Empty for a song that nobody knows any more. */
  async namesOf(payload: PayloadId): Promise<{ readonly title: string; readonly artist: string }> {
    const tags = (await this.#songOf(payload))?.shown.description.tags;
    const { title = '', artist = '' } = tags ?? this.#options.catalog.recordings.missing(this.#idOf(payload)) ?? {};
    return { title, artist };
  }

  /** Edges are only stored once all chunks are there, so such a copy was found damaged earlier. */
  #lacksChunks(payload: PayloadId): boolean {
    const { cache } = this.#options;
    return !cache.complete(payload) && cache.filesOf(payload).length > 0;
  }

  async #songOf(payload: PayloadId): Promise<Song | undefined> {
    await this.#options.catalog.complete();
    return this.#options.catalog.encoding(this.#idOf(payload));
  }

  #idOf(payload: PayloadId): SongId {
    return this.#options.catalog.audiosOf(payload)[0] ?? (payload as string as SongId);
  }
}
