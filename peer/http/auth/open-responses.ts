// Answers that still run, such as music and events, with the login that each was given to. An answer ends when its
// login does: the person was removed, logged out, or had a day as a guest.
import type { ServerResponse } from 'node:http';
import type { Clock, WallClock } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';

/** Longest time that a timer of Node takes. Whatever runs longer is looked at when anything changes. */
const TIMER_MS_MAX = 2 ** 31 - 1;
/** A timer may ring a moment before the wall clock is there. */
const LATE_MS = 20;

export interface OpenResponse {
  /** Time at which the account ends; 0 for one that does not. */
  readonly endsAt: WallClock;
  /** Whether the login still counts. */
  readonly counts: () => Promise<boolean>;
}

export class OpenResponses {
  readonly #peer: Pick<Core, 'onEvent'>;
  readonly #clock: Clock;
  readonly #answers = new Map<ServerResponse, OpenResponse>();
  #stop: (() => void) | undefined;

  constructor(peer: Pick<Core, 'onEvent'>, clock: Clock) {
    this.#peer = peer;
    this.#clock = clock;
  }

  add(raw: ServerResponse, running: OpenResponse): void {
    if (raw.destroyed) return;
    const { endsAt } = running;
    const timer =
      endsAt > 0
        ? setTimeout(
            () => void this.#look(raw, running),
            Math.min(TIMER_MS_MAX, Math.max(0, endsAt - this.#clock.wall() + LATE_MS)),
          ).unref()
        : undefined;
    this.#answers.set(raw, running);
    this.#stop ??= this.#peer.onEvent(({ kind }) => {
      if (kind === 'userData' || kind === 'network')
        for (const [answer, one] of this.#answers) void this.#look(answer, one);
    });
    raw.once('close', () => {
      clearTimeout(timer);
      this.#answers.delete(raw);
      if (this.#answers.size > 0) return;
      this.#stop?.();
      this.#stop = undefined;
    });
  }

  async #look(raw: ServerResponse, { counts }: OpenResponse): Promise<void> {
    // a peer that cannot tell is about to stop, or has changed to another network
    if (!(await counts().catch(() => false))) raw.destroy();
  }
}
