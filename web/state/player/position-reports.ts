// Builds the updates that tell the peers this page's position. queue-sync.ts sends them.
// The position in a long recording must be renewed regularly, or the peers treat its queue as paused.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { anchorAt, beganAtMs, correctionFor, RENEWAL_MS, type Timeline } from '../../../lib/playback/follower.ts';
import { NOT_HEARD_NOW } from '../../../lib/playback/playhead.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { device, isPlayerTab } from '../../api/this-device.ts';
import { isTimed, networkNow } from '../../api/time.ts';
import { isAudiobook, isResumable } from './bookmarks.ts';
import type { Entry } from './queue.ts';
import type { Update } from './queue-updates.ts';
import { activeDevices, playsHere } from './shared-queue.ts';
import { bookSpeed, queueSpeed } from './speed.ts';

/** The time that a group of devices gets to prepare for a new position. */
const PREPARE_MS = 100;
/** A larger drift is reported, so that music that moves to another device continues at the right position. */
const DRIFT_SECONDS_MAX = 0.05;
/** At another speed the audio element tells its position less evenly. */
const STRETCHED_DRIFT_SECONDS_MAX = 0.25;

export interface PlayerPosition {
  readonly entry: Entry;
  readonly seconds: number;
  readonly isPlaying: boolean;
}

export interface ReportOptions {
  /** The devices that play from now on. Default: the same as before. */
  readonly devices?: readonly string[];
  /** True if all devices have to seek. */
  readonly isJump?: boolean;
  /** True if the position is where the listener has gone, as opposed to where this page takes their place to be. */
  readonly isChosen?: boolean;
  /** True if the listener has picked the entry, and left the position to their place in it. */
  readonly isPicked?: boolean;
  /** True if the page was closed while playing, couldn't start, or has only just started at a guess. */
  readonly isUnheard?: boolean;
  /** True if the sound stopped a while ago, when the queue was at that position. */
  readonly hasSlept?: boolean;
  /** True if someone only paused or resumed. A remote control then leaves the position to the devices. */
  readonly isToggle?: boolean;
  /** True if the next song started by itself. A pause that someone has pressed meanwhile stays. */
  readonly isNext?: boolean;
}

export type QueueTimeline = Timeline & Pick<QueueJson, 'renewedAtMs'>;

/** An update, and the timeline that the queue has once it is applied. */
interface Report {
  readonly timeline: QueueTimeline;
  readonly update: Update;
}

interface ReportContext {
  /** A new list, which the current entry belongs to. */
  readonly start: Update | undefined;
  /** The timeline before this report. */
  readonly timeline: QueueTimeline | undefined;
  /** The queue as the player last followed it. */
  readonly applied: QueueJson | undefined;
}

/** The speed to send with a report. A normal speed is only sent to replace another, because a queue that is playing at
 *  normal speed may be set to one that doesn't apply for now, and that setting must not be overwritten. */
function speedUpdate(applied: QueueJson | undefined): Pick<Update, 'speed'> {
  const speed = queueSpeed.peek();
  const isNormal = speed === NORMAL_SPEED && (applied?.speed ?? NORMAL_SPEED) === NORMAL_SPEED;
  return isNormal ? {} : { speed };
}

/** Describes the player after a pause, a seek, or a change of song or device. */
export function reportOf(
  { entry, seconds, isPlaying: playing }: PlayerPosition,
  options: ReportOptions,
  { start, timeline: before, applied }: ReportContext,
): Report {
  const { devices, isJump, isToggle, isNext } = options;
  const delayMs = isJump && activeDevices.peek().length > 1 ? PREPARE_MS : 0;
  const { positionMs, placeAtMs } = anchorAt(seconds, networkNow() + delayMs);
  const renews = isResumable(entry.song) && isPlayerTab.peek() && (devices ?? activeDevices.peek()).includes(device);
  // After a missed renewal the queue may count as paused, which nobody asked for.
  const mayBeLost = placeAtMs - (before?.renewedAtMs ?? Infinity) > RENEWAL_MS;

  const isBook = isAudiobook(entry.song);
  const speed = isBook ? bookSpeed.peek() : NORMAL_SPEED;
  const timeline = {
    entry: entry.id,
    positionMs,
    placeAtMs,
    playing,
    speed,
    ...(renews && { renewedAtMs: placeAtMs }),
  };

  // A peer that is given no time uses its own.
  const stoppedAtMs = options.hasSlept && before ? beganAtMs(before) + positionMs / speed : Infinity;
  const when = isTimed() ? { placeAtMs: Math.min(placeAtMs, stoppedAtMs) } : {};
  const which = start ?? { entry: entry.id, song: entry.song.id };
  // A remote control only counts the time, and goes on counting if the device has fallen silent.
  const wasPlaying = playsHere.peek() && before?.playing === true && before.entry === entry.id;
  const wasHeard = wasPlaying && !options.isUnheard && !options.isPicked;
  // This page may not know the listener's latest place in a book, so it only names one that was heard or chosen here.
  const isKnown = !isResumable(entry.song) || wasHeard || options.isChosen || isNext;
  let where: Update = { ...which, positionMs, ...when };
  if (!isKnown && playing) where = options.isPicked ? { ...which, ...when } : when;
  else if (!isKnown) where = { ...where, ...NOT_HEARD_NOW };

  const change = isToggle && !playsHere.peek() ? { playing } : { ...where, ...((!isNext || mayBeLost) && { playing }) };
  const update = {
    ...change,
    ...(devices && { devices }),
    ...(renews && { renewedBy: device }),
    ...(isBook && speedUpdate(applied)),
  };
  return { timeline, update };
}

/** @returns undefined unless the position that is heard has drifted or is due for renewal */
export function correctionReport(
  timeline: QueueTimeline,
  seconds: number,
): (Report & { readonly renews: boolean }) | undefined {
  const now = networkNow();
  const isStretched = (timeline.speed ?? NORMAL_SPEED) !== NORMAL_SPEED;
  const driftSecondsMax = isStretched ? STRETCHED_DRIFT_SECONDS_MAX : DRIFT_SECONDS_MAX;
  const queue = { ...timeline, devices: [...activeDevices.peek()] };
  const update = correctionFor(queue, { device, now, heard: anchorAt(seconds, now), driftSecondsMax });
  if (!update) return undefined;

  const { positionMs, placeAtMs } = update;
  const renews = update.renewedBy !== undefined;
  return { timeline: { ...timeline, positionMs, placeAtMs, ...(renews && { renewedAtMs: now }) }, update, renews };
}
