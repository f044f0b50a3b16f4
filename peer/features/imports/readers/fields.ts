// Turns the untrusted values of an export into the fields of records.
import { PeerError } from '../../../../lib/errors.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import type { WallClock } from '../../../../lib/time.ts';
import type { ImportedSong } from './records.ts';
import { isCalendarDay, isNumericDate, toIso } from './written-dates.ts';

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};

/** A substring keeps its whole chunk of the file in memory, and a copy doesn't. */
const copied = (text: string): string => Buffer.from(text).toString();

export const textField = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? copied(tidy(String(value))) : '';

/** A table cell with one or more artists. */
export const creditField = (cell: string): string => textField(cell.replaceAll('\\,', ',').replace(/; ?/g, ', '));

/** Thousands separators, as a spreadsheet adds them. */
const GROUPED = /^\d{1,3}(?:[,.'\s]\d{3})+$/;

/** A positive whole number, or else 0. */
export function countField(value: unknown): number {
  const text = typeof value === 'string' ? value.normalize('NFKC').trim() : undefined;
  const plain = text && (GROUPED.test(text) ? text.replace(/\D/g, '') : text.replace(',', '.'));
  const count = Math.round(typeof value === 'number' ? value : Number(plain));
  return Number.isSafeInteger(count) && count > 0 ? count : 0;
}

/** As seconds this is the year 5138, and as milliseconds 1973, so it tells the two apart. */
const SECONDS_MAX = 1e11;
/** A number with fewer digits than Unix time, which may be a year or a length. */
const SMALL_NUMBER = /^[1-9]\d{0,7}(?:[.,]\d+)?$/;
/** Unix time, or an empty cell. A spreadsheet may write it with an exponent, which needs seven decimals or more,
 *  because fewer have rounded away the minutes. */
const UNIX_TIME = /^(?:\d+(?:[.,]\d+)?|\d[.,]\d{7,}e\+\d\d?)?$/i;
const ISO_TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/;
/** Digits such as 20250231 are meant as a date, even if there is no such day. */
const COMPACT_DATE = /^(?:19|20)\d{6}$/;

/** Most exports use ISO 8601, which needs no conversion. */
const dateText = (text: string): string => (ISO_TIME.test(text) ? text : toIso(text));

/** Reads Unix time, or a date that can have only one meaning. A time without a zone is in UTC.
 *  @returns 0 if the time is left empty, and NaN if it can't be read */
function parseTime(value: unknown): WallClock {
  const text = dateText(tidy(String(value ?? '')).normalize('NFKC'));
  const [, day, time = '00:00', zone = 'Z'] = ISO_TIME.exec(text) ?? [];
  if (day !== undefined) return isCalendarDay(day) ? Date.parse(`${day}T${time}${zone}`) : NaN;

  if (COMPACT_DATE.test(text) || (!UNIX_TIME.test(text) && !GROUPED.test(text))) return NaN;
  const count = countField(value);
  return count < SECONDS_MAX ? count * 1_000 : count;
}

export const isSmallNumber = (text: string): boolean => SMALL_NUMBER.test(dateText(text));

export function timeField(value: unknown): WallClock | undefined {
  const time = parseTime(value);
  return time > 0 ? time : undefined;
}

/** A play is worthless without its time, so one that can't be read is reported. A spreadsheet may have written
 *  01/02/2024, which is a different day in different countries.
 *  @returns 0 if the time is left empty, or is a placeholder such as "-" @throws PeerError BAD_FILE */
export function playTimeField(value: unknown): WallClock {
  const time = parseTime(value);
  if (!Number.isNaN(time)) return time;
  if (/\d/.test(String(value))) throw unclearTime(value);
  return 0;
}

export function unclearTime(value: unknown): PeerError {
  const advice = 'use the original export, or write times like 2025-06-13 00:55';
  const text = textField(value).slice(0, 40);
  const reason = isNumericDate(text) ? ", because the file doesn't settle whether days or months come first" : '';
  return new PeerError('BAD_FILE', `the time "${text}" is unclear${reason}; ${advice}`);
}

type RawSong = Partial<Record<'album' | 'artist' | 'durationMs' | 'title' | 'track', unknown>> & {
  readonly path?: string | undefined;
};

/** @returns undefined if there is neither a title nor a path, as for a podcast in a history */
export function songOf(raw: RawSong): ImportedSong | undefined {
  const [title, artist, album] = [raw.title, raw.artist, raw.album].map(textField);
  const track = countField(raw.track);
  const durationMs = countField(raw.durationMs);
  if (!title && !raw.path) return undefined;
  return {
    ...(raw.path && { path: copied(raw.path) }),
    ...(title && { title }),
    ...(artist && { artist }),
    ...(album && { album }),
    ...(track > 0 && { track }),
    ...(durationMs > 0 && { durationMs }),
  };
}

/** Whether a date added is given, but can't be read. Its song is imported without it. */
export const isUnclearDate = (cell: string): boolean => isSmallNumber(cell) || Number.isNaN(parseTime(cell));

/** A date without a time is read as noon UTC, which is the same day in nearly every time zone. */
export function withDateAdded<Song extends ImportedSong | undefined>(song: Song, date: unknown): Song {
  const text = dateText(textField(date));
  if (isSmallNumber(text)) return song;
  const addedAt = timeField(text.replace(/^\d{4}-\d\d-\d\d$/, '$&T12:00'));
  return song && addedAt ? { ...song, addedAt } : song;
}
