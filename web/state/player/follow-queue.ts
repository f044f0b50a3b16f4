// Makes the player follow the shared queue.
import { effect } from '@preact/signals';
import { actionFor } from '../../../lib/playback/follower.ts';
import { isShutOut } from '../../api/session.ts';
import { keepTime } from '../../api/time.ts';
import { learnLoudness } from './levelling.ts';
import * as queues from './queue.ts';
import { type RemoteQueue } from './queue-sync.ts';
import { playsHere, playsInGroup } from './shared-queue.ts';
import { followSpeed } from './speed.ts';
import { queue, repeat, sleep, state, current, isPlaying, engine, playTracker, showPosition, begin } from './now.ts';

effect(() => {
  engine.isSilent = !playsHere.value;
});

// A device that plays alone needs no exact time. The times in other responses are good enough.
effect(() => keepTime(playsInGroup.value && isPlaying.value));

/** A song that has run for less than this plays from its start, which nobody wants to miss. */
const BEGINNING_SECONDS = 1;
const TOLERANCE_SECONDS = 0.3;

/** Makes the player match a queue that has changed on the peers. */
export function applyQueue({ page, seconds, expectedSeconds }: RemoteQueue): void {
  // The peers refuse the report of this page's pause, so their queue still says that it is playing.
  if (isShutOut.peek()) return;

  const previous = current.peek()?.id;
  queue.value = queues.queueOf(page, queue.peek());
  learnLoudness(page, queue.peek());
  repeat.value = page.repeat;
  sleep.value = page.sleep;
  followSpeed(page);

  const hasSong = current.value?.id === previous && state.peek() !== 'idle';
  if (!hasSong) playTracker.begin(current.value, true);
  // Nothing has to be loaded until someone presses Play.
  if (!page.playing && state.peek() === 'idle') return showPosition(seconds);
  // A pause takes time to arrive, so every device returns to the position at which it was pressed.
  if (!page.playing || engine.isSilent)
    return begin(seconds, { isRunning: true, paused: !page.playing, keepsGain: hasSong });

  const player = { hasSong, isPaused: !isPlaying.peek(), seconds: engine.position, expectedSeconds };
  const action = actionFor({ ...player, toleranceSeconds: TOLERANCE_SECONDS }, seconds);
  const isRunning = seconds >= BEGINNING_SECONDS;
  if (action === 'resume') engine.resume();
  // Unlike a seek, a new start makes up for the time that the engine takes to load.
  else if (action !== 'none') begin(isRunning ? seconds : 0, { isRunning, paused: false, keepsGain: hasSong });
}
