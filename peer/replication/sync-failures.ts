// Remembers which pulls (requests for a peer's changes) keep failing and why, and makes each retry wait longer. It
// needs no timer, because every heartbeat that shows a difference between the peers asks for another pull.
import { codeOf, messageOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

/** The wait after the second failure in a row; the first is retried at once. */
const FIRST_WAIT_MS: Millis = 1_000;
const WAIT_MS_MAX: Millis = 60_000;
/** A bad connection may recover at any moment, and trying it costs little because transfers resume. */
const CONNECTION_WAIT_MS_MAX: Millis = 4_000;
const CONNECTION_ERRORS: ReadonlySet<string | undefined> = new Set(['CLOSED', 'CONNECTION_LOST', 'TIMED_OUT']);

export interface Pull {
  readonly peer: PeerId;
  /** null for a pull of all origins. */
  readonly origin: PeerId | null;
}

export interface SyncFailure {
  readonly peer: PeerId;
  readonly why: string;
  readonly attempts: number;
  readonly retryInMs: Millis;
}

/** The two kinds of pull wait separately, so that one unreadable origin doesn't delay a peer's own new changes. */
const nameOf = ({ peer, origin }: Pull): string => `${peer}/${origin ?? ''}`;

export class SyncFailures {
  readonly #failures = new Map<string, Omit<SyncFailure, 'retryInMs'> & { readonly retryAt: Millis }>();

  isWaiting(pull: Pull, now: Millis): boolean {
    return now < (this.#failures.get(nameOf(pull))?.retryAt ?? now);
  }

  /** @returns whether the cause is new, and so worth logging */
  failed(pull: Pull, error: unknown, now: Millis): boolean {
    const before = this.#failures.get(nameOf(pull));
    const attempts = (before?.attempts ?? 0) + 1;
    const limit = CONNECTION_ERRORS.has(codeOf(error)) ? CONNECTION_WAIT_MS_MAX : WAIT_MS_MAX;
    const waitMs = attempts === 1 ? 0 : Math.min(limit, FIRST_WAIT_MS * 2 ** (attempts - 2));
    const why = messageOf(error);
    this.#failures.set(nameOf(pull), { peer: pull.peer, why, attempts, retryAt: now + waitMs });
    return why !== before?.why;
  }

  succeeded(pull: Pull): void {
    this.#failures.delete(nameOf(pull));
    if (pull.origin === null) this.#failures.delete(nameOf({ ...pull, origin: pull.peer }));
  }

  forget(isResolved: (peer: PeerId) => boolean): void {
    for (const [name, { peer }] of this.#failures) if (isResolved(peer)) this.#failures.delete(name);
  }

  /** At most one failure for each peer. */
  list(now: Millis): SyncFailure[] {
    const byPeer = new Map<PeerId, SyncFailure>();
    for (const { retryAt, ...failure } of this.#failures.values()) {
      if (failure.attempts > (byPeer.get(failure.peer)?.attempts ?? 0))
        byPeer.set(failure.peer, { ...failure, retryInMs: Math.max(0, Math.round(retryAt - now)) });
    }
    return [...byPeer.values()];
  }
}
