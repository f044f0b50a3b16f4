// The language of the page, and how it writes numbers, times and days.
import { store, stored } from '../api/stored.ts';

const LANGUAGES = ['en', 'es'] as const;
export type Language = (typeof LANGUAGES)[number];

const STORED = 'language';
const supported = (code: string | null): Language | undefined => LANGUAGES.find((one) => one === code);

/** The language chosen in Settings, or undefined to follow the browser. */
export const chosenLanguage = supported(stored(STORED));
export const language: Language =
  chosenLanguage ?? navigator.languages.map((tag) => supported(tag.slice(0, 2))).find(Boolean) ?? 'en';

/** Reloads the page, because modules pick their texts when they load. */
export function chooseLanguage(choice: Language | undefined): void {
  store(STORED, choice ?? '');
  location.reload();
}

/** How this browser writes numbers and days, if it speaks the language of the page. */
const locale = navigator.languages.find((one) => one.startsWith(language)) ?? language;

/** Texts of one part of the page in the current language. Both languages stand side by side, so that none is
 *  forgotten. */
export const inLanguage = <T extends object>(texts: { readonly en: T; readonly es: T }): T => texts[language];

const numbers = new Intl.NumberFormat(locale);
export const number = (value: number): string => numbers.format(value);

/** '3:07', or '1:02:03'. */
export function clock(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const [hours, minutes] = [Math.floor(whole / 3_600), Math.floor(whole / 60) % 60];
  const rest = String(whole % 60).padStart(2, '0');
  return hours > 0 ? `${hours}:${String(minutes).padStart(2, '0')}:${rest}` : `${minutes}:${rest}`;
}

const hoursAndMinutes = new Intl.DateTimeFormat(locale, { hour: 'numeric', minute: '2-digit' });
/** '22:45', or '10:45 PM'. */
export const timeOfDay = (atMs: number): string => hoursAndMinutes.format(atMs);

const DAY_MS = 24 * 60 * 60_000;
const relative = new Intl.RelativeTimeFormat(locale, { numeric: 'auto' });
const weekday = new Intl.DateTimeFormat(locale, { weekday: 'long' });
const dayAndMonth = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'short' });

/** '14 Oct', also for a day to come. */
export const date = (atMs: number): string => dayAndMonth.format(atMs);

const monthAndYear = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric' });
/** 'May 2024'. */
export const month = (atMs: number): string => monthAndYear.format(atMs);

/** '31.4 GB', or '120 MB'. */
export function size(bytes: number): string {
  const isSmall = bytes < 1e9;
  const unit = isSmall ? 'megabyte' : 'gigabyte';
  const style = { style: 'unit', unit, maximumFractionDigits: isSmall ? 0 : 1 } as const;
  return new Intl.NumberFormat(locale, style).format(bytes / (isSmall ? 1e6 : 1e9));
}

/** A day as people say it: 'today', 'Tuesday', '14 Oct', '2024'. */
export function day(atMs: number, now = new Date()): string {
  const then = new Date(atMs);
  const midnight = new Date(now.getFullYear(), now.getMonth(), now.getDate()).getTime();
  const daysAgo = Math.ceil((midnight - atMs) / DAY_MS);
  if (daysAgo <= 1) return relative.format(-Math.max(0, daysAgo), 'day');
  if (daysAgo < 7) return weekday.format(then);
  return then.getFullYear() === now.getFullYear() || daysAgo < 180
    ? dayAndMonth.format(then)
    : String(then.getFullYear());
}
