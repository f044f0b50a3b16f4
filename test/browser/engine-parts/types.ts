// Answers of the page to the tests of the audio engine.

export interface TestSong {
  readonly id: string;
  readonly codec: string;
  readonly versions?: readonly string[];
  readonly durationMs: number;
  readonly gainDb: number;
}

export interface Difference {
  /** Samples that were compared. */
  readonly samples: number;
  /** Highest difference between any two of them. */
  readonly most: number;
  /** Place of that difference. */
  readonly at: number;
}

/** Whether nothing was heard or decoded but the song itself. A difference of a millionth is from rounding. */
export const isSame = ({ samples, most, silentMs = 0 }: Difference & { readonly silentMs?: number }): boolean =>
  samples > 44_100 && most < 1e-6 && silentMs <= 50;

/** The engine's events as they would be on an idle computer, where it never has to wait for audio. */
export const withoutWaits = (events: readonly string[]): string[] =>
  events.filter((event) => event !== 'waiting').filter((event, i, all) => event !== 'playing' || all[i - 1] !== event);

export interface SliceDifference extends Difference {
  /** Samples of the song that no slice had. */
  readonly missing: number;
}

export interface Heard extends Difference {
  /** Longest silence between the first and the last sound. */
  readonly silentMs: number;
  /** Samples between the first and the last sound. */
  readonly length: number;
  /** Highest difference from the tone that the songs are pieces of, away from their edges. */
  readonly offTone: number;
  readonly events: readonly string[];
}

export interface FadeIns {
  readonly played: number;
  readonly clicks: number;
}

/** Results of cutting damaged files. */
export interface Damaged {
  readonly refused: number;
  readonly slices: number;
}

export interface Controlled {
  /** Seconds by which the place in the song changed while it was paused. */
  readonly moved: number;
  readonly soughtTo: number;
  readonly movedAfterSeek: number;
  /** The song that began by itself. */
  readonly followed: string;
}

/** A recording of playback that had to sync with other devices. */
export interface Stepped {
  /** Milliseconds that it was away from them in the end. */
  readonly errorMs: number;
  /** Highest difference between two samples that follow each other. A click is one. */
  readonly click: number;
  readonly silentMs: number;
}

/** The listener's action during a crossfade. `cancel` turns it off after it was scheduled. */
export type FadeAction = 'none' | 'skip' | 'seek' | 'pause' | 'cancel';

export interface Crossfaded extends Pick<Stepped, 'click'> {
  readonly seconds: number;
  readonly peak: number;
  readonly rms: number;
  /** Silences of a millisecond or more. */
  readonly gaps: number;
  /** The songs that became current by themselves. */
  readonly begun: readonly { readonly id: string; readonly isInFade: boolean }[];
}

export interface JoinOptions {
  /** How late the audio thread learns of the slices. */
  readonly lateSeconds?: number;
  /** How far the song is behind other devices, which changes its speed. */
  readonly behindSeconds?: number;
  /** Whether the song is stopped just before its last slice. */
  readonly isDropped?: boolean;
}

/** Numbers of samples. */
export interface Joins {
  readonly doubled: number;
  readonly silent: number;
  readonly shortenedBy: number;
}
