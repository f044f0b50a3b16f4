// Turns the untrusted values of an export into the fields of records.
import { PeerError } from '../../../lib/errors.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { ImportedSong } from './records.ts';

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
/** A number with fewer digits than Unix time, which may be a year or a spreadsheet's day number. */
export const SMALL_NUMBER = /^[1-9]\d{0,7}(?:[.,]\d+)?$/;
const ISO_TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/;
export const LAST_FM_TIME = /^\d\d? [a-z]{3} \d{4},? \d\d?:\d\d$/i;

/** Reads Unix time, ISO 8601 or "13 Jun 2025 00:55". A time without a zone is in UTC.
 *  @returns 0 if the time is left empty, and NaN if it can't be read */
function parseTime(value: unknown): WallClock {
  const text = tidy(String(value ?? ''));
  const [, day, time = '00:00', zone = 'Z'] = ISO_TIME.exec(text) ?? [];
  if (day !== undefined) return Date.parse(`${day}T${time}${zone}`);
  if (LAST_FM_TIME.test(text)) return Date.parse(`${text} UTC`);
  if (!/^(?:\d+(?:[.,]\d+)?)?$/.test(text) && !GROUPED.test(text)) return NaN;
  const count = countField(value);
  return count < SECONDS_MAX ? count * 1_000 : count;
}

export function timeField(value: unknown): WallClock | undefined {
  const time = parseTime(value);
  return time > 0 ? time : undefined;
}

/** A play is worthless without its time, so one that can't be read is reported. A spreadsheet may have written
 *  01/02/2024, which is a different day in different countries.
 *  @returns 0 if the time is left empty @throws PeerError BAD_FILE */
export function playTimeField(value: unknown): WallClock {
  const time = parseTime(value);
  if (Number.isNaN(time)) throw unclearTime(value);
  return time;
}

export function unclearTime(value: unknown): PeerError {
  const advice = 'use the original export, or write times like 2025-06-13 00:55';
  return new PeerError('BAD_FILE', `the time "${textField(value).slice(0, 40)}" is unclear; ${advice}`);
}

type RawSong = Partial<Record<'album' | 'artist' | 'durationMs' | 'title' | 'track', unknown>> & {
  readonly path?: string | undefined;
};

/** @returns undefined if there is neither a title nor a path, as for a podcast in a history */
export function songOf(raw: RawSong): ImportedSong | undefined {
  const [title, artist, album] = [raw.title, raw.artist, raw.album].map(textField);
  const [track, durationMs] = [countField(raw.track), countField(raw.durationMs)];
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

/** A date without a time is read as noon UTC, which is the same day in nearly every time zone. */
export function withDateAdded<Song extends ImportedSong | undefined>(song: Song, date: unknown): Song {
  if (SMALL_NUMBER.test(textField(date))) return song;
  const addedAt = timeField(textField(date).replace(/^\d{4}-\d\d-\d\d$/, '$&T12:00'));
  return song && addedAt ? { ...song, addedAt } : song;
}
