// Reads any table whose headings name titles and artists: as a history if it has times of plays, or else as playlists.
import { PeerError } from '../../../../lib/errors.ts';
import { IMPORT_SONGS_MAX } from '../../../../lib/limits.ts';
import { nameOf, refuseMoreThan } from '../../../user-data/playlists/files/entries.ts';
import {
  countField,
  creditField,
  isSmallNumber,
  isUnclearDate,
  playTimeField,
  songOf,
  textField,
  unclearTime,
  withDateAdded,
} from './fields.ts';
import { LIKED } from './exportify.ts';
import { type ImportedSong, type ImportRecord, leftOut, playRecord } from './records.ts';
import type { Reader } from './source.ts';
import { PLAY_MIN_MS } from './spotify.ts';
import { type Row, tableReader } from './table.ts';

/** Each field's headings, with the clearest ones first. */
const HEADINGS = {
  title: [/^(song|track)(title|name)$/, /^(title|titulo|titel|titre)$/, /^(song|track|cancion)s?$/, /^name$/],
  artist: [/^(track)?artists?(names?)?$/, /^(artist[ae]s?|interprete?|kunstler|performer|band)$/, /^albumartist/],
  album: [/^(track)?album(title|name)?$/],
  list: [/^playlist(title|name)?$/],
  addedAt: [/^(added(at|on)?|dateadded|tagtime)$/],
  listenedMs: [/^msplayed$/],
  end: [/^(endtime|ts)$/],
  start: [/^(uts|utctime|(played|listened|scrobbled)(at|on)(utc)?|dateplayed|playdate)$/],
  date: [/^(date|fecha|datum)(time)?(utc|uts)?$/, /^(timestamp|played|timeplayed)(utc|ms)?$/, /^time$/],
};

/** A date with a time other than midnight, Unix time, or a spreadsheet's day number with a fraction. */
const MOMENT = /\d.*[\sT](?!0?0:00(?!:(?!00))|12:00(?::00)?\s?a)\d\d?[:.]\d\d|^(?:\d[,.' ]?){9}|^\d{5}[.,]\d|\dE\+\d/i;
/** A time of day that can't be the length of a song, as 3:35 can. */
const CLOCK = /^\d\d:|^\d:[\d:]+\s?[ap]/i;
/** A time from 12:00 on, or one with AM or PM. */
const UNMISTAKABLE_CLOCK = /^(?:1[2-9]|2\d):|[ap]/i;
const SONG_LENGTH = /^\d:\d\d$/;
const NOT_A_TRACK_NUMBER = /[^\d/]/;
const MARKDOWN_RULE = /^:?-{2,}:?$/;

/** "Artist Name 1" becomes "artistname", unlike "Artist Name 2". "Track #" stays different from "Track". */
const headingOf = (cell: string): string =>
  cell
    .normalize('NFKD')
    .toLowerCase()
    .replace(/^master_metadata|[^a-z02-9#]/g, '');

/** Reads a row of a history. `end` is filled if the row's time is the end of the play rather than its start. */
function playOf(song: ImportedSong, row: Record<'time' | 'clock' | 'end' | 'listenedMs', string>): ImportRecord {
  // Day numbers are dates by now. Another small number may be a year or a length, so it is refused rather than guessed.
  if (isSmallNumber(row.time)) throw unclearTime(row.time);
  const time = playTimeField(`${row.time} ${row.clock}`);
  // A placeholder such as NULL or #N/A leaves the length unknown, like an empty cell, and doesn't make the play short.
  if (!time || !/\p{Nd}/u.test(row.listenedMs)) return playRecord(song, time);

  const listenedMs = countField(row.listenedMs.replace(/ms$/, ''));
  if (listenedMs < PLAY_MIN_MS) return leftOut('short');
  return { type: 'play', song, at: row.end ? time - listenedMs : time, listenedMs };
}

/** Finds a table's columns by their headings and a sample of the rows below. A missing column has the index -1. */
class Columns {
  readonly #headings: readonly string[];
  readonly #sample: readonly Row[];

  constructor(headingRow: Row, sample: readonly Row[]) {
    this.#headings = headingRow.map(headingOf);
    this.#sample = sample;
  }

  headed(heading: string): number {
    return this.#headings.indexOf(heading);
  }

  /** The column with the clearest of a field's headings, among those whose values fit. */
  find(field: keyof typeof HEADINGS, fits = (_column: number) => true): number {
    const candidates = HEADINGS[field].map((pattern) => this.#headings.findIndex((heading) => pattern.test(heading)));
    return candidates.find((column) => column >= 0 && fits(column)) ?? -1;
  }

  hasValue(column: number, pattern: RegExp): boolean {
    return this.#sample.some((cells) => pattern.test(cells[column] ?? ''));
  }

  /** "Track" may also head the track numbers. */
  holdsTrackNumbers(column: number): boolean {
    return this.#headings[column] === 'track' && this.#sample.length > 0 && !this.hasValue(column, NOT_A_TRACK_NUMBER);
  }
}

/** Finds the columns that say when a song was played. `time` is -1 if the table is not a history. `end` is the same
 *  column if it holds the ends of plays, and `clock` is set if the time of day has a column of its own. */
function timeColumnsOf(columns: Columns): Record<'time' | 'end' | 'clock', number> {
  const hasMoments = (column: number): boolean => columns.hasValue(column, MOMENT);

  const clock = columns.headed('time');
  // Before a date, "Time" usually heads the lengths, so it takes more to be read as the time of day.
  const isSurelyClock = columns.hasValue(clock, UNMISTAKABLE_CLOCK) && !columns.hasValue(clock, SONG_LENGTH);
  const hasClockBeside = (date: number): boolean => {
    const isBeside = clock === date + 1 || (clock === date - 1 && isSurelyClock);
    return isBeside && !hasMoments(date) && columns.hasValue(clock, CLOCK);
  };

  const end = columns.find('end', hasMoments);
  const start = columns.find('start');
  // A date alone may be that of a release, and a time alone the length of a song.
  const date = columns.find('date', (column) => hasMoments(column) || hasClockBeside(column));
  const time = [end, start, date].find((column) => column >= 0) ?? -1;

  return { time, end, clock: time >= 0 && hasClockBeside(time) ? clock : -1 };
}

export const songTable: Reader = tableReader({
  format: 'Table',
  layoutOf(row, _next, { following }) {
    const table = new Columns(row, following);
    const title = table.find('title', (column) => !table.holdsTrackNumbers(column));
    const artist = table.find('artist');
    if (title < 0 || artist < 0) return undefined;

    const columns = {
      title,
      artist,
      album: table.find('album'),
      addedAt: table.find('addedAt'),
      ...timeColumnsOf(table),
      listenedMs: table.find('listenedMs'),
      list: table.find('list'),
      isPrivate: table.headed('incognitomode'),
      // This column lies beyond the last heading, so it is only filled in a row with too many cells.
      surplus: row.length,
    };
    return { columns, headings: row, isGuess: true, mayBeTyped: true };
  },
  async *read(rows, fileName, columns) {
    const isHistory = columns.time >= 0;
    const playlists = new Map<string, ImportedSong[]>();
    let count = 0;

    for await (const row of rows) {
      // A Markdown table has a row of dashes below its headings.
      if (MARKDOWN_RULE.test(row.title) && MARKDOWN_RULE.test(row.artist)) continue;
      if (row.surplus) {
        const problem = `the row of "${textField(row.title).slice(0, 40)}" has more cells than there are headings`;
        throw new PeerError('BAD_FILE', `${problem}; put quotes around names that contain commas`);
      }

      const song = withDateAdded(songOf({ ...row, artist: creditField(row.artist) }), row.addedAt);
      if (!song?.artist) yield leftOut('incomplete');
      else if (/^(?:true|1)$/i.test(row.isPrivate)) yield leftOut('private');
      else if (isHistory) yield playOf(song, row);
      else {
        if (isUnclearDate(row.addedAt)) yield { type: 'droppedDate' };
        if (++count > IMPORT_SONGS_MAX) refuseMoreThan(IMPORT_SONGS_MAX, 'songs');
        const name = textField(row.list || nameOf(fileName)).normalize();
        const songs = playlists.getOrInsert(name, []);
        songs.push(song);
      }
    }

    for (const [name, songs] of playlists) {
      const isLikedSongs = LIKED.test(name.replaceAll('_', ' '));
      if (isLikedSongs) for (const { addedAt, ...song } of songs) yield { type: 'like', song, at: addedAt };
      else yield { type: 'playlist', name, songs };
    }
  },
});
