// Previous, Next and the steps, as a listener presses them. In a book they move by chapter, or else by file.
import { isContinuous, isSameBook } from './books.ts';
import { chapters } from './chapters.ts';
import { current, isBook, queue, secondsNow } from './now.ts';
import { isSkipped } from './playable.ts';
import { jumpToPlace, next, previous, RESTART_SECONDS, seek } from './player.ts';

export const STEP_BACK_SECONDS = 15;
export const STEP_FORWARD_SECONDS = 30;

/** A player may land slightly before the chapter that it was sent to, and Next must still leave that chapter. */
const LANDING_SECONDS = 0.5;

const chapterStarts = (): number[] => chapters.peek().map(({ startMs }) => startMs / 1000);

/** Whether the book has neither chapters nor other files to move by. */
function isUndivided(): boolean {
  const song = current.peek();
  const hasOtherFile = queue
    .peek()
    .entries.some((one) => song && one.song.id !== song.id && isSameBook(song, one.song));
  return chapters.peek().length < 2 && !hasOtherFile;
}

/** Moves by some seconds, which may lead into the neighbouring file of a book. */
export function stepBy(seconds: number): void {
  const { entries, index } = queue.peek();
  const song = current.peek();
  if (song === undefined) return;

  const target = secondsNow() + seconds;
  const overflow = target - song.durationMs / 1000;
  const neighbour = target < 0 ? entries[index - 1] : overflow >= 0 ? entries[index + 1] : undefined;
  if (!neighbour || !isContinuous(song, neighbour.song) || isSkipped(neighbour.song)) return seek(target);

  const length = neighbour.song.durationMs / 1000;
  const inNeighbour = target < 0 ? length + target : overflow;
  // A file that is shorter than the step plays from its start.
  jumpToPlace({ entry: neighbour, seconds: inNeighbour < length ? Math.max(0, inNeighbour) : 0 });
}

export const stepBack = (): void => stepBy(-STEP_BACK_SECONDS);
export const stepForward = (): void => stepBy(STEP_FORWARD_SECONDS);

export function skipBack(): void {
  if (isBook.peek() && isUndivided()) return stepBack();

  const start = chapterStarts().findLast((seconds) => seconds < secondsNow() - RESTART_SECONDS);
  if (start === undefined) previous();
  else seek(start);
}

export function skipForward(): void {
  const { entries, index } = queue.peek();
  if (isBook.peek() && isUndivided() && index === entries.length - 1) return stepForward();

  const start = chapterStarts().find((seconds) => seconds > secondsNow() + LANDING_SECONDS);
  if (start === undefined) next();
  else seek(start);
}
