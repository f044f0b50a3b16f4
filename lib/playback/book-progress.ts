// How far a person is in a book or a podcast. Computers and the web app share these rules, so that their figures agree.
import type { Millis } from '../time.ts';

/** A file of a book, or an episode. */
export interface BookPart {
  readonly durationMs: Millis;
  /** The position at which it resumes. */
  readonly heardMs: Millis;
  readonly isFinished: boolean;
}

/** The time in the unfinished parts. Those before the place count only in a podcast, whose episodes are independent.
 *  @param at the index of the part to continue with; -1 if everything is finished */
export function timeLeftIn(parts: readonly BookPart[], at: number, areEpisodes: boolean): Millis {
  if (at < 0) return 0;

  let leftMs = 0;
  for (const [i, { durationMs, heardMs, isFinished }] of parts.entries()) {
    if (i === at || (!isFinished && (areEpisodes || i > at))) leftMs += Math.max(0, durationMs - heardMs);
  }

  // Only a finished book has no time left, even if a file's duration is unknown.
  return Math.max(1, Math.round(leftMs));
}
