// Tracks the chunks that one reader has requested from a song's shared fetch, and releases them when it leaves.
import type { PayloadId } from '../../lib/ids.ts';
import type { SongFetch } from './song-fetch.ts';
import { cancelled } from './waiting.ts';

interface ReadingOptions {
  readonly payload: PayloadId;
  /** The index of the last chunk to read. */
  readonly last: number;
  /** Undefined caches the whole song. */
  readonly aheadChunks: number | undefined;
  readonly isUncached: boolean;
  readonly isBackground: boolean;
  readonly join: () => Promise<SongFetch>;
  readonly leave: (fetch: SongFetch, lingers: boolean) => void;
}

/** A reader's use of a shared fetch. It joins the fetch at the first chunk that isn't on this machine. */
export class Reading {
  readonly payload: PayloadId;
  readonly last: number;
  readonly aheadChunks: number | undefined;
  /** Whether the song may be in a local file. */
  mayBeLocal = true;
  /** Whether the cache's disk has been slow. Chunks that perhaps only the cache has were then requested from peers. */
  hasCacheStalled = false;
  readonly #isUncached: boolean;
  readonly #isBackground: boolean;
  readonly #join: () => Promise<SongFetch>;
  readonly #leave: (fetch: SongFetch, lingers: boolean) => void;
  readonly #chunks = new Set<number>();
  #joining: Promise<void> | undefined;
  #fetch: SongFetch | undefined;
  #isClosed = false;

  constructor({ payload, last, aheadChunks, isUncached, isBackground, join, leave }: ReadingOptions) {
    this.#isBackground = isBackground;
    this.#isUncached = isUncached;
    this.payload = payload;
    this.last = last;
    this.aheadChunks = aheadChunks;
    this.#join = join;
    this.#leave = leave;
  }

  get isFetching(): boolean {
    return this.#fetch !== undefined;
  }

  get isCached(): boolean {
    return !this.#isUncached && this.#fetch?.isCached !== false;
  }

  wants(index: number): boolean {
    return this.#chunks.has(index);
  }

  /** @throws PeerError CANCELLED */
  async want(index: number): Promise<void> {
    if (this.#chunks.has(index)) return;
    await (this.#joining ??= this.#joinFetch());
    if (this.#fetch === undefined || this.#isClosed) throw cancelled();
    if (this.#chunks.has(index)) return;

    // A local song only needs its damaged chunks. A fill that had no provider resumes when one appears.
    if (!this.mayBeLocal && !this.#fetch.isFilling && this.isCached) {
      void this.#fetch.fill(index, { chunks: this.aheadChunks });
    }

    this.#chunks.add(index);
    this.#fetch.want(index, { isBackground: this.#isBackground });
  }

  async #joinFetch(): Promise<void> {
    if (this.#isClosed) return;
    const fetch = await this.#join();
    if (this.#isClosed) return this.#leave(fetch, false);
    this.#fetch = fetch;
  }

  /** Waits for a chunk that was requested with `want`. @throws PeerError SONG_UNAVAILABLE */
  async take(index: number): Promise<Uint8Array> {
    if (this.#fetch === undefined || this.#isClosed) throw cancelled();
    return this.#fetch.take(index);
  }

  release(index: number): void {
    if (this.#chunks.delete(index)) this.#fetch?.release(index);
  }

  /** @param isComplete whether the player read its whole range. A player that left halfway won't be back for more. */
  close({ isComplete }: { readonly isComplete: boolean }): void {
    this.#isClosed = true;
    for (const index of [...this.#chunks]) this.release(index);
    if (this.#fetch !== undefined) this.#leave(this.#fetch, isComplete);
  }
}
