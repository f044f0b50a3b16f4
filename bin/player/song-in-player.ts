// The song that a player is playing now, which changes when mpv moves on by itself. Announces each song, measures
// how long it is heard, and keeps the listener's place in it.
import type { SongJson } from '../../lib/api/songs.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import { titleOf } from '../output/user-data.ts';
import { Listening } from '../../lib/music/play-time.ts';
import { clearProgress } from './mpv.ts';
import { PlaceInSong, type PlaceStore } from './place-in-song.ts';
import type { PlayRecorder } from './record-plays.ts';

export type Recorder = Pick<PlayRecorder, 'record' | 'tell'>;

export class SongInPlayer {
  readonly #recorder: Recorder;
  readonly #places: PlaceStore;
  #song: SongJson;
  #listening: Listening;
  #place: PlaceInSong;
  #speed = 0;
  #isResuming = false;
  /** True if the player was told to quit, because the listener's place had moved while it was paused. */
  isOutdated = false;

  constructor(song: SongJson, startMs: Millis, recorder: Recorder, places: PlaceStore) {
    this.#recorder = recorder;
    this.#places = places;
    this.#song = song;
    this.#listening = this.#begin(song, startMs);
    this.#place = new PlaceInSong(song, startMs, places);
  }

  get song(): SongJson {
    return this.#song;
  }

  moveOn(song: SongJson, startMs: Millis): void {
    this.tick();
    this.savePlace({ isLeaving: true });
    this.leave();
    clearProgress();
    this.#song = song;
    this.#listening = this.#begin(song, startMs);
    this.#place = new PlaceInSong(song, startMs, this.#places);
    this.#listening.playsAt(this.#speed);
  }

  isAt(positionMs: Millis): void {
    if (!this.#isResuming && !this.isOutdated) this.#place.isAt(positionMs);
  }

  paused(): void {
    this.savePlace({ isLeaving: false });
  }

  /** Positions don't count until it is clear that the person hasn't listened further on another device. */
  async resumed(): Promise<boolean> {
    const place = this.#place;
    this.#isResuming = true;
    this.isOutdated = (await place.isOutdated()) && place === this.#place;
    this.#isResuming = false;
    return !this.isOutdated;
  }

  savePlace(how: { readonly isLeaving: boolean }): void {
    if (!this.isOutdated) this.#place.save(how);
  }

  playsAt(speed: number): void {
    this.#speed = speed;
    this.#listening.playsAt(speed);
  }

  ended(): void {
    this.#listening.ended();
  }

  tick(): void {
    this.#listening.tick();
  }

  leave(): void {
    this.#listening.leave();
  }

  #begin(song: SongJson, startMs: Millis): Listening {
    process.stdout.write(`Playing ${titleOf(song)}${startMs >= 1_000 ? ` from ${formatDuration(startMs)}` : ''}\n`);
    this.#recorder.tell(song.id, 'playing');
    return new Listening({
      durationMs: song.durationMs,
      clock: systemClock,
      record: (kind, listened) => this.#recorder.record(kind, song.id, listened),
    });
  }
}
