// An earlier import may have matched another version of a song, such as the explicit one instead of the clean one. A
// like, rating or play that it stored under that version is assigned to the same version again, so that nothing is
// added twice.
import type { SongId } from '../../../lib/ids.ts';
import type { WallClock } from '../../../lib/time.ts';
import { SAME_PLAY_MS, UNDATED_BEFORE } from '../../user-data/imports/combine-plays.ts';
import { slices } from '../../user-data/imports/entries.ts';
import { type Collected, delayKey } from './collected.ts';

/** A mark is a like, a rating or a hiding. Each has its field in `Collected`. */
export const MARK_FIELDS = { star: 'likedAt', rating: 'rating', hidden: 'hiddenAt' } as const;
export type MarkType = keyof typeof MARK_FIELDS;

export interface Version {
  readonly song: SongId;
  readonly hasMark: (type: MarkType) => boolean;
  /** The person's stored plays, in order. */
  readonly times: readonly WallClock[];
  /** The records of this import that matched it. */
  readonly matched: readonly Collected[];
}

function hasPlayNear({ times }: Version, at: WallClock): boolean {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((times[middle] as WallClock) < at - SAME_PLAY_MS) low = middle + 1;
    else high = middle;
  }
  return (times[low] ?? Infinity) <= at + SAME_PLAY_MS;
}

/** Divides what the files say about a song among its versions. Whatever is new goes to `own`, the version that this
 *  import matched. */
export function amongVersions(collected: Collected, own: Version, others: readonly Version[]): Map<SongId, Collected> {
  const { song, mentions, playCount, plays = [], delays } = collected;
  const versions = [own, ...others];
  const parts = new Map<SongId, Collected>();
  const partOf = (version = own): Collected => {
    return parts.getOrInsertComputed(version.song, () => ({ song, mentions, delays }));
  };
  // If the files like both versions, the like of one doesn't stand for that of the other.
  const unclaimed = (field: keyof Collected): Version[] =>
    versions.filter((version) => version === own || version.matched.every((one) => one[field] === undefined));
  const playedAt = (at: WallClock | undefined): Version | undefined =>
    versions.find((version) => at !== undefined && hasPlayNear(version, at));

  for (const type of Object.keys(MARK_FIELDS) as MarkType[]) {
    const field = MARK_FIELDS[type];
    if (collected[field] !== undefined)
      partOf(unclaimed(field).find(({ hasMark }) => hasMark(type)))[field] = collected[field];
  }
  if (playCount) {
    const counted = unclaimed('playCount').find(({ times }) => (times[0] ?? Infinity) < UNDATED_BEFORE);
    partOf(playedAt(playCount.lastAt) ?? counted).playCount = playCount;
  }
  for (const [format, times] of plays)
    for (const [at = 0, listenedMs = 0] of slices(times, 2)) {
      const part = partOf(playedAt(at) ?? playedAt(at + (delays?.get(delayKey(format, at)) ?? 0)));
      part.plays ??= new Map();
      if (!part.plays.get(format)?.push(at, listenedMs)) part.plays.set(format, [at, listenedMs]);
    }
  return parts;
}
