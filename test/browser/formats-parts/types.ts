// What the formats test and its page send each other.

export interface ListedSong {
  readonly id: string;
  readonly title: string;
  readonly codec: string;
  readonly durationMs: number;
}

export interface Plan {
  readonly songs: readonly ListedSong[];
  /** Seconds to seek to, after each song has started. */
  readonly seeks: readonly number[];
}

export interface Result {
  readonly id: string;
  /** The frequency heard at the start, and after each seek. */
  readonly tones: readonly number[];
  readonly elapsedMs: number;
  readonly error?: string;
}
