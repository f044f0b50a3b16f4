// Reacts to what the audio engine does by itself: it advances, moves on, stops or fails.
import { computed, effect } from '@preact/signals';
import { afterFailure, type Streak } from '../../../lib/playback/failures.ts';
import { isPrimary, reportDelayMs, turnOf } from '../../../lib/playback/follower.ts';
import { isShutOut } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { isVisible } from '../../api/visibility.ts';
import { showToast } from '../../components/toast.tsx';
import { errorText } from '../../locales/error-text.ts';
import type { EngineEvent } from '../engine/types.ts';
import { isSkipped } from './playable.ts';
import * as queues from './queue.ts';
import type { ReportOptions } from './position-reports.ts';
import { activeDevices, playsHere, playsInGroup } from './shared-queue.ts';
import { reportSyncError } from './report-sync-error.ts';
import {
  queue,
  repeat,
  state,
  position,
  jumps,
  buffered,
  conversion,
  current,
  isPlaying,
  engine,
  playTracker,
  upcoming,
  showPosition,
  begin,
  isQuiet,
  quietly,
} from './now.ts';
import { queueSync, moveInQueue, noteHeard, reportPosition, pauseAfterSleep } from './moves.ts';

const POLL_MS = 250;
/** Polling continues for this long after a pause, because the song keeps loading, which the seek bar shows. */
const POLL_WHILE_PAUSED_MS = 10_000;
let failures: Streak | undefined;
/** The last known position, also in a hidden page. The engine forgets its own when a song fails. */
let lastSeconds = 0;
/** Whether playback has got to `lastSeconds`, as opposed to starting there. */
let hasSounded = false;

jumps.subscribe(() => {
  lastSeconds = position.peek();
  hasSounded = false;
  failures = undefined;
});

/** Saves the position after a change that nobody asked for, unless another device of the queue does so first. */
function reportPositionInTurn(how: ReportOptions = {}): void {
  const delayMs = reportDelayMs(activeDevices.peek(), device);
  if (!playsHere.peek() || delayMs === undefined) return;
  if (delayMs === 0) return reportPosition(how);
  const song = current.peek();
  setTimeout(() => {
    if (current.peek() === song && playsHere.peek() && engine.wanted() === undefined) reportPosition(how);
  }, delayMs);
}

type EventOf<Kind> = Extract<EngineEvent, { readonly kind: Kind }>;

function onStateChange(event: EventOf<'state'>): void {
  const wasPlaying = isPlaying.value;
  state.value = event.state;
  if (event.state === 'playing') {
    failures = undefined;
    playTracker.goOn(engine.position);
  }
  if (wasPlaying && event.state === 'paused' && !isQuiet()) noteHeard();
  // A group isn't told, because a browser that blocks autoplay must not pause the other rooms.
  if (isPlaying.value !== wasPlaying && event.state !== 'idle' && !playsInGroup.peek()) reportPositionInTurn();
}

/** The position at which the engine has left the current song. */
const secondsAtEnd = (): number => (failures ? lastSeconds : (current.peek()?.durationMs ?? 0) / 1000);

/** Moves the queue on when the engine has started the next song by itself. */
function onNextSong(event: EventOf<'song'>): void {
  if (playsHere.peek()) playTracker.end(event.overlapSeconds);
  // The connection may have changed since the engine was given this song.
  const index = queues.indexAfter(queue.value, repeat.value, {
    isSkipped: (song) => song.id !== event.song.id && isSkipped(song),
  });
  const list = { ...queue.value, index: index ?? queue.value.index };
  const seconds = moveInQueue('next', { list, fromSeconds: secondsAtEnd() });
  playTracker.begin(current.value, false);

  // Moving on after a failure doesn't end the streak.
  const streak = failures;
  if (seconds > 0 || queue.value.index !== list.index) quietly(() => begin(seconds));
  else showPosition(0);
  failures = streak;
  reportPositionInTurn({ isNext: true });
}

function onQueueEnd(): void {
  if (playsHere.peek()) {
    playTracker.end();
    moveInQueue('none', { fromSeconds: secondsAtEnd(), positionMs: secondsAtEnd() * 1000 });
  }
  showPosition(0);
  // The peer decides what follows: a song that was added at the last moment, or a pause.
  const ended = queues.currentOf(queue.peek())?.id;
  if (playsHere.peek() && isPrimary(activeDevices.peek(), device) && ended !== undefined)
    void queueSync.update({ ended });
}

/** Reports a song that can't be played. The engine skips to the next one unless it is stopped here. */
function onSongFailure(event: EventOf<'trouble'>): void {
  // The rest of this song must not count as listened to.
  playTracker.goOn(Infinity);
  showToast(errorText(event));
  const entry = queues.currentOf(queue.peek());
  if (!entry) return engine.stop();

  const { id, song } = entry;
  // The engine has already tried other encodings, and waited for a station.
  const isFinal = event.code === 'FORBIDDEN' || song.isStation;
  const turn = playsHere.peek() ? turnOf(activeDevices.peek(), device) : undefined;
  const failure = { song, entry: id, atMs: performance.now(), hasNext: !!upcoming.peek(), isFinal, turn };
  const { reaction, streak } = afterFailure(failure, failures);
  failures = streak;
  if (reaction === 'skip') return;

  const isUnheard = !hasSounded;
  engine.stop();
  showPosition(lastSeconds);
  if (reaction === 'pause') reportPositionInTurn({ isUnheard });
}

engine.on((event) => {
  if (event.kind === 'state') onStateChange(event);
  else if (event.kind === 'song') onNextSong(event);
  else if (event.kind === 'ended') onQueueEnd();
  else onSongFailure(event);
});

// The page that asks for a login has no button to stop the music.
isShutOut.subscribe((is) => is && engine.pause());

function showProgress(): void {
  if (!isVisible.peek() || state.peek() === 'idle') return;
  position.value = Math.max(0, engine.position);
  buffered.value = engine.buffered;
  const format = engine.conversion;
  const before = conversion.peek();
  if (format?.codec !== before?.codec || format?.kbps !== before?.kbps) conversion.value = format;
}

/** Runs in a hidden page too, where plays are still counted and rooms stay in sync. */
function pollEngine(): void {
  pauseAfterSleep();
  if (state.peek() === 'playing' && playsHere.peek() && !current.peek()?.isStation) {
    hasSounded ||= engine.position > lastSeconds;
    lastSeconds = engine.position;
    playTracker.look(engine.position);
    queueSync.correct(engine.position);
  }
  reportSyncError(engine.keepStep());
  showProgress();
}

const isIdle = computed(() => state.value === 'idle');
/** Undefined unless the song is paused. It changes with each seek or skip during the pause. */
const pausedAtJump = computed(() => (state.value === 'paused' ? jumps.value : undefined));
effect(() => {
  if (isIdle.value) return void (conversion.value = undefined);
  const timer = setInterval(pollEngine, POLL_MS);
  const stop = (): void => clearInterval(timer);
  const end = pausedAtJump.value === undefined ? undefined : setTimeout(stop, POLL_WHILE_PAUSED_MS);
  return () => {
    clearTimeout(end);
    stop();
  };
});
isVisible.subscribe(showProgress);
