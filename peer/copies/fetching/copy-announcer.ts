// Keeps this computer's `copy` registers in sync with its cache. Every write is flushed to disk on every computer, so
// the copies that are made in quick succession are announced together. Losses are always announced at once.
import type { PayloadId } from '../../../lib/ids.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { OwnRegisters } from '../../replication/own-registers.ts';

export const GATHER_MS: Millis = 250;

export interface CopyAnnouncerOptions {
  readonly clock: Pick<Clock, 'after'>;
  readonly cache: Pick<ChunkCache, 'complete' | 'filesOf' | 'hold' | 'listen'>;
  readonly ownRegisters: Pick<OwnRegisters, 'cached' | 'evicted' | 'settled'>;
  /** Whether the copier is working on this payload. */
  readonly isCopying: (payload: PayloadId) => boolean;
}

export class CopyAnnouncer {
  readonly #options: CopyAnnouncerOptions;
  /** The copies that wait to be announced, each with the release of its hold in the cache. Until it is announced, a
   *  copy looks like surplus and could be evicted for the next one. */
  readonly #gathered = new Map<PayloadId, () => void>();
  #cancelTimer: (() => void) | undefined;

  constructor(options: CopyAnnouncerOptions) {
    this.#options = options;
    // A file's edges are the bytes around its audio, with its tags. The register lists the files whose edges are here.
    options.cache.listen({
      completed: (payload) => this.#changed(payload),
      edges: (payload) => this.#changed(payload),
      damaged: (payload, part) => void (part === 'edges' && this.#announce(payload)),
      lost: (payload) => options.ownRegisters.evicted(payload),
    });
  }

  get isGathering(): boolean {
    return this.#gathered.size > 0;
  }

  flush(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    for (const payload of this.#gathered.keys()) this.#announce(payload);
    const holds = [...this.#gathered.values()];
    this.#gathered.clear();
    void this.#options.ownRegisters.settled().then(() => holds.forEach((release) => release()));
  }

  #changed(payload: PayloadId): void {
    const { clock, cache, isCopying } = this.#options;
    if (!isCopying(payload)) return this.#announce(payload);
    if (!this.#gathered.has(payload)) this.#gathered.set(payload, cache.hold(payload));
    this.#cancelTimer ??= clock.after(GATHER_MS, () => this.flush(), { ref: false });
  }

  #announce(payload: PayloadId): void {
    const { cache, ownRegisters } = this.#options;
    if (cache.complete(payload)) ownRegisters.cached(payload, cache.filesOf(payload));
  }
}
