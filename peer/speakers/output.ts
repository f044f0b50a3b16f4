// The interface between a speaker, which follows a queue, and whatever makes its sound: mpv or a network speaker.
import type { SongJson } from '../../lib/api/songs.ts';
import type { Millis } from '../../lib/time.ts';
import type { Problem } from './problem.ts';

export type OutputEvent =
  /** Sound comes out from now on, after a start, a seek or a pause. */
  | { readonly kind: 'playing' }
  /** The next track has started. */
  | { readonly kind: 'next' }
  /** The last track is over, or could not be played. */
  | { readonly kind: 'ended' }
  /** The track cannot be played. The output goes on with the next one, if it has one. */
  | ({ readonly kind: 'trouble' } & Problem)
  /** No sound card takes the sound. The track is not to blame, and the output waits for another `play()`. */
  | { readonly kind: 'mute' }
  /** The output has ended by itself, and has to be opened again. */
  | { readonly kind: 'gone'; readonly why: string }
  /** Someone has pressed a button on the device. */
  | { readonly kind: 'paused' | 'resumed' }
  /** The position has drifted, or someone has changed it on the device. */
  | { readonly kind: 'moved' };

export interface Place {
  readonly seconds: number;
  /** Monotonic time at which this place is heard. */
  readonly atMs: Millis;
}

/** The controls of an output that renders the sound itself. */
export interface Mixer {
  /** Linear gain from 0 to 1. */
  volume: number;
  /** A slight change that keeps rooms in sync. The pitch follows it. */
  speed: number;
  /** The speed that the listener chose. The pitch stays the same. */
  tempo: number;
}

/** Commands return at once. Their results arrive as events. */
export interface Output<Track> {
  /** A smaller distance from the queue's position is not worth a seek. */
  readonly toleranceSeconds: number;
  /** Without one, the output keeps its own volume and can't play in sync with others. */
  readonly mixer?: Mixer;
  /** True while a slow output is still on its way to the position that `place()` gives. */
  readonly isLoading?: boolean;
  /** Plays this instead of the current track, and forgets the next one. */
  play(track: Track, start: { readonly atSeconds: number; readonly paused: boolean }): void;
  next(track: Track | undefined): void;
  pause(): void;
  resume(): void;
  seek(seconds: number): void;
  /** May be undefined while it is loading or seeking. */
  place(): Promise<Place | undefined>;
  close(): Promise<void>;
}

export interface OutputSource<Track> {
  open(onEvent: (event: OutputEvent) => void): Promise<Output<Track>>;
  /** @param gainDb levels the song's volume, on outputs that have a mixer */
  trackOf(song: SongJson, gainDb: number): Promise<Track>;
}
