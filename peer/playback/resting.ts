// Machines of earlier versions that do not know a question. Each is asked again after a minute, since it may be
// updated.
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

const REST_MS: Millis = 60_000;

export class Resting {
  readonly #until = new Map<PeerId, Millis>();

  /** The machines that may be asked now. */
  without(peers: Iterable<PeerId>, now: Millis): readonly PeerId[] {
    return [...peers].filter((peer) => (this.#until.get(peer) ?? now) <= now);
  }

  /** Notes why a machine gave no answer. */
  refused(peer: PeerId, error: unknown, now: Millis): void {
    if (codeOf(error) === 'UNSUPPORTED') this.#until.set(peer, now + REST_MS);
  }
}
