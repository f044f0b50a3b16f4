// Release dates and years, from dates as taggers, shops and people write them.
import { type NativeTags, tagNames } from './native-tags.ts';

const DATE = tagNames('DATE TDRC TDRV ©day WM/Year YEAR TYER TYE TDR ICRD DISCOGS_RELEASED DATE_RECORDED');
const RELEASE_DATE = tagNames('RELEASEDATE TDRL DATE_RELEASED RELEASETIME');
const ORIGINAL_DATE = tagNames(
  'ORIGINALDATE TDOR XDOR ORIGINALRELEASEDATE WM/OriginalReleaseTime ORIGINALYEAR TORY TOR ORIGYEAR ' +
    'WM/OriginalReleaseYear DISCOGS_DATE',
);
/** ID3v2 before 2.4 keeps day and month apart from the year, as DDMM. */
const DAY_AND_MONTH = tagNames('TDAT TDA');

const YEAR_FIRST = /^([12]\d{3})(?:[-./年] ?(\d\d?)(?!\d)(?:[-./月] ?(\d\d?)(?!\d))?|(\d\d)(\d\d))/;
const YEAR_LAST = /^(\d\d?)([-./]) ?(\d\d?)\2 ?([12]\d{3})(?!\d)/;
const YEAR = /(?<!\d)[12]\d{3}(?!\d)/;
const MONTHS = 'January February March April May June July August September October November December'
  .split(' ')
  .map((name) => new RegExp(`\\b(?:${name}|${name.slice(0, 3)})\\b`, 'i'));

/** Leaves out a month or day that no calendar has, such as the zeros in '1981-00-00'. */
function dateOf(year: string, month = 0, day = 0): string {
  if (month < 1 || month > 12) return year;
  const days = new Date(Date.UTC(Number(year), month, 0)).getUTCDate();
  const parts = day < 1 || day > days ? [month] : [month, day];
  return [year, ...parts.map((part) => String(part).padStart(2, '0'))].join('-');
}

/** "May 24, 1981" and "24 May 1981". With other words only the year is known: "℗ 1981". */
function parseWords(text: string): string | undefined {
  const year = YEAR.exec(text)?.[0];
  const month = MONTHS.findIndex((name) => name.test(text)) + 1;
  return year && dateOf(year, month, Number(/(?<![\d:])\d\d?(?![\d:])/.exec(text)?.[0] ?? 0));
}

/** @returns 'YYYY[-MM[-DD]]', with only as much as is certain; undefined for a text without a year */
export function parseDate(text: string): string | undefined {
  const first = YEAR_FIRST.exec(text);
  if (first !== null)
    return dateOf(first[1] as string, Number(first[2] ?? first[4] ?? 0), Number(first[3] ?? first[5] ?? 0));

  const last = YEAR_LAST.exec(text);
  if (last === null) return parseWords(text);

  const a = Number(last[1]);
  const b = Number(last[3]);
  const year = last[4] as string;
  if (b > 12) return dateOf(year, a, b);
  // 03/04/1981 is in March in America, and in April elsewhere. Those who write dots put the day first.
  return a > 12 || a === b || last[2] === '.' ? dateOf(year, b, a) : year;
}

export interface Dates {
  /** The first edition's year if the tags have it, so that a reissue keeps its place among an artist's albums. */
  readonly year: number;
  readonly releaseDate: string;
  readonly originalReleaseDate: string;
}

const yearOf = (date: string): number => Number(date.slice(0, 4));

export function datesOf(tags: NativeTags): Dates {
  let date = tags.parse(DATE, parseDate) ?? '';
  const [, day, month] = /^(\d\d)(\d\d)$/.exec(tags.first(DAY_AND_MONTH)) ?? [];
  if (date.length === 4 && day !== undefined) date = dateOf(date, Number(month), Number(day));

  const release = tags.parse(RELEASE_DATE, parseDate) ?? date;
  const original = tags.parse(ORIGINAL_DATE, parseDate) ?? '';

  const years = [original, date || release].map(yearOf).filter((each) => each > 0);
  const year = years.length > 0 ? Math.min(...years) : 0;
  return {
    year,
    releaseDate: release === String(year) ? '' : release,
    // An original that came after its reissue is a mistake.
    originalReleaseDate: yearOf(original) === year ? original : '',
  };
}
