// Offers Undo after a long jump in an audiobook or long recording, because the jump also moves its bookmark.
import { isVisible } from '../../api/visibility.ts';
import { showToast } from '../../components/toast.tsx';
import { clock } from '../../locales/format.ts';
import { player as words } from '../../locales/texts.ts';
import { isResumable } from './bookmarks.ts';
import { isSameBook } from './books.ts';
import { placeNow, queue } from './now.ts';
import type { Entry } from './queue.ts';

export interface PlaceInQueue {
  readonly entry: Entry;
  readonly seconds: number;
}

const LONG_JUMP_SECONDS = 5 * 60;
/** Someone who jumps again before hearing this much is still searching, and Undo returns to where that began. */
const LISTENED_SECONDS = 15;
/** Replaces `LISTENED_SECONDS` after short jumps, such as the step buttons, which people make on purpose. */
const LISTENED_AFTER_STEPS_SECONDS = 3;

/** The latest run of jumps: the place that was listened to before it, and where it has led so far. */
let run: { readonly from: PlaceInQueue; readonly to: PlaceInQueue } | undefined;
/** An offer that waits for the page to be visible, after a jump from the lock screen or with headphones. */
let waitingOffer: (() => void) | undefined;

/** The listening time between two places. It is undefined unless they are in the same recording or book. */
function secondsBetween(a: PlaceInQueue, b: PlaceInQueue): number | undefined {
  if (a.entry.song.id === b.entry.song.id) return Math.abs(a.seconds - b.seconds);
  if (!isSameBook(a.entry.song, b.entry.song)) return undefined;

  const { entries } = queue.peek();
  const fromStartOfQueue = ({ entry, seconds }: PlaceInQueue): number | undefined => {
    const index = entries.findIndex(({ song }) => song.id === entry.song.id);
    if (index < 0) return undefined;
    return entries.slice(0, index).reduce((sum, { song }) => sum + song.durationMs / 1000, seconds);
  };
  const first = fromStartOfQueue(a);
  const second = fromStartOfQueue(b);
  return first === undefined || second === undefined ? Infinity : Math.abs(first - second);
}

const isWithin = (seconds: number, a: PlaceInQueue, b: PlaceInQueue | undefined): boolean =>
  ((b && secondsBetween(a, b)) ?? Infinity) <= seconds;

/** Call this after every jump that a listener makes here.
 *  @param left the place just before the jump
 *  @param restore returns to a place, without counting as a jump */
export function noteJump(
  left: PlaceInQueue | undefined,
  to: PlaceInQueue,
  restore: (place: PlaceInQueue) => void,
): void {
  const listened =
    run && isWithin(LONG_JUMP_SECONDS, run.from, run.to) ? LISTENED_AFTER_STEPS_SECONDS : LISTENED_SECONDS;
  const from = run && isWithin(listened, run.to, left) ? run.from : left;

  const distance = from && isResumable(from.entry.song) ? secondsBetween(from, to) : undefined;
  run = from && distance !== undefined ? { from, to } : undefined;
  if (!from || (distance ?? 0) <= LONG_JUMP_SECONDS) return;

  const undo = (): void => {
    run = undefined;
    restore(from);
  };
  const offer = (): void => showToast(words.jumpedFrom(clock(from.seconds)), undo);
  if (isVisible.peek()) return offer();

  // A listener who has played on for minutes meant to jump.
  waitingOffer = () => void (isWithin(LONG_JUMP_SECONDS, to, placeNow()) && offer());
}

isVisible.subscribe((isShown) => {
  if (!isShown) return;
  waitingOffer?.();
  waitingOffer = undefined;
});
