// Knows whose heartbeat is overdue. A resting house sends heartbeats less often, so such a computer counts as online
// for much longer than in an active one, and a song that is starting asks the others first. The computer is never ruled
// out, because its beat may only have been lost.
import { LRUCache } from 'lru-cache';
import type { PeerId } from '../../lib/ids.ts';
import { MEMBERS_MAX } from '../../lib/limits.ts';
import { PACE_TIMES } from '../../lib/pace.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { ChunkLink } from '../transport/paths.ts';

/** A beat may be this late. */
const SLACK_MS: Millis = 1_000;

export class OverdueBeats {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #dueAt = new LRUCache<PeerId, Millis>({ max: MEMBERS_MAX });

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Records a heartbeat. @param periodMs the time between the peer's beats, as this beat states it */
  heard(peer: PeerId, periodMs: Millis): void {
    // The sender may begin to rest before its next beat.
    this.#dueAt.set(peer, this.#clock.now() + Math.max(periodMs, PACE_TIMES.resting.heartbeatMs) + SLACK_MS);
  }

  /** The same link with `isOverdue`, which stays up to date while a song is being fetched. */
  watch(link: ChunkLink): ChunkLink {
    const isOverdue = (): boolean => this.#clock.now() > (this.#dueAt.get(link.peer) ?? Infinity);
    return { ...link, isOverdue };
  }
}
