// Calculates the moments at which an alarm is due, in its own time zone.
import type { WallClock } from '../../../lib/time.ts';

export interface Schedule {
  readonly time: string;
  readonly timeZone: string;
  /** Monday is 1. Without days, it is due once. */
  readonly days: readonly number[];
  readonly isOn: boolean;
  /** It is only due after this moment. */
  readonly setAtMs: WallClock;
}

const DAY_MS = 86_400_000;
const formats = new Map<string, Intl.DateTimeFormat>();

/** How many milliseconds a time zone is ahead of UTC at a moment. @throws RangeError for an unknown time zone */
export function offsetAt(timeZone: string, at: WallClock): number {
  const key = timeZone.toLowerCase();
  const format = formats.getOrInsertComputed(
    key,
    () => new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
  );
  const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d+):(\d+)/.exec(format.format(at)) ?? [];
  return (sign === '-' ? -60_000 : 60_000) * (Number(hours) * 60 + Number(minutes));
}

export function isTimeZone(name: unknown): name is string {
  try {
    return Number.isFinite(offsetAt(name as string, 0));
  } catch {
    return false;
  }
}

/** Converts a local time, written as if it were UTC, into a moment. When the clocks change, a repeated time means the
 *  first one, and a skipped time moves on with the clocks, as in calendars (RFC 5545). */
function momentOf(local: number, timeZone: string): WallClock {
  const before = offsetAt(timeZone, local - DAY_MS);
  const after = offsetAt(timeZone, local + DAY_MS);
  return local - ([before, after].find((offset) => offsetAt(timeZone, local - offset) === offset) ?? before);
}

/** The first scheduled moment after `from` or, for direction -1, the last one up to and including `from`. */
function nearest({ time, timeZone, days }: Schedule, from: WallClock, direction: 1 | -1): WallClock {
  for (let day = Math.floor((from + offsetAt(timeZone, from)) / DAY_MS) - direction; ; day += direction) {
    if (days.length > 0 && !days.includes(new Date(day * DAY_MS).getUTCDay() || 7)) continue;
    const at = momentOf(day * DAY_MS + Date.parse(`1970-01-01T${time}Z`), timeZone);
    if (direction === 1 ? at > from : at <= from) return at;
  }
}

export function dueTimes(schedule: Schedule, now: WallClock): { last?: WallClock; next?: WallClock } {
  if (!schedule.isOn) return {};
  const first = nearest(schedule, schedule.setAtMs, 1);
  if (first > now) return { next: first };
  if (schedule.days.length === 0) return { last: first };
  return { last: nearest(schedule, now, -1), next: nearest(schedule, now, 1) };
}

/** Whether an alarm is on after an edit that leaves its switch alone. Only a new time turns it on, as on a phone. */
export function switchAfterEdit(old: Schedule, edited: Schedule): Pick<Schedule, 'isOn' | 'setAtMs'> {
  const { setAtMs } = edited;
  const isStillToRing = dueTimes(old, setAtMs).next !== undefined;
  if (isStillToRing || edited.time !== old.time) return { isOn: true, setAtMs };

  // An alarm that has had its one ring is stored as on, and may still be ringing or snoozed.
  const isSameRing = edited.days.length === 0 && edited.timeZone === old.timeZone;
  return isSameRing ? { isOn: old.isOn, setAtMs: old.setAtMs } : { isOn: false, setAtMs };
}
