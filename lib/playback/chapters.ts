// Decides which chapter a position is in. The lists of chapters, Next, Previous and the sleep timer all ask here.
import type { Chapter } from '../music/extended-tags.ts';
import type { Millis } from '../time.ts';

/** A player may land slightly before the chapter that it was sent to, which still counts as that chapter. */
const LANDING_MS: Millis = 500;

/** Whatever comes before the first chapter counts as part of it. */
export const chapterIndexAt = (chapters: readonly Pick<Chapter, 'startMs'>[], positionMs: Millis): number =>
  Math.max(
    0,
    chapters.findLastIndex(({ startMs }) => startMs <= positionMs + LANDING_MS),
  );

/** Undefined in a file's last chapter. */
export const nextChapterMs = (chapters: readonly Chapter[], positionMs: Millis): Millis | undefined =>
  chapters[chapterIndexAt(chapters, positionMs) + 1]?.startMs;
