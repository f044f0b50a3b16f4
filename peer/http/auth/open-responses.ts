// Tracks long-running responses, such as audio and event streams, with the login that each belongs to. A response is
// closed when its login ends: the user was removed or logged out, or a guest account has expired.
import type { ServerResponse } from 'node:http';
import type { Clock, WallClock } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';

/** Node's longest timer delay. Later expiries are only checked when user data or the network changes. */
const TIMER_MS_MAX = 2 ** 31 - 1;
/** A timer may fire slightly before the wall clock reaches its time. */
const LATE_MS = 20;

export interface OpenResponse {
  /** When the account expires; 0 if it never does. */
  readonly endsAt: WallClock;
  /** Whether the login is still valid. */
  readonly counts: () => Promise<boolean>;
}

export class OpenResponses {
  readonly #peer: Pick<Core, 'onEvent'>;
  readonly #clock: Clock;
  readonly #responses = new Map<ServerResponse, OpenResponse>();
  #stop: (() => void) | undefined;

  constructor(peer: Pick<Core, 'onEvent'>, clock: Clock) {
    this.#peer = peer;
    this.#clock = clock;
  }

  add(raw: ServerResponse, response: OpenResponse): void {
    if (raw.destroyed) return;
    const { endsAt } = response;
    const timer =
      endsAt > 0
        ? setTimeout(
            () => void this.#closeIfInvalid(raw, response),
            Math.min(TIMER_MS_MAX, Math.max(0, endsAt - this.#clock.wall() + LATE_MS)),
          ).unref()
        : undefined;
    this.#responses.set(raw, response);
    this.#stop ??= this.#peer.onEvent(({ kind }) => {
      if (kind === 'userData' || kind === 'network')
        for (const [open, login] of this.#responses) void this.#closeIfInvalid(open, login);
    });
    raw.once('close', () => {
      clearTimeout(timer);
      this.#responses.delete(raw);
      if (this.#responses.size > 0) return;
      this.#stop?.();
      this.#stop = undefined;
    });
  }

  async #closeIfInvalid(raw: ServerResponse, { counts }: OpenResponse): Promise<void> {
    // The check only fails if the peer is stopping or has switched networks.
    if (!(await counts().catch(() => false))) raw.destroy();
  }
}
