// How far a person is in a book or a podcast. Computers and the web app share these rules, so that their figures agree.
import type { Millis } from '../time.ts';
import { isFinished, type Marks, openBookmark, resumeMsOf, stampOf } from './marks.ts';
import type { Recording } from './resumable.ts';

/** A file of a book, or an episode. */
export interface BookPart {
  readonly durationMs: Millis;
  /** The position at which it resumes. */
  readonly heardMs: Millis;
  readonly isFinished: boolean;
}

export interface BookProgress {
  /** The index of the part to continue with; -1 if the book is finished. */
  readonly at: number;
  readonly isBegun: boolean;
  readonly areEpisodes: boolean;
  readonly parts: readonly BookPart[];
  readonly leftMs: Millis;
}

/** The index of the part with the greatest stamp; -1 if none has a mark. Of equal ones, the last counts. */
function lastHeardIn(marks: readonly Marks[]): number {
  let last = -1;
  let greatest = 0;
  for (const [i, one] of marks.entries()) {
    if (stampOf(one) < greatest) continue;
    last = i;
    greatest = stampOf(one);
  }
  return last;
}

/** A book continues at its latest bookmark, or else at the next unfinished part after the latest finish. A podcast
 *  then returns to the episodes that were left out, but a book that was heard to its end is finished. */
function partToContinue(marks: readonly Marks[], last: number, areEpisodes: boolean): number {
  const lastMarks = marks[last];
  // The first seconds of a finished episode or book don't make it unfinished.
  const isFalseStart = areEpisodes ? isFinished(lastMarks ?? {}) : last === 0 && marks.every(isFinished);
  if (lastMarks && openBookmark(lastMarks) && !isFalseStart) return last;

  const next = marks.findIndex((one, i) => i > last && !isFinished(one));
  return next < 0 && areEpisodes ? marks.findIndex((one) => !isFinished(one)) : next;
}

/** The time left covers a podcast's unfinished episodes, or everything after the place in a book. */
function timeLeftIn(parts: readonly BookPart[], at: number, areEpisodes: boolean): Millis {
  if (at < 0) return 0;

  const left = areEpisodes ? parts.filter((part) => !part.isFinished) : parts.slice(at);
  const leftMs = left.reduce((sum, { durationMs, heardMs }) => sum + Math.max(0, durationMs - heardMs), 0);
  // Only a finished book has no time left, even if a file's duration is unknown.
  return Math.max(1, Math.round(leftMs));
}

/** @param recordings the files of a book or the episodes of a podcast, in order */
export function progressIn(recordings: readonly Recording[], marksOf: (id: string) => Marks): BookProgress {
  const marks = recordings.map(({ id }) => marksOf(id));
  const areEpisodes = recordings.some(({ kind }) => kind === 'episode');
  const last = lastHeardIn(marks);
  const at = partToContinue(marks, last, areEpisodes);

  const parts = recordings.map((recording, i): BookPart => {
    const { durationMs } = recording;
    const own = marks[i] as Marks;
    // The parts after the place will play from their start, whatever was heard of them before.
    if (!areEpisodes && at >= 0 && i > at) return { durationMs, heardMs: 0, isFinished: false };
    return {
      durationMs,
      heardMs: resumeMsOf(recording, own),
      isFinished: isFinished(own) && (areEpisodes || i !== at),
    };
  });
  return { at, isBegun: last >= 0, areEpisodes, parts, leftMs: timeLeftIn(parts, at, areEpisodes) };
}
