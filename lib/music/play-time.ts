// Measures how long a song really plays, by what its player tells, else by the clock. What makes a play or a skip of
// that time is the rule in play-rule.ts.
import type { Clock, Millis, WallClock } from '../time.ts';
import { HeardSong } from './play-rule.ts';

export interface Listened {
  /** Begin of the listening, without its pauses. */
  readonly at: WallClock;
  readonly listenedMs: Millis;
}

/** Takes what is to be recorded, and returns at once. */
export type Record = (kind: 'plays' | 'skips', listened: Listened) => void;

/** Time between two calls of `tick`. */
export const TICK_MS: Millis = 1_000;
/** After a longer time without a tick this process was stopped (Ctrl-Z) or the machine slept, and so did the player. */
const GAP_MS_MAX: Millis = 5 * TICK_MS;

/** Receives a player's reports while it runs. */
export type Progress = Pick<Listening, 'playsAt' | 'ended' | 'tick'>;

/** One song in one player. Begins with the player, whose clock counts until the player tells more. */
export class Listening {
  readonly #durationMs: Millis;
  readonly #clock: Clock;
  readonly #record: Record;
  readonly #heard = new HeardSong();
  #speed = 1;
  #tickedAt: Millis;
  #isTold = false;
  #hasEnded = false;

  constructor({
    durationMs,
    clock,
    record,
  }: {
    readonly durationMs: Millis;
    readonly clock: Clock;
    readonly record: Record;
  }) {
    this.#durationMs = durationMs;
    this.#clock = clock;
    this.#record = record;
    this.#tickedAt = clock.now();
  }

  /** The player tells its speed: 1 is normal, 0 is silence. */
  playsAt(speed: number): void {
    this.tick();
    this.#speed = speed;
    this.#isTold = true;
  }

  /** The player tells that the song ended by itself, whole or broken off. */
  ended(): void {
    this.#hasEnded = true;
  }

  /** Adds the time since the last call. Records the play as soon as it is one. */
  tick(): void {
    const now = this.#clock.now();
    const gapMs = now - this.#tickedAt;
    this.#tickedAt = now;
    const listenedMs = this.#heard.add(gapMs > GAP_MS_MAX ? 0 : gapMs * this.#speed, this.#durationMs);
    if (listenedMs === 0) return;
    this.#send('plays', listenedMs);
    // A player that tells nothing may stand in a pause, so the clock sees no song on repeat.
    if (!this.#isTold) this.#speed = 0;
  }

  /** The listener goes on to the next song. Records a skip if this one had hardly begun. */
  leave(): void {
    const listenedMs = this.#hasEnded ? 0 : this.#heard.leave(this.#durationMs);
    if (listenedMs > 0) this.#send('skips', listenedMs);
  }

  #send(kind: 'plays' | 'skips', listenedMs: Millis): void {
    this.#record(kind, { at: Math.round(this.#clock.wall() - listenedMs), listenedMs: Math.round(listenedMs) });
  }
}
