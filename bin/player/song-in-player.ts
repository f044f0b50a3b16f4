// The song that a player is playing now, which changes when mpv moves on by itself. Announces each song and measures
// how long it is heard.
import type { SongJson } from '../../lib/api/songs.ts';
import { systemClock } from '../../lib/time.ts';
import { titleOf } from '../output/user-data.ts';
import { Listening } from '../../lib/music/play-time.ts';
import { clearProgress } from './mpv.ts';
import type { PlayRecorder } from './record-plays.ts';

export type Recorder = Pick<PlayRecorder, 'record' | 'tell'>;

export class SongInPlayer {
  readonly #recorder: Recorder;
  #song: SongJson;
  #listening: Listening;
  #speed = 0;

  constructor(song: SongJson, recorder: Recorder) {
    this.#recorder = recorder;
    this.#song = song;
    this.#listening = this.#begin(song);
  }

  get song(): SongJson {
    return this.#song;
  }

  moveOn(song: SongJson): void {
    this.tick();
    this.leave();
    clearProgress();
    this.#song = song;
    this.#listening = this.#begin(song);
    this.#listening.playsAt(this.#speed);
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

  #begin(song: SongJson): Listening {
    process.stdout.write(`Playing ${titleOf(song)}\n`);
    this.#recorder.tell(song.id, 'playing');
    return new Listening({
      durationMs: song.durationMs,
      clock: systemClock,
      record: (kind, listened) => this.#recorder.record(kind, song.id, listened),
    });
  }
}
