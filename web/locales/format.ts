// Formats numbers, times and dates in the language of the page.
import { once } from '../../lib/once.ts';
import { language } from './language.ts';
import { intlFor, type Moment } from './shared/intl.ts';

const { locale, number } = intlFor(language);
export { number };

/** '52%'. A share only rounds to 100% if nothing is missing. */
export const percent = (share: number): string =>
  (share < 1 ? Math.min(share, 0.99) : 1).toLocaleString(locale, { style: 'percent' });

/** '3:07', or '1:02:03'. */
export function clock(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const hours = Math.floor(whole / 3_600);
  const minutes = Math.floor(whole / 60) % 60;
  const rest = String(whole % 60).padStart(2, '0');
  return hours > 0 ? `${hours}:${String(minutes).padStart(2, '0')}:${rest}` : `${minutes}:${rest}`;
}

// Date formats are slow to create, and the first page needs none.
const hoursAndMinutes = once(() => new Intl.DateTimeFormat(locale, { hour: 'numeric', minute: '2-digit' }));
/** '22:45', or '10:45 PM'. */
export const timeOfDay = (atMs: number): string => hoursAndMinutes().format(atMs);

const DAY_MS = 24 * 60 * 60_000;
const relative = once(() => new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }));
const weekday = once(() => new Intl.DateTimeFormat(locale, { weekday: 'long' }));
const dayAndMonth = once(() => new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'short' }));

/** '14 Oct', also for a day to come. */
export const date = (atMs: number): string => dayAndMonth().format(atMs);

const fullDate = once(() => new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeZone: 'UTC' }));
/** '14 Oct 2024' for '2024-10-14', in every time zone. */
export const calendarDay = (isoDay: string): string => fullDate().format(Date.parse(isoDay));

const monthAndYear = once(() => new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric' }));
/** 'May 2024'. */
export const month = (atMs: number): string => monthAndYear().format(atMs);

/** '31.4 GB', or '120 MB'. */
export function size(bytes: number): string {
  if (bytes > 0 && bytes <= 999_000) return `${number(Math.ceil(bytes / 1e3))} kB`;
  const isSmall = bytes < 1e9;
  const unit = isSmall ? 'megabyte' : 'gigabyte';
  const style = { style: 'unit', unit, maximumFractionDigits: isSmall ? 0 : 1 } as const;
  return new Intl.NumberFormat(locale, style).format(bytes / (isSmall ? 1e6 : 1e9));
}

/** '3.2 MB/s', or '480 kB/s'. */
export function transferRate(bytesPerSecond: number): string {
  const [value, unit] = bytesPerSecond < 999_500 ? [bytesPerSecond / 1e3, 'kB/s'] : [bytesPerSecond / 1e6, 'MB/s'];
  return `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))} ${unit}`;
}

/** A day as people say it: 'today', 'Tuesday', '14 Oct', '2024'. */
export function day(atMs: number, now = new Date()): string {
  const then = new Date(atMs);
  const midnight = new Date(now.getFullYear(), now.getMonth(), now.getDate()).getTime();
  const daysAgo = Math.ceil((midnight - atMs) / DAY_MS);
  if (daysAgo <= 1) return relative().format(-Math.max(0, daysAgo), 'day');
  if (daysAgo < 7) return weekday().format(then);
  return then.getFullYear() === now.getFullYear() || daysAgo < 180
    ? dayAndMonth().format(then)
    : String(then.getFullYear());
}

/** The detail to show beside `day`. A time would mean nothing beside a bare year. */
export const timeOrDate = (atMs: number): string =>
  day(atMs) === String(new Date(atMs).getFullYear()) ? date(atMs) : timeOfDay(atMs);

const isToday = (atMs: number): boolean => new Date(atMs).toDateString() === new Date().toDateString();

export const timeOrDay = (atMs: number): string => (isToday(atMs) ? timeOfDay(atMs) : day(atMs));

export const moment = (atMs: number): Moment =>
  isToday(atMs) ? { text: timeOfDay(atMs), isTime: true } : { text: date(atMs), isTime: false };
