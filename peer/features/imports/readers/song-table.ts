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
import { tableReader } from './table.ts';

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
const MARKDOWN_RULE = /^:?-{2,}:?$/;

/** "Artist Name 1" becomes "artistname", unlike "Artist Name 2". "Track #" stays different from "Track". */
const headingOf = (cell: string): string =>
  cell
    .normalize('NFKD')
    .toLowerCase()
    .replace(/^master_metadata|[^a-z02-9#]/g, '');

function playOf(song: ImportedSong, row: Record<'time' | 'clock' | 'end' | 'listenedMs', string>): ImportRecord {
  if (isSmallNumber(row.time)) throw unclearTime(row.time);
  const time = playTimeField(`${row.time} ${row.clock}`);
  if (!time || !row.listenedMs) return playRecord(song, time);

  const listenedMs = countField(row.listenedMs.replace(/ms$/, ''));
  if (listenedMs < PLAY_MIN_MS) return leftOut('short');
  return { type: 'play', song, at: row.end ? time - listenedMs : time, listenedMs };
}

export const songTable: Reader = tableReader({
  format: 'Table',
  layoutOf(row, _next, { following }) {
    const headings = row.map(headingOf);
    const has = (column: number, value: RegExp): boolean => following.some((cells) => value.test(cells[column] ?? ''));
    const find = (field: keyof typeof HEADINGS, fits = (_column: number) => true): number =>
      HEADINGS[field].map((name) => headings.findIndex((one) => name.test(one))).find((at) => at >= 0 && fits(at)) ??
      -1;

    // "Track" may also head the track numbers.
    const title = find('title', (at) => headings[at] !== 'track' || following.length === 0 || has(at, /[^\d/]/));
    const artist = find('artist');
    if (title < 0 || artist < 0) return undefined;

    // A date alone may be that of a release, and a time alone the length of a song.
    const clock = headings.indexOf('time');
    // Before a date, "Time" usually heads the lengths, so it takes more to be read as the time of day.
    const isSurelyClock = has(clock, /^(?:1[2-9]|2\d):|[ap]/i) && !has(clock, /^\d:\d\d$/);
    const hasClock = (at: number): boolean =>
      (clock === at + 1 || (clock === at - 1 && isSurelyClock)) && !has(at, MOMENT) && has(clock, CLOCK);

    const end = find('end', (at) => has(at, MOMENT));
    const time =
      [end, find('start'), find('date', (at) => has(at, MOMENT) || hasClock(at))].find((at) => at >= 0) ?? -1;

    const times = { time, end, clock: time >= 0 && hasClock(time) ? clock : -1, listenedMs: find('listenedMs') };
    const others = { list: find('list'), isPrivate: headings.indexOf('incognitomode'), surplus: row.length };
    const columns = { title, artist, album: find('album'), addedAt: find('addedAt'), ...times, ...others };
    return { columns, headings: row, isGuess: true, mayBeTyped: true };
  },
  async *read(rows, fileName, columns) {
    const playlists = new Map<string, ImportedSong[]>();
    let count = 0;
    for await (const row of rows) {
      if (MARKDOWN_RULE.test(row.title) && MARKDOWN_RULE.test(row.artist)) continue;
      if (row.surplus) {
        const problem = `the row of "${textField(row.title).slice(0, 40)}" has more cells than there are headings`;
        throw new PeerError('BAD_FILE', `${problem}; put quotes around names that contain commas`);
      }

      const song = withDateAdded(songOf({ ...row, artist: creditField(row.artist) }), row.addedAt);
      if (!song?.artist) yield leftOut('incomplete');
      else if (/^(?:true|1)$/i.test(row.isPrivate)) yield leftOut('private');
      else if (columns.time >= 0) yield playOf(song, row);
      else {
        if (isUnclearDate(row.addedAt)) yield { type: 'droppedDate' };
        if (++count > IMPORT_SONGS_MAX) refuseMoreThan(IMPORT_SONGS_MAX, 'songs');
        const name = textField(row.list || nameOf(fileName)).normalize();
        if (!playlists.get(name)?.push(song)) playlists.set(name, [song]);
      }
    }

    for (const [name, songs] of playlists) {
      if (!LIKED.test(name.replaceAll('_', ' '))) yield { type: 'playlist', name, songs };
      else for (const { addedAt, ...song } of songs) yield { type: 'like', song, at: addedAt };
    }
  },
});
