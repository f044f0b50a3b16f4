// Works out which of a recording's imported plays the library doesn't have yet.
import type { Millis, WallClock } from '../../lib/time.ts';
import { UNDATED_BEFORE } from '../user-data/play.ts';

export interface Play {
  readonly at: WallClock;
  readonly listenedMs: Millis;
}

/** Services disagree on when a play began: some note only the minute, and Spotify notes the end, pauses included. */
const SAME_PLAY_MS: Millis = 3 * 60_000;

const byTime = (a: number, b: number): number => a - b;

/** Each known play stands for at most one imported play, so a song on repeat keeps all its plays.
 *  @param plays from one format @param known in order */
export function playsNotIn(plays: readonly Play[], known: readonly WallClock[]): Play[] {
  const sorted = plays.toSorted((a, b) => a.at - b.at);
  let next = 0;
  return sorted.filter(({ at }, i) => {
    // Exports repeat rows, and the same file may be added twice.
    if (at === sorted[i - 1]?.at) return false;
    while ((known[next] ?? Infinity) < at - SAME_PLAY_MS) next += 1;
    if ((known[next] ?? Infinity) > at + SAME_PLAY_MS) return true;
    next += 1;
    return false;
  });
}

export const withPlays = (known: readonly WallClock[], plays: readonly Play[]): WallClock[] =>
  [...known, ...plays.map(({ at }) => at)].sort(byTime);

/** The times of the plays that are needed to reach a play count. Only the last one has a date. The others count towards
 *  the song's total, but belong to no week or year.
 *  @param known in order */
export function timesForCount(count: number, lastAt: WallClock | undefined, known: readonly WallClock[]): WallClock[] {
  const counted = lastAt === undefined ? known : known.filter((at) => at <= lastAt + SAME_PLAY_MS);
  const needed = count - counted.length;
  if (needed <= 0) return [];
  const times = lastAt !== undefined && (counted.at(-1) ?? 0) < lastAt - SAME_PLAY_MS ? [lastAt] : [];
  let at = known.findLast((time) => time < UNDATED_BEFORE) ?? 0;
  while (times.length < needed) times.push((at += 1));
  return times;
}
