// The state of a radio, which is stored in the queue that it fills.
import type { ReasonJson } from '../../lib/api/recommendations.ts';

export interface Chosen {
  readonly id: string;
  readonly reason: ReasonJson;
  /** Whether the listener loved the song before. Love that began here teaches the radio. */
  readonly wasLoved: boolean;
}

export interface Radio {
  /** Ids of songs, albums, artists, genres and playlists. */
  readonly from: readonly string[];
  /** Name of what it began with. */
  readonly name: string;
  /** From 0, close to the beginning, to 100, far away. */
  readonly far: number;
  /** Songs that it chose, the latest last. */
  readonly chosen: readonly Chosen[];
  /** Songs that the listener did not want, the latest last. */
  readonly skipped: readonly string[];
}
