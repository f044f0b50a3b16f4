// Reports this page's plays and skips.
import type { SongJson } from '../../../lib/api/songs.ts';
import { HeardSong } from '../../../lib/music/play-rule.ts';
import { ListeningTime } from '../../../lib/music/listened.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { offline } from '../../api/offline.ts';

/** Tracks how much of each song was played. */
export class PlayTracker {
  #song: SongJson | undefined;
  #heard = new HeardSong();
  readonly #listened = new ListeningTime();
  #speed = 1;

  /** Starts tracking a song. The previous one counts as skipped if the listener left it early.
   *  @param isLeft whether the listener chose to leave the previous song */
  begin(song: SongJson | undefined, isLeft: boolean): void {
    const skippedMs = isLeft && this.#song !== undefined ? this.#heard.leave(this.#song.durationMs) : 0;
    if (skippedMs > 0) this.#record('skips', skippedMs);
    this.#song = song?.isStation ? undefined : song;
    this.#heard = new HeardSong();
    this.goOn(0);
  }

  /** The sound goes on after a pause, a jump or a wait. @param position seconds */
  goOn(position: number): void {
    this.#listened.from(position, this.#clock());
  }

  /** The sound continues at another speed. @param position seconds */
  changeSpeed(speed: number, position: number): void {
    this.#speed = speed;
    this.goOn(position);
  }

  /** This clock runs as fast as the recording, so that fast playback isn't taken for a jump. */
  #clock(): number {
    return (this.#speed * performance.now()) / 1000;
  }

  /** Counts the time that was heard up to this position. @param position seconds */
  look(position: number): void {
    this.#add(this.#listened.to(position, this.#clock()));
  }

  #add(seconds: number): void {
    if (this.#song === undefined || seconds === 0) return;
    const playedMs = this.#heard.add(seconds * 1000, this.#song.durationMs);
    if (playedMs > 0) this.#record('plays', playedMs);
  }

  /** Counts the rest of a song that has ended, because a throttled page may not have called `look` for a while.
   *  @param overlapSeconds the last part of the song, which plays during a crossfade */
  end(overlapSeconds = 0): void {
    if (this.#song) this.look(this.#song.durationMs / 1000 - overlapSeconds);
    this.#add(overlapSeconds);
  }

  #record(kind: 'plays' | 'skips', listenedMs: number): void {
    if (this.#song === undefined) return;
    const heard = { song: this.#song.id, listenedMs: Math.round(listenedMs), at: Math.round(Date.now() - listenedMs) };
    const body = { ...heard, profile: profile.peek() };
    const send = async (): Promise<unknown> =>
      (await offline.report?.({ kind, ...heard })) || api(`POST /api/${kind}`, { body });
    send().catch(console.warn);
  }
}
