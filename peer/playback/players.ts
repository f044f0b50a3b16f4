// Keeps in memory what people are listening to through this machine, as web pages, music apps and `play` report it.
import type { SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';

export type PlayerState = 'paused' | 'playing' | 'starting' | 'stopped';

export interface Playing {
  /** Tells this player from others. */
  readonly player: string;
  readonly person: string;
  /** Name of the app. */
  readonly app: string;
  readonly song: SongId;
  readonly state: PlayerState;
  readonly positionMs: Millis;
  /** Whether the sound comes out of this machine, and not of a phone that asks it for music. */
  readonly isHere: boolean;
  readonly at: WallClock;
}

/** A player is listed for this long after its last report, which is longer than most songs. Many apps say when a song
 *  starts, and never when it stops. */
const SHOWN_MS: Millis = 15 * 60_000;
const PLAYERS_MAX = 1_000;
/** Allows for the pause between two songs. */
const SLACK_MS: Millis = 5_000;
/** Reports within this share of a song's length are one play. A song on repeat is reported once in each length, give or
 *  take a delayed request. */
const SAME_PLAY_WITHIN = 0.9;

export class Players {
  /** By player, the latest last. */
  readonly #players = new Map<string, Playing>();
  /** The latest play that each player has reported without a time, until it announces that song again. */
  readonly #reported = new Map<string, Pick<Playing, 'song' | 'at'>>();
  readonly #listeners = new Set<() => void>();

  /** Calls `listener` after each report of a player. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener);
  }

  set(playing: Playing): void {
    const isAnnounced = playing.state === 'starting' || playing.state === 'playing';
    if (isAnnounced && this.#reported.get(playing.player)?.song === playing.song) this.#reported.delete(playing.player);
    this.#players.delete(playing.player);
    if (playing.state !== 'stopped') this.#players.set(playing.player, playing);
    const [oldest] = this.#players.keys();
    if (this.#players.size > PLAYERS_MAX && oldest !== undefined) this.#players.delete(oldest);
    for (const listener of this.#listeners) listener();
  }

  /** Dates a play that was reported without a time. Some apps report one play several times, and each of these
   *  reports gets the time of the first. */
  timeOfPlay({ player, song, at }: Pick<Playing, 'player' | 'song' | 'at'>, lengthMs: Millis): WallClock {
    const last = this.#reported.get(player);
    if (last?.song === song && Math.abs(at - last.at) < SAME_PLAY_WITHIN * lengthMs) return last.at;
    this.#reported.delete(player);
    this.#reported.set(player, { song, at });
    const [oldest] = this.#reported.keys();
    if (this.#reported.size > PLAYERS_MAX && oldest !== undefined) this.#reported.delete(oldest);
    return at;
  }

  /** The players that have reported recently, the latest first. */
  at(now: WallClock): readonly Playing[] {
    return [...this.#players.values()].filter(({ at }) => now - at < SHOWN_MS).reverse();
  }

  /** The players that are playing. One that has stopped reporting counts until its song would be over.
   *  @param lengthOf length of a song; 0 if unknown */
  sounding(now: WallClock, lengthOf: (song: SongId) => Millis): readonly Playing[] {
    return this.at(now).filter(({ state, song, positionMs, at }) => {
      const leftMs = (lengthOf(song) || SHOWN_MS) - positionMs;
      return (state === 'playing' || state === 'starting') && now - at < leftMs + SLACK_MS;
    });
  }
}
