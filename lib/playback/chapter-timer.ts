// Decides where and when the sleep timer stops a book at the end of a chapter. The timer holds a position in that
// chapter and not a time, so it is right at any speed.
import type { Chapter } from '../music/extended-tags.ts';
import type { Millis } from '../time.ts';
import { nextChapterMs } from './chapters.ts';

/** A position that is reported this close to the expected one is no jump. */
const DRIFT_MS: Millis = 2_000;

/** A timer that is already set, in a file that has kept playing. */
export interface RunningTimer {
  readonly inChapterMs: Millis;
  readonly expectedMs: Millis;
}

/** The position whose chapter is the last to play. It follows a jump. It doesn't follow playback, or a report from just
 *  after the chapter's end would add another chapter. */
export function timerPosition(positionMs: Millis, running?: RunningTimer): Millis {
  const isJump = !running || Math.abs(positionMs - running.expectedMs) > DRIFT_MS;
  return isJump ? Math.max(0, Math.round(positionMs)) : running.inChapterMs;
}

/** When to pause, and where to continue from, which is the start of the next chapter even if the pause comes late.
 *  @returns undefined in a file's last chapter, because devices stop at the end of the file as they do after a song */
export function chapterStop(
  chapters: readonly Chapter[],
  inChapterMs: Millis,
  { positionMs, speed }: { readonly positionMs: Millis; readonly speed: number },
): { readonly inMs: Millis; readonly positionMs: Millis } | undefined {
  const endMs = nextChapterMs(chapters, inChapterMs);
  if (endMs === undefined) return undefined;
  return { inMs: Math.max(0, Math.ceil((endMs - positionMs) / speed)), positionMs: Math.round(endMs) };
}
