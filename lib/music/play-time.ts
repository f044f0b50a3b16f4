// Measures how long a song really plays, from its player's reports or else by the clock. The rule in play-rule.ts
// decides whether that time makes a play or a skip.
import type { Clock, Millis, WallClock } from '../time.ts';
import { HeardSong } from './play-rule.ts';

export interface Listened {
  /** When the listening would have begun if it had had no pauses. */
  readonly at: WallClock;
  readonly listenedMs: Millis;
}

/** Records a play or a skip. It must return at once. */
export type Record = (kind: 'plays' | 'skips', listened: Listened) => void;

/** Time between two calls of `tick`. */
export const TICK_MS: Millis = 1_000;
/** After a longer time without a tick this process was stopped (Ctrl-Z) or the machine slept, and so did the player. */
const GAP_MS_MAX: Millis = 5 * TICK_MS;

/** Receives a player's reports while it runs. */
export type Progress = Pick<Listening, 'playsAt' | 'ended' | 'tick'>;

/** Tracks one song in one player. Create it when the player starts. Until the player reports a speed, the song is
 *  assumed to be playing normally. */
export class Listening {
  readonly #durationMs: Millis;
  readonly #clock: Clock;
  readonly #record: Record;
  readonly #heard = new HeardSong();
  #speed = 1;
  #tickedAt: Millis;
  /** Whether the player has ever reported its speed. */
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

  /** Call this when the player reports its speed: 1 is normal, and 0 means that nothing is playing. */
  playsAt(speed: number): void {
    this.tick();
    this.#speed = speed;
    this.#isTold = true;
  }

  /** Call this when the song has ended by itself, complete or cut short. Leaving it is then no skip. */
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
    // A player that reports nothing may be paused rather than repeating the song, so counting stops after one play.
    if (!this.#isTold) this.#speed = 0;
  }

  /** Call this when the listener moves on to the next song. Records a skip if play-rule.ts counts it as one. */
  leave(): void {
    const listenedMs = this.#hasEnded ? 0 : this.#heard.leave(this.#durationMs);
    if (listenedMs > 0) this.#send('skips', listenedMs);
  }

  #send(kind: 'plays' | 'skips', listenedMs: Millis): void {
    this.#record(kind, { at: Math.round(this.#clock.wall() - listenedMs), listenedMs: Math.round(listenedMs) });
  }
}
