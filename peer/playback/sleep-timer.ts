// A queue's sleep timer: what an update does to it, and when it stops playback.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Chapter } from '../../lib/music/extended-tags.ts';
import { chapterStop, type RunningTimer, timerPosition } from '../../lib/playback/chapter-timer.ts';
import { positionMsAt } from '../../lib/playback/follower.ts';
import { isSpoken } from '../../lib/playback/resumable.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { Millis } from '../../lib/time.ts';
import type { Queue, QueueState, Sleep } from '../user-data/queues/queue.ts';
import { positionAt, type QueuePosition, speedOf } from './position.ts';
import type { QueueMoment } from './queue-places.ts';

/** The sleep timer after an update. @throws PeerError BAD_USAGE */
export function sleepAfter(
  update: QueueUpdate,
  before: Queue,
  after: QueueState,
  moment: QueueMoment,
): Sleep | undefined {
  const { now, lengthOf } = moment;
  if (update.sleep) {
    const { afterMs, afterSong, afterChapter = false } = update.sleep;
    if (!afterSong && !afterChapter)
      return afterMs === undefined ? undefined : { kind: 'at', at: Math.round(now + afterMs) };
    if (isStationId(after.entries[after.index]?.song))
      throw new PeerError('BAD_USAGE', 'a station never ends; set the sleep timer in minutes');
    return atEndOf(after, moment, afterChapter && {});
  }

  const { sleep } = before;
  const place = positionAt(before, now, lengthOf);
  if (sleep?.kind !== 'song') {
    const hasExpiredUnheard = sleep !== undefined && sleep.at <= now && !place.playing;
    return hasExpiredUnheard ? undefined : sleep;
  }

  // A device that moves on by itself says nothing about `playing`. A listener who skips wants to hear the new song out.
  const isSameEntry = sleep.entry === after.entries[after.index]?.id;
  if (!isSameEntry && update.playing === undefined && update.remove === undefined) return sleep;
  const { inChapterMs } = sleep;
  if (inChapterMs === undefined) return atEndOf(after, moment, false);

  const hasKeptPlaying = isSameEntry && place.playing && after.playing;
  return atEndOf(after, moment, {
    running: hasKeptPlaying ? { inChapterMs, expectedMs: place.positionMs } : undefined,
  });
}

/** A timer for the end of the current entry, or for the end of the chapter if that is asked for in a book. */
function atEndOf(
  queue: QueueState,
  { now, places }: QueueMoment,
  chapter: false | { readonly running?: RunningTimer | undefined },
): Sleep | undefined {
  const entry = queue.entries[queue.index];
  if (!entry || !chapter || !isSpoken(places.recordingOf(entry.song)))
    return entry && { kind: 'song', entry: entry.id };

  const { positionMs, sounding } = queue;
  const reachedMs = positionMsAt({ positionMs, placeAtMs: sounding?.placeAt ?? now, speed: speedOf(queue) }, now);
  return { kind: 'song', entry: entry.id, inChapterMs: timerPosition(reachedMs, chapter.running) };
}

interface QueueNow {
  readonly queue: Queue;
  readonly place: QueuePosition;
  readonly now: Millis;
  readonly isResumable: boolean;
}

/** The update with which a computer has to stop a queue, and the time until then. */
export async function sleepStopOf(
  { queue, place, now, isResumable }: QueueNow,
  loadChapters: () => Promise<readonly Chapter[]>,
): Promise<{ readonly inMs: Millis; readonly update: QueueUpdate } | undefined> {
  const { sleep } = queue;
  const update = { playing: false, sleep: {} };
  if (sleep?.kind !== 'song') return sleep && { inMs: Math.max(0, sleep.at - now), update };

  // Devices stop after the song by themselves. A queue that has moved on all the same is stopped here.
  if (sleep.entry !== queue.entries[queue.index]?.id)
    return { inMs: 0, update: { ...update, ...(!isResumable && { positionMs: 0 }) } };

  if (sleep.inChapterMs === undefined || !place.playing) return undefined;
  const playback = { positionMs: place.positionMs, speed: speedOf(queue) };
  const stop = chapterStop(await loadChapters(), sleep.inChapterMs, playback);
  return stop && { inMs: stop.inMs, update: { ...update, positionMs: stop.positionMs } };
}
