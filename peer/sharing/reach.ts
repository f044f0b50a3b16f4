// Limits a download's sources and speed. Playback has no such restrictions.
import { setTimeout as sleep } from 'node:timers/promises';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { ChunkLink } from '../transport/paths.ts';

export interface Reach {
  /** Selects the links that may be used. */
  readonly links: (all: readonly ChunkLink[]) => readonly ChunkLink[];
  /** Resolves when a rate limit allows more requests, or when `signal` aborts. */
  readonly pause?: (signal: AbortSignal | undefined) => Promise<void>;
}

export const ANYWHERE: Reach = { links: (all) => all };
export const NEARBY: Reach = { links: (all) => all.filter(({ distant }) => !distant) };
export const NOT_OVERDUE: Reach = { links: (all) => all.filter(({ isOverdue }) => !isOverdue?.()) };

/** A pause checks this often whether the limit has changed. */
const RECHECK_MS: Millis = 1_000;

/**
 * Limits the average rate of downloads from other LANs. It pauses between requests instead of delaying them, because a
 * delayed request would make its provider look slow to playback as well.
 */
export class RateLimit {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #bytesPerSecond: () => number;
  /** Bytes received ahead of the limit. Idle time earns no credit, so no burst follows it. */
  #aheadBytes = 0;
  #updatedAt: Millis = 0;

  constructor(clock: Pick<Clock, 'now'>, bytesPerSecond: () => number) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Nearby computers at full speed, and these distant ones within the limit. */
  reach(peers: readonly PeerId[]): Reach {
    return {
      links: (all) =>
        all.flatMap((link) => (!link.distant ? link : peers.includes(link.peer) ? this.#metered(link) : [])),
      pause: (signal) => this.#pause(signal),
    };
  }

  /** The time until the bytes received so far are within the limit. */
  get waitMs(): Millis {
    this.#add(0);
    return (1_000 * this.#aheadBytes) / this.#bytesPerSecond();
  }

  #add(bytes: number): void {
    const now = this.#clock.now();
    const allowedBytes = ((now - this.#updatedAt) / 1_000) * this.#bytesPerSecond();
    this.#aheadBytes = Math.max(0, this.#aheadBytes - allowedBytes) + bytes;
    this.#updatedAt = now;
  }

  #metered(link: ChunkLink): ChunkLink {
    return {
      ...link,
      requestBytes: async (...request) => {
        const bytes = await link.requestBytes(...request);
        this.#add(bytes.byteLength);
        return bytes;
      },
    };
  }

  async #pause(signal: AbortSignal | undefined): Promise<void> {
    while (this.waitMs > 0 && !signal?.aborted)
      await sleep(Math.min(RECHECK_MS, this.waitMs), undefined, { signal }).catch(() => undefined);
  }
}
