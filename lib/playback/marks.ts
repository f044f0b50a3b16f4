// A person's marks on one recording: its bookmark and its finish. Each has a stamp, and the greatest wins.
// A stamp is the time at which it was heard, unless the book already had a greater one.
import type { Millis, WallClock } from '../time.ts';
import { isAtEnd, type Recording, START_MS } from './resumable.ts';

/** The place that a person left by jumping. */
export interface Jump {
  readonly song: string;
  readonly positionMs: Millis;
  /** The position that the jump led to, in the recording whose bookmark holds it. */
  readonly landedMs: Millis;
  /** Whether it went far enough to offer Undo. */
  readonly isLong: boolean;
}

/** An earlier place: its stamp, and how far it lies before the present one. */
export interface Step {
  readonly at: WallClock;
  readonly behindMs: Millis;
}

export interface Bookmark {
  readonly positionMs: Millis;
  readonly at: WallClock;
  readonly jump?: Jump | undefined;
  /** The oldest step first, and the bookmark itself last (trail.ts). */
  readonly trail?: readonly Step[] | undefined;
}

export interface Marks {
  /** It stays beneath Mark as finished, so that the mark can be taken back. */
  readonly bookmark?: Bookmark | undefined;
  readonly finishedAt?: WallClock | undefined;
  /** The greatest stamp of the marks that were removed, which a new one has to beat as well. */
  readonly removedAt?: WallClock | undefined;
}

/** The stamp of the later of the two marks; -1 if there are none. */
export const stampOf = ({ bookmark, finishedAt = -1 }: Marks): WallClock => Math.max(bookmark?.at ?? -1, finishedAt);

/** The bookmark, unless the recording has been finished since. */
export const openBookmark = ({ bookmark, finishedAt = -1 }: Marks): Bookmark | undefined =>
  bookmark && bookmark.at > finishedAt ? bookmark : undefined;

export const isFinished = (marks: Marks): boolean =>
  marks.finishedAt !== undefined && (openBookmark(marks)?.positionMs ?? 0) < START_MS;

/** The position at which a recording resumes. Ordinary songs start at 0, even if an app has bookmarked them. */
export function resumeMsOf({ kind, durationMs }: Recording, marks: Marks): Millis {
  const positionMs = openBookmark(marks)?.positionMs ?? 0;
  return kind === 'song' || isAtEnd(positionMs, durationMs) ? 0 : positionMs;
}
