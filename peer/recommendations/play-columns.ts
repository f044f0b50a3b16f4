// A person's plays in typed arrays, which are much quicker to sort and to send to another process than a map of lists.
import type { SongId } from '../../lib/ids.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';

export interface PlayColumns {
  readonly songs: readonly SongId[];
  /** The start time of each play. */
  readonly starts: Float64Array;
  /** The song of each play, as an index into `songs`. */
  readonly rows: Uint32Array;
}

export function playColumns(times: TimesOfSongs): PlayColumns {
  const lists: Times[] = [];
  times.forEach((all) => lists.push(all));
  const count = lists.reduce((sum, { length }) => sum + length, 0);
  const starts = new Float64Array(count);
  const rows = new Uint32Array(count);
  let play = 0;
  lists.forEach((all, row) => {
    for (let i = 0; i < all.length; i++, play++) {
      starts[play] = all[i] as number;
      rows[play] = row;
    }
  });
  return { songs: [...times.keys()], starts, rows };
}

/** Three digits of this base cover all times until the year 2109. */
const RADIX = 2 ** 14;

/** Runs one pass of a radix sort. Plays with the same digit stay in order. */
function byDigit({ songs, starts, rows }: PlayColumns, unit: number): PlayColumns {
  const digitOf = (play: number): number => ((starts[play] as number) / unit) & (RADIX - 1);
  const ends = new Uint32Array(RADIX);
  for (let play = 0; play < starts.length; play++) (ends[digitOf(play)] as number)++;
  for (let digit = 1; digit < RADIX; digit++) (ends[digit] as number) += ends[digit - 1] as number;
  const sorted = { songs, starts: new Float64Array(starts.length), rows: new Uint32Array(rows.length) };
  for (let play = starts.length - 1; play >= 0; play--) {
    const place = --(ends[digitOf(play)] as number);
    sorted.starts[place] = starts[play] as number;
    sorted.rows[place] = rows[play] as number;
  }
  return sorted;
}

/** Sorts plays by time and then by song, so that all computers get the same order. */
export function inOrder(plays: PlayColumns): PlayColumns {
  const latest = plays.starts.reduce((most, at) => Math.max(most, at), 0);
  let sorted = byDigit(plays, 1);
  for (let unit = RADIX; unit <= latest; unit *= RADIX) sorted = byDigit(sorted, unit);
  const { songs, starts, rows } = sorted;
  const bySong = (a: number, b: number): number => ((songs[a] as SongId) < (songs[b] as SongId) ? -1 : 1);
  for (let first = 0, end = 1; first < starts.length; first = end++) {
    while (end < starts.length && starts[end] === starts[first]) end++;
    if (end - first > 1) rows.subarray(first, end).sort(bySong);
  }
  return sorted;
}
