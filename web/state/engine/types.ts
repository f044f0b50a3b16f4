// The interface of the audio engine, shared by its playback backends.
import type { Wanted } from './in-step.ts';
import type { Quality } from './quality.ts';

/** A song, as far as the engine has to know it. */
export interface Playable {
  readonly id: string;
  readonly codec: string;
  readonly suffix?: string;
  /** Bits per second. */
  readonly bitrate?: number;
  /** Ids of the track's other encodings, best first. */
  readonly versions?: readonly string[];
  /** Set by the engine once the browser has failed to decode the song. */
  readonly isConverted?: boolean;
  readonly isStation?: boolean | undefined;
  /** Only a book follows the engine's speed. */
  readonly isBook?: boolean;
  readonly durationMs: number;
  /** Loudness levelling; 0 if unknown. The engine applies it as it is, so it must leave the peaks below full scale. */
  readonly gainDb: number;
  /** How long it overlaps the song that it follows. Only Web Audio can do this. */
  readonly crossfadeSeconds?: number;
}

export interface PlayOptions {
  readonly atSeconds?: number;
  /** Song that follows without a gap. */
  readonly next?: Playable | undefined;
  /** Get ready, and wait for resume(). */
  readonly paused?: boolean;
  /** The music is already playing, as on another device, so it begins at the position reached after loading. */
  readonly isRunning?: boolean;
}

/** The format that a computer converts a song to, for this page. */
export interface Conversion {
  readonly codec: 'opus' | 'mp3' | 'wav';
  readonly kbps?: number | undefined;
}

export type State = 'idle' | 'loading' | 'playing' | 'paused' | 'waiting';

export type EngineEvent =
  | { readonly kind: 'state'; readonly state: State }
  /** The next song began by itself. The previous one fades out for another `overlapSeconds`. */
  | { readonly kind: 'song'; readonly song: Playable; readonly overlapSeconds?: number }
  /** The last song is over. */
  | { readonly kind: 'ended' }
  /** A song cannot be played, or not to its end. The engine goes on to the next one by itself, or says `ended`. */
  | { readonly kind: 'trouble'; readonly song: Playable; readonly code: string; readonly message: string };

export interface Engine {
  /** The first call must come from a tap or click. Otherwise the browser blocks it, and the state becomes `paused`. */
  play(song: Playable, options?: PlayOptions): void;
  pause(): void;
  resume(): void;
  seek(seconds: number): void;
  /** Sets the song that follows. The choice may change until that song is heard. */
  next(song: Playable | undefined): void;
  stop(): void;
  /** 0 to 1. */
  volume: number;
  /** The speed of books, at their own pitch. Positions stay in the recording's time. */
  speed: number;
  /** Applies to audio that is requested from now on. */
  quality: Quality;
  /** The format that is heard, unless it is the song's own. */
  readonly conversion: Conversion | undefined;
  /** The bitrate that a slow connection limits songs to. */
  readonly linkKbpsMax: number | undefined;
  /** True if other devices make the sound. The song goes on at the same second when this changes. */
  isSilent: boolean;
  /** Returns the second of the current song that other devices are playing now. The engine stays in sync with it. */
  wanted: Wanted;
  /** Moves playback towards `wanted`. Call it a few times a second.
   *  @returns the seconds by which playback is late, or undefined if it isn't being kept in sync */
  keepStep(): number | undefined;
  /** Seconds in the song that is heard. */
  readonly position: number;
  /** Seconds of the song that are ready, from its start. */
  readonly buffered: number;
  readonly duration: number;
  /** @returns a function that removes the listener */
  on(listener: (event: EngineEvent) => void): () => void;
}

/** A playback backend. The engine chooses one for each song. */
export interface Backend extends Omit<
  Engine,
  'isSilent' | 'on' | 'speed' | 'wanted' | 'quality' | 'conversion' | 'linkKbpsMax'
> {
  readonly conversion?: Conversion | undefined;
  /** Continues the song at a lower bitrate, if one is called for now. */
  lower?(): void;
}

export type Emit = (event: EngineEvent) => void;
