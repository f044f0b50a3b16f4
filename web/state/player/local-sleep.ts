// Runs the sleep timer while no peer is reachable.
import { computed, effect, untracked } from '@preact/signals';
import { chapterStop } from '../../../lib/playback/chapter-timer.ts';
import { isConnected } from '../../api/connection.ts';
import { networkNow } from '../../api/time.ts';
import { chapters } from './chapters.ts';
import { engine, isPlaying, jumps, secondsNow, sleep, speed } from './now.ts';
import { seek } from './player.ts';

/** Timeouts miss the time a phone spends asleep and changes to its clock, so the timer polls. */
const CHECK_MS = 250;

const stopsAfterChapter = computed(() => sleep.value?.afterChapter === true);

/** Calls `check` while the page is away from home. @returns a function that stops that */
function pollWhileAway(check: () => void): () => void {
  const timer = setInterval(() => isConnected.peek() || check(), CHECK_MS);
  return () => clearInterval(timer);
}

function stop(): void {
  sleep.value = null;
  if (isPlaying.peek()) engine.pause();
}

export function runLocalSleepTimer(): void {
  effect(() => {
    const atMs = sleep.value?.atMs;
    return isConnected.value || atMs == null ? undefined : pollWhileAway(() => networkNow() >= atMs && stop());
  });

  // The chapter is also followed at home, because it may have ended by the time that the page notices it is away.
  effect(() => {
    if (!stopsAfterChapter.value || !isPlaying.value) return undefined;
    void jumps.value;
    const inChapterMs = untracked(secondsNow) * 1000;

    return pollWhileAway(() => {
      const end = chapterStop(chapters.peek(), inChapterMs, { positionMs: secondsNow() * 1000, speed: speed.peek() });
      if (end?.inMs !== 0) return;
      stop();
      seek(end.positionMs / 1000);
    });
  });
}
