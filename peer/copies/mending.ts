// Songs that this machine had whole, or was told to have, and has not whole now. They are found when a part rots or goes, when a start
// finds less than was said before, and when somebody comes who has them; then they are fetched again.
import type { PayloadId } from '../../lib/ids.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { Copying } from './copying.ts';
import type { Keeping } from './keeping.ts';
import type { Pins } from './pins.ts';

export interface MendingOptions {
  readonly cache: Pick<ChunkCache, 'complete' | 'filesOf' | 'has' | 'payloads'>;
  readonly catalog: Pick<Catalog, 'encoding'>;
  readonly copying: Pick<Copying, 'want'>;
  readonly keeping: Pick<Keeping, 'find'>;
  readonly pins: Pick<Pins, 'has' | 'seek' | 'seekPayload'>;
  /** Whether only other LANs have the song, and nobody has asked to keep it here. */
  readonly isOutOfReach: (song: Song, payload: PayloadId) => boolean;
  readonly trouble: (error: unknown) => void;
}

export class Mending {
  readonly #options: MendingOptions;
  #stopped = false;

  constructor(options: MendingOptions) {
    this.#options = options;
  }

  stop(): void {
    this.#stopped = true;
  }

  /** A part of a song is not here any more, or all of it. */
  damaged(payload: PayloadId): void {
    this.#run(() => this.#mend(payload, () => true));
  }

  /** Like `damaged`, and resolves when the download is queued. */
  repair(payload: PayloadId): Promise<void> {
    return this.#mend(payload, () => true);
  }

  /** A song that was played whole is a copy once it has its edges. */
  surround(payload: PayloadId): void {
    const { cache } = this.#options;
    if (cache.complete(payload) && cache.filesOf(payload).length === 0) this.damaged(payload);
  }

  /** Fetches everything that is missing. @param isGiven may somebody give it now who could not before? */
  seek(isGiven: (song: Song) => boolean): void {
    const { cache, pins } = this.#options;
    // a whole song may lack its edges; a part of one that has edges was once whole, and comes last, being larger
    const missing = cache.payloads().filter((payload) => cache.complete(payload) !== cache.filesOf(payload).length > 0);
    missing.sort((a, b) => Number(cache.complete(b)) - Number(cache.complete(a)));
    this.#run(async () => {
      // a person's word counts for more
      await pins.seek(isGiven);
      for (const payload of missing) await this.#mend(payload, isGiven);
    });
  }

  /** A song that nobody knows nobody can give. */
  async #mend(payload: PayloadId, isGiven: (song: Song) => boolean): Promise<void> {
    const { cache, catalog, copying, keeping, pins } = this.#options;
    if (pins.has(payload)) return pins.seekPayload(payload, isGiven);
    if (!cache.has(payload)) return;
    const id = await keeping.find(payload);
    const song = id && (await catalog.encoding(id));
    if (song && this.#options.isOutOfReach(song, payload)) return;
    if (song && isGiven(song) && !this.#stopped) copying.want({ payload, song: song.id, why: 'heal', bytes: 0 });
  }

  #run(work: () => Promise<void>): void {
    work().catch((error: unknown) => {
      if (!this.#stopped) this.#options.trouble(error);
    });
  }
}
