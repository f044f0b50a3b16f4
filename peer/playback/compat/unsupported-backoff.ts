// Needed for release 0.1 and earlier.
// It refuses requests for the time and for listening activity. It may get updated, so it is asked again after a minute.
import { codeOf } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';

const BACKOFF_MS: Millis = 60_000;

export class UnsupportedBackoff {
  readonly #until = new Map<PeerId, Millis>();

  /** The machines that may be asked now. */
  without(peers: Iterable<PeerId>, now: Millis): readonly PeerId[] {
    return [...peers].filter((peer) => (this.#until.get(peer) ?? now) <= now);
  }

  /** Notes why a machine gave no answer. */
  refused(peer: PeerId, error: unknown, now: Millis): void {
    if (codeOf(error) === 'UNSUPPORTED') this.#until.set(peer, now + BACKOFF_MS);
  }
}
