// The rules by which a device follows a queue, shared by speakers and the web app. They are pure: callers pass in the
// time on the shared clock, and carry out the result on their own player.
import type { QueueJson } from '../api/playback.ts';
import type { Millis } from '../time.ts';
import { NORMAL_SPEED } from './speed.ts';

/** A position in a song, and the time at which it is heard. */
export type Anchor = Pick<QueueJson, 'placeAtMs' | 'positionMs'>;
/** Gives a queue's position at any time. */
export type Timeline = Anchor & Pick<QueueJson, 'entry' | 'playing' | 'speed'>;

/** The time that each device has to report a new song, before the next device in the queue's list does. */
const TURN_MS: Millis = 2_000;
const OFFSET_REPORT_INTERVAL_MS: Millis = 2_000;

/** The interval at which a device stores its position in a long recording, and so the most that is heard twice. */
export const RENEWAL_MS: Millis = 60_000;
/** A faster book is stored more often, so that no more than a minute of it is heard twice. */
export const renewalIntervalMs = (speed = NORMAL_SPEED): Millis => RENEWAL_MS / Math.max(NORMAL_SPEED, speed);
/** Caps the wait for a device's turn, so that even the last device of a large group stores the position before the
 *  queue counts as paused for lack of reports. */
const RENEWAL_DELAY_MS_MAX: Millis = 10_000;

/** The position that playback has reached at `now`, in the recording's own time. */
export const positionMsAt = (from: Anchor & Pick<Timeline, 'speed'>, now: Millis): Millis =>
  from.positionMs + (now - from.placeAtMs) * (from.speed ?? NORMAL_SPEED);

/** The time at which the song would have begun, had it always played like this. It identifies a timeline. */
export const beganAtMs = (from: Anchor & Pick<Timeline, 'speed'>): Millis =>
  from.placeAtMs - from.positionMs / (from.speed ?? NORMAL_SPEED);

/** Negative while devices are preparing to start in sync. */
export const secondsAt = (timeline: Timeline, now: Millis): number =>
  (timeline.playing ? positionMsAt(timeline, now) : timeline.positionMs) / 1_000;

/** The position at which `entry` should be playing. Undefined if the queue is paused or at another entry, as it is
 *  between a device moving on to the next song and the report of that. */
export const targetSeconds = (timeline: Timeline, entry: number | undefined, now: Millis): number | undefined =>
  timeline.playing && timeline.entry === entry ? secondsAt(timeline, now) : undefined;

/** The API takes whole milliseconds for the position, so the remainder goes into the time. */
export function anchorAt(seconds: number, heardAt: Millis): Anchor {
  const positionMs = Math.max(0, Math.round(seconds * 1_000));
  return { positionMs, placeAtMs: heardAt + positionMs - seconds * 1_000 };
}

/** An update that moves the queue to the position of its only device. It has no effect if someone has paused, sought or
 *  skipped since `timeline`. */
export const correctionOf = (timeline: Timeline, actual: Anchor): Anchor & { readonly ifBeganAtMs: Millis } => ({
  ...actual,
  ifBeganAtMs: beganAtMs(timeline),
});

/** The primary device reports to the queue for all of its devices. */
export const isPrimary = (devices: readonly string[], device: string): boolean => devices[0] === device;

/** A device's place in the order of a group. Undefined if it is playing alone. */
export const turnOf = (devices: readonly string[], device: string): number | undefined =>
  devices.length > 1 ? devices.indexOf(device) : undefined;

/** The delay before a device reports a new song, if the queue hasn't moved on by then. The devices take turns, because
 *  the primary one may be offline. Undefined for a device that isn't playing the queue. */
export function reportDelayMs(devices: readonly string[], device: string): Millis | undefined {
  const turn = devices.indexOf(device);
  return turn < 0 ? undefined : turn * TURN_MS;
}

/** Whether a device has to store the position now, with a correction that names it in `renewedBy`. The devices of a
 *  group take turns, and must store the queue's own position, so that none of them has to move. */
export function isRenewalDue(
  { playing, devices, renewedAtMs, speed }: Pick<QueueJson, 'devices' | 'playing' | 'renewedAtMs' | 'speed'>,
  device: string,
  now: Millis,
): boolean {
  const delayMs = reportDelayMs(devices, device);
  if (!playing || renewedAtMs === undefined || delayMs === undefined) return false;

  const dueAfterMs = renewalIntervalMs(speed) + Math.min(delayMs, RENEWAL_DELAY_MS_MAX);
  return renewedAtMs === null || now - renewedAtMs >= dueAfterMs;
}

/** The position of the last renewal, or else the one that a queue had when it was read. */
export const lastStoredMs = (queue: Timeline & Pick<QueueJson, 'renewedAtMs'>): Millis =>
  Math.max(0, Math.round(1_000 * secondsAt(queue, queue.renewedAtMs ?? queue.placeAtMs)));

export interface Hearing<Device> {
  readonly device: Device;
  readonly now: Millis;
  /** The position that the player is at. Without it, a renewal stores the queue's own. */
  readonly heard: Anchor | undefined;
  /** A smaller drift isn't worth an update. */
  readonly driftSecondsMax: number;
}

/** Decides which position a device stores while it plays: its own if that has drifted, and otherwise the queue's, if a
 *  renewal is due. In a group, drift is corrected in the player. @returns undefined if there is nothing to store */
export function correctionFor<Device extends string>(
  queue: Timeline & Pick<QueueJson, 'devices' | 'renewedAtMs'>,
  { device, now, heard, driftSecondsMax }: Hearing<Device>,
): (ReturnType<typeof correctionOf> & { readonly renewedBy?: Device }) | undefined {
  const driftSeconds = heard ? Math.abs(secondsAt(queue, heard.placeAtMs) - heard.positionMs / 1_000) : 0;
  const drifted = queue.devices.length === 1 && driftSeconds >= driftSecondsMax ? heard : undefined;
  const renews = isRenewalDue(queue, device, now);
  if (!drifted && !renews) return undefined;

  const actual = drifted ?? anchorAt(secondsAt(queue, now), now);
  return { ...correctionOf(queue, actual), ...(renews && { renewedBy: device }) };
}

export interface PlayerState {
  /** Whether the player is on the queue's current song. */
  readonly hasSong: boolean;
  readonly isPaused: boolean;
  /** A smaller distance from the queue's position is not worth a seek. */
  readonly toleranceSeconds: number;
  /** The measured position. Undefined while the player is loading. */
  readonly seconds?: number | undefined;
  /** The position that the player is heading for, according to the previous timeline. */
  readonly expectedSeconds?: number | undefined;
}

export type PlayerAction = 'load' | 'none' | 'resume' | 'seek';

/** Decides how a player catches up with a queue that is playing at `target` seconds. */
export function actionFor(player: PlayerState, target: number): PlayerAction {
  if (!player.hasSong) return 'load';
  const positions = [player.seconds, player.expectedSeconds].filter((seconds) => seconds !== undefined);
  const isNear = (seconds: number): boolean => Math.abs(seconds - target) <= player.toleranceSeconds;
  if (positions.length === 0 || positions.some(isNear)) return player.isPaused ? 'resume' : 'none';
  // A player can't seek while it is loading, and would then move the queue back to the position where it started.
  return player.seconds === undefined ? 'load' : 'seek';
}

/** Limits how often a device reports its offset from the other devices of its queue. */
export class OffsetThrottle {
  #reportedAt: Millis | undefined;

  /** @param offsetMs undefined while the device is playing alone, which is reported once to clear the last offset */
  shouldReport(offsetMs: Millis | undefined, now: Millis): boolean {
    const last = this.#reportedAt;
    const isDue =
      offsetMs === undefined ? last !== undefined : last === undefined || now - last >= OFFSET_REPORT_INTERVAL_MS;
    if (isDue) this.#reportedAt = offsetMs === undefined ? undefined : now;
    return isDue;
  }
}
