// Decides what a player does after a song has failed, and so when it gives up. Speakers, the web app and `play` all
// ask here.
import { STATION_OUTAGE_MS_MAX } from '../limits.ts';
import type { Millis } from '../time.ts';
import { isAudiobookGenre, LONG_MS } from './resumable.ts';

/** After this many songs in a row, the songs are probably not to blame. */
export const FAILURES_IN_ROW_MAX = 3;

/** The failures since anything was last heard. */
export interface Streak {
  readonly firstEntry: number | undefined;
  readonly sinceMs: Millis;
  readonly count: number;
}

export interface Failure {
  readonly song: { readonly genre: readonly string[]; readonly durationMs: Millis; readonly isStation?: boolean };
  /** Its entry in the queue, if it has one. */
  readonly entry?: number | undefined;
  readonly atMs: Millis;
  readonly hasNext: boolean;
  /** True if no computer that has the song is online, which says nothing about the next song. */
  readonly isOffline?: boolean;
  /** True if the next song would fail for the same reason. */
  readonly isFinal?: boolean;
  /** True if it broke off, and has an encoding that hasn't been tried. */
  readonly hasOtherVersion?: boolean;
  /** The device's turn in a group, in which the primary device has turn 0. Undefined if it is playing alone. */
  readonly turn?: number | undefined;
}

export type Reaction =
  /** Load the same song again. */
  | 'retry'
  | 'skip'
  /** Pause the queue, without moving the person's place (see `NOT_HEARD_NOW`). */
  | 'pause'
  /** Fall silent until the queue changes, and leave it to the other devices, which may be able to play it. */
  | 'stop';

/** The caller keeps the streak until something is heard, and passes it in again with the next failure. */
export function afterFailure(failure: Failure, before?: Streak): { reaction: Reaction; streak: Streak | undefined } {
  const { song, entry, atMs, hasNext, isOffline, isFinal, hasOtherVersion, turn } = failure;
  const hasComeRound = entry !== undefined && entry === before?.firstEntry;
  const earlier = before && (hasComeRound || !song.isStation) ? before : { firstEntry: entry, sinceMs: atMs, count: 0 };

  // A station's stream only ends by failing, and usually comes back.
  if (song.isStation && !isFinal && atMs - earlier.sinceMs <= STATION_OUTAGE_MS_MAX)
    return { reaction: 'retry', streak: earlier };
  if (hasOtherVersion) return { reaction: 'retry', streak: before };

  const streak = { ...earlier, count: earlier.count + (isOffline ? 0 : 1) };
  // Moving on, or back to the start of the queue, would lose the place. Long music is skipped while a song follows.
  const keepsPlace = song.genre.some(isAudiobookGenre) || (song.durationMs >= LONG_MS && !hasNext);
  const givesUp = isFinal || song.isStation || keepsPlace || hasComeRound || streak.count >= FAILURES_IN_ROW_MAX;

  // Only the primary device may take the other rooms to another song.
  if (!givesUp && !turn) return { reaction: 'skip', streak };
  return turn === undefined ? { reaction: 'pause', streak: undefined } : { reaction: 'stop', streak };
}
