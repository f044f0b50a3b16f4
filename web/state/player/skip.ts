// Carries out Previous, Next and the steps, as a listener presses them. lib/playback/steps.ts decides where they lead.
import { previousIndex } from '../../../lib/playback/next.ts';
import { destinationOf, type Step, STEP_BACK_MS, STEP_FORWARD_MS } from '../../../lib/playback/steps.ts';
import { toRecording } from './bookmarks.ts';
import { chapters, chaptersBefore } from './chapters.ts';
import { queue, repeat, secondsNow } from './now.ts';
import { isSkipped } from './playable.ts';
import { jumpTo, jumpToPlace } from './player.ts';
import { indexAfter } from './queue.ts';

export const STEP_BACK_SECONDS = STEP_BACK_MS / 1000;
export const STEP_FORWARD_SECONDS = STEP_FORWARD_MS / 1000;

function take(step: Step): void {
  const list = queue.peek();
  const destination = destinationOf(step, {
    list,
    positionMs: secondsNow() * 1000,
    chapters: chapters.peek(),
    chaptersBefore: chaptersBefore.peek(),
    nextIndex: indexAfter(list, repeat.peek(), { isAsked: true, isSkipped }),
    previousIndex: previousIndex(list, ({ song }) => !isSkipped(song)),
    recordingOf: ({ song }) => (song.isStation ? undefined : toRecording(song)),
  });

  const entry = destination && list.entries[destination.index];
  if (!entry) return;
  if (destination.kind === 'position') jumpToPlace({ entry, seconds: destination.positionMs / 1000 });
  else jumpTo(destination.index, destination.kind === 'follows' ? 'next' : 'pick');
}

export const stepBy = (seconds: number): void => take({ kind: 'by', ms: seconds * 1000 });
export const stepBack = (): void => stepBy(-STEP_BACK_SECONDS);
export const stepForward = (): void => stepBy(STEP_FORWARD_SECONDS);
export const skipBack = (): void => take({ kind: 'previous' });
export const skipForward = (): void => take({ kind: 'next' });
