// Tells a deaf coordinator from one that is alone. Neither hears datagrams, but a deaf one still has streams to other
// peers. One stream proves little, though: it stays open for a while after its peer has fallen asleep, and it can
// reconnect before the first pulse of a peer that has woken up.
import type { Millis } from '../../lib/time.ts';

/** Longer than a waking peer needs to identify its LAN and send a pulse. Shorter than a new coordinator waits for a
 *  holder that doesn't follow it (UNCONFIRMED_MS in grants.ts), so that a deaf one releases its roles first. */
const GRACE_MS: Millis = 2_500;

export class DeafnessDetector {
  /** Time spent with streams but without datagrams. It adds up, because a deaf peer's streams close and reconnect. */
  #totalMs: Millis = 0;
  /** The time of the latest observation, if it found streams but no datagrams. */
  #observedAt: Millis | null = null;

  get isConfirmed(): boolean {
    return this.#observedAt !== null && this.#totalMs >= GRACE_MS;
  }

  /** `isLone`: the coordinator hears no datagrams. `isLinked`: it has a stream to some peer. */
  observe({ isLone, isLinked }: { readonly isLone: boolean; readonly isLinked: boolean }, now: Millis): void {
    if (!isLone) this.#totalMs = 0;
    else if (isLinked) this.#totalMs += now - (this.#observedAt ?? now);
    this.#observedAt = isLone && isLinked ? now : null;
  }
}
