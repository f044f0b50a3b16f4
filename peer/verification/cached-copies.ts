// Verifies the copies that this computer stores for one network, and waits for damaged ones to be replaced.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { type Clock, type Millis, sleep } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import { type CopyVerdict, worstOf } from '../../storage/cache/verify-copy.ts';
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
  /** The copies on backup disks. */
  readonly disks: {
    readonly payloads: readonly PayloadId[];
    filesOf(payload: PayloadId): readonly FileId[];
    verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict>;
    repair(): Promise<void>;
  };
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

  /** The payloads of the copies, sorted. Songs that were only played in part are not copies. */
  get payloads(): PayloadId[] {
    const { cache, disks } = this.#options;
    const cached = cache.payloads().filter((payload) => cache.complete(payload) || this.#lacksChunks(payload));
    return [...new Set([...cached, ...disks.payloads])].sort();
  }

  filesOf(payload: PayloadId): FileId[] {
    const { cache, disks } = this.#options;
    return [...cache.filesOf(payload), ...disks.filesOf(payload)];
  }

  /** The cache reports any damage, which starts a download. @throws as `ChunkCache.verify` does */
  async verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict> {
    const { cache, disks } = this.#options;
    const cached = this.#lacksChunks(payload) ? 'damaged' : await cache.verify(payload, pace);
    return worstOf([cached, await disks.verify(payload, pace)]);
  }

  /** Waits for the download that replaces a damaged copy. If that has failed or is held up by playback, this stops
   *  waiting, and the download is retried in the background. */
  async replace(payload: PayloadId, signal: AbortSignal): Promise<'replaced' | 'damaged' | 'absent'> {
    const { self, clock, disks, copies } = this.#options;
    const wasOnDisk = disks.filesOf(payload).length > 0;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      await Promise.all([copies.repair(payload), disks.repair()]);
      while (copies.isFetching(payload)) await sleep(clock, POLL_MS, signal);
      const verdict = await this.verify(payload, () => signal.throwIfAborted());
      if (verdict === 'intact' && (wasOnDisk ? disks : this).filesOf(payload).length > 0) return 'replaced';
    }
    // The copy of a song that is in a music folder here isn't needed, so it is not downloaded again.
    return !wasOnDisk && (await this.#songOf(payload))?.owners.includes(self) ? 'absent' : 'damaged';
  }

  /** Empty for a song that nobody knows any more. */
  async namesOf(payload: PayloadId): Promise<{ readonly title: string; readonly artist: string }> {
    const tags = (await this.#songOf(payload))?.shown.description.tags;
    const { title = '', artist = '' } = tags ?? this.#options.catalog.recordings.missing(this.#idOf(payload)) ?? {};
    return { title, artist };
  }

  /** Whether a copy has lost chunks. A file's edges (the bytes before and after its audio) are only stored once all
   *  chunks are there, so a copy with edges that is incomplete was found damaged earlier. */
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
