// The sound card of a browser or a speaker. It plays in virtual time, and tells the oracle what can be heard.
import type { Millis } from '../../../lib/time.ts';
import type { Song } from './music.ts';
import type { Timers } from './time.ts';

/** `cut` means that the program had no chance to save the place, and `closed` that its page was closed. */
export type Ending = 'closed' | 'cut' | 'over' | 'stopped';

export interface Ears {
  onStart(song: Song, positionMs: Millis): void;
  onStop(ending: Ending): void;
  /** Called shortly before a song ends. */
  onEnding(song: Song): void;
}

export const ENDING_MS: Millis = 2_000;

export interface SoundOptions {
  readonly timers: Timers;
  readonly now: () => Millis;
  readonly ears: Ears;
  /** @param hasNext whether the next song has begun */
  readonly onOver: (hasNext: boolean) => void;
}

export class Sound {
  readonly #options: SoundOptions;
  song: Song | undefined;
  next: Song | undefined;
  isPlaying = false;
  #from = { positionMs: 0, at: 0 };
  #timers: ReturnType<Timers['setTimeout']>[] = [];

  constructor(options: SoundOptions) {
    this.#options = options;
  }

  get positionMs(): Millis {
    const playedMs = this.isPlaying ? this.#options.now() - this.#from.at : 0;
    return Math.min(this.#from.positionMs + playedMs, this.song?.durationMs ?? 0);
  }

  /** Whatever isn't given stays as it is. */
  set({ song = this.song, positionMs = this.positionMs, isPlaying = this.isPlaying }: Partial<Sound>): void {
    const { timers, now, ears } = this.#options;
    this.stop('stopped');
    this.song = song;
    this.#from = { positionMs: Math.max(0, positionMs), at: now() };
    if (!song || !isPlaying) return;

    this.isPlaying = true;
    ears.onStart(song, this.positionMs);
    const leftMs = song.durationMs - this.positionMs;
    this.#timers = [timers.setTimeout(() => this.#end(), leftMs)];
    if (leftMs > ENDING_MS) this.#timers.push(timers.setTimeout(() => ears.onEnding(song), leftMs - ENDING_MS));
  }

  stop(ending: Ending): void {
    if (!this.isPlaying) return;

    this.#from.positionMs = this.positionMs;
    this.isPlaying = false;
    for (const timer of this.#timers) this.#options.timers.clear(timer);
    this.#options.ears.onStop(ending);
  }

  #end(): void {
    const { next } = this;
    this.stop('over');
    this.song = this.next = undefined;
    if (next) this.set({ song: next, positionMs: 0, isPlaying: true });
    this.#options.onOver(next !== undefined);
  }
}
