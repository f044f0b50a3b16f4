// Reads dates as spreadsheets and people write them, and converts them to ISO 8601.

export type DateOrder = 'dayFirst' | 'monthFirst';

interface DateParts {
  readonly year?: string | undefined;
  readonly month?: string | undefined;
  readonly day?: string | undefined;
  /** Whatever follows the date. */
  readonly rest?: string | undefined;
}

/** Forms that mean the same in every country. */
const CLEAR_DATES = [
  // 2025/06/13, 2025-Jun-13
  /^(?<year>\d{4})[ ./-]+(?<month>\d\d?|\p{L}+)[ ./-]+(?<day>\d\d?)(?<rest>\D.*)?$/u,
  // 20250613
  /^(?<year>(?:19|20)\d\d)(?<month>\d\d)(?<day>\d\d)(?<rest>[ t].*)?$/,
  // 13 June 2025, 13-Jun-25
  /^(?<day>\d\d?)[ ./-]*(?<month>\p{L}+)[ ,./-]*(?<year>\d{4}|\d\d)(?<rest>[ ,].*)?$/u,
  // Jun 13, 2025
  /^(?<month>\p{L}+)[ ./-]+(?<day>\d\d?)[ ,./-]+(?<year>\d{4}|\d\d)(?<rest>[ ,].*)?$/u,
];
/** 13/06/2025 or 6/13/25, but not 25-06-13, which may start with its year. */
const NUMERIC_DATE = /^(?!\d\d-\d\d-\d\d\b)(\d\d?)[./-] ?(\d\d?)[./-] ?(\d{4}|\d\d)([ ,T].*)?$/;
const DOTTED_DATE = /^\d\d?\. ?\d\d?\./;
const CLOCK =
  /^[ ,t]+(?<hour>\d\d?)[:.](?<minute>\d\d)(?:[:.](?<second>\d\d(?:\.\d+)?))? ?(?:(?<half>[ap])\.? ?m\.?)? ?(?<zone>.*)$/;
const ZONE = /^(?:z|utc|gmt)? ?(?:(?<sign>[+-])(?<hours>\d\d?):?(?<minutes>\d\d)?)?$/;
/** A weekday, the ending of "13th", and the small words of "13 de junio de 2025", "at 8:55" and "um 20:55 Uhr". */
const FILLER = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? |(?<=\d)(?:st|nd|rd|th)\b| (?:de|of|at|um|à)(?= )| uhr\b/g;

/** The languages whose headings are recognised too. */
const MONTH_NAMES = ['en', 'es', 'de', 'fr'].flatMap((language) => {
  const { format } = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
  return Array.from({ length: 12 }, (_, i) => ({ name: format(Date.UTC(2000, i)).toLowerCase(), month: i + 1 }));
});
/** The only usual abbreviation that isn't the beginning of its month's name. */
const GERMAN_MARCH = 'mrz';
const ABBREVIATION_LETTERS_MIN = 3;
/** Two-digit years from this one onwards are in the twentieth century. */
const CENTURY_PIVOT = 70;

const twoDigits = (value: number | string): string => String(value).padStart(2, '0');

/** @returns NaN unless the text is a number, or the name or abbreviation of exactly one month */
function monthOf(text: string): number {
  if (/^\d/.test(text) || text.length < ABBREVIATION_LETTERS_MIN) return Number(text);
  if (text === GERMAN_MARCH) return 3;

  const [first, ...others] = MONTH_NAMES.filter(({ name }) => name.startsWith(text));
  return first && others.every(({ month }) => month === first.month) ? first.month : NaN;
}

/** Whether a day such as 2025-02-28 exists. `Date` alone would read 31 February as 3 March. */
export const isCalendarDay = (iso: string): boolean => new Date(`${iso}T00:00Z`).getUTCDate() === Number(iso.slice(-2));

/** @returns undefined if the calendar has no such day */
function isoDay({ year = '', month = '', day = '' }: DateParts): string | undefined {
  const century = Number(year) < CENTURY_PIVOT ? '20' : '19';
  const iso = `${year.length === 2 ? century : ''}${year}-${twoDigits(monthOf(month))}-${twoDigits(day)}`;
  return isCalendarDay(iso) ? iso : undefined;
}

function isoClock(text: string): string | undefined {
  const clock = CLOCK.exec(text)?.groups;
  const zone = clock && ZONE.exec(clock.zone ?? '')?.groups;
  if (!clock || !zone) return undefined;
  const { minute, second = '00', half } = clock;
  const hour = half ? (Number(clock.hour) % 12) + (half === 'p' ? 12 : 0) : Number(clock.hour);
  const { sign = '+', hours = '00', minutes = '00' } = zone;
  return `${twoDigits(hour)}:${minute}:${second}${sign}${twoDigits(hours)}:${minutes}`;
}

/** Converts a date, with or without a time, that can have only one meaning. Any other text is returned as it is. */
export function toIso(text: string): string {
  const plain = text.normalize('NFKC').toLowerCase().replace(FILLER, '');
  const parts: DateParts | undefined = CLEAR_DATES.map((form) => form.exec(plain)).find(Boolean)?.groups;
  const day = parts && isoDay(parts);
  if (!day) return text;
  if (!parts.rest) return day;
  const clock = isoClock(parts.rest);
  return clock ? `${day}T${clock}` : text;
}

/** Whether a date, such as 01/02/2024, needs an order of day and month. */
export const isNumericDate = (text: string): boolean => NUMERIC_DATE.test(text);

function readAs(order: DateOrder, text: string): string | undefined {
  const [, first, second, year, rest = ''] = NUMERIC_DATE.exec(text) ?? [];
  const day = isoDay(order === 'dayFirst' ? { year, month: second, day: first } : { year, month: first, day: second });
  return day && day + rest;
}

/** The order that a numeric date proves, as 13/06/2025 does and 01/02/2024 doesn't. */
export function orderShownBy(text: string): DateOrder | undefined {
  const [order, other] = (['dayFirst', 'monthFirst'] as const).filter((one) => readAs(one, text));
  return other ? undefined : order;
}

/** Rewrites a numeric date with its year first. If its column shows no order, dots put the day first. Otherwise, that
 *  only works for a date such as 05/05/2024.
 *  @param shown the orders that the dates of its column prove */
export function withYearFirst(text: string, shown: ReadonlySet<DateOrder>): string {
  const usual = shown.size === 0 && DOTTED_DATE.test(text) ? 'dayFirst' : undefined;
  const order = shown.size === 1 ? [...shown][0] : usual;
  const date = readAs(order ?? 'dayFirst', text);
  return date && (order || date === readAs('monthFirst', text)) ? date : text;
}

const NUMBER = /^\d+(?:[.,]\d+)?$/;
/** A spreadsheet counts days from here, and the time of day is the fraction. */
const DAY_ZERO = Date.UTC(1899, 11, 30);
const DAY_SECONDS = 86_400;
/** The years 1990 to 2049. No year, Unix time or song's length in seconds lies between these. */
const DAY_NUMBER_MIN = 32_874;
const DAY_NUMBER_END = 54_789;

const numberIn = (text: string): number => (NUMBER.test(text) ? Number(text.replace(',', '.')) : NaN);

export const isDayNumber = (text: string): boolean =>
  numberIn(text) >= DAY_NUMBER_MIN && numberIn(text) < DAY_NUMBER_END;

/** Whether a number shows that its column counts something else than days, such as milliseconds. 0 is a placeholder. */
export const isOtherNumber = (text: string): boolean => numberIn(text) > 0 && !isDayNumber(text);

/** Converts a spreadsheet's day number to ISO 8601. A whole number is a day without a time. */
export function fromDayNumber(text: string): string {
  const days = numberIn(text);
  const iso = new Date(DAY_ZERO + Math.round(days * DAY_SECONDS) * 1_000).toISOString();
  return Number.isInteger(days) ? iso.slice(0, iso.indexOf('T')) : iso;
}
