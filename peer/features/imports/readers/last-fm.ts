// Reads Last.fm and Libre.fm histories as the usual export tools save them, and the logs of portable players.
import type { WallClock } from '../../../../lib/time.ts';
import { type ImportRecord, leftOut, playRecord } from './records.ts';
import { countField, fieldsOf, playTimeField, songOf } from './fields.ts';
import { isJsonWith, jsonItems } from './json.ts';
import { headOf, type Reader } from './source.ts';
import { columnOf, tableReader } from './table.ts';

type Scrobble = Record<'album' | 'artist' | 'time' | 'title', string>;

function playOf(row: Scrobble & { readonly durationMs?: number }): ImportRecord {
  const song = songOf(row);
  return playRecord(song, song ? playTimeField(row.time) : 0);
}

async function* playsOf(rows: AsyncIterable<Scrobble>): AsyncGenerator<ImportRecord> {
  for await (const row of rows) yield playOf(row);
}

/** The notation of Last.fm's own times, by which its exports are recognised. */
const LAST_FM_TIME = /^\d\d? [a-z]{3} \d{4},? \d\d?:\d\d$/i;
/** A "time" that is really a song's length: in seconds, in milliseconds, or like 3:35. It also matches a time of day
 *  without a date, which is no Last.fm time either. */
const SONG_LENGTH = /^(?:[1-9]\d{1,6}(?:\.\d+)?|\d\d?(?::\d\d)+(?:\s?[ap]\.?m\.?)?)$/i;

export const lastFmCsv: Reader = tableReader({
  format: 'Last.fm',
  layoutOf(row, next) {
    const unixTime = columnOf(row, 'uts');
    const columns = {
      artist: columnOf(row, 'artist'),
      album: columnOf(row, 'album'),
      title: columnOf(row, 'track'),
      time: unixTime >= 0 ? unixTime : columnOf(row, 'time', 'utctime'),
    };
    if (columns.artist < 0 || columns.title < 0 || columns.time < 0) return undefined;
    if (unixTime >= 0) return { columns, isGuess: false };
    const time = next[columns.time] ?? '';
    const isGuess = !/^\d*$/.test(time) && !LAST_FM_TIME.test(time);
    return { columns, isLookalike: SONG_LENGTH.test(time), isGuess, mayBeTyped: isGuess };
  },
  read: playsOf,
});

/** A date and a time in any notation, so that one which can't be read is reported as such. */
const DATE_AND_TIME = /^(?:\d{1,4}\.?[ ./-][\p{L}\d]{1,10}\.?|\w{3,9} \d\d?,)[ ./-]\d{1,4},?[ T]\d\d?:\d\d/u;

/** Reads a CSV file without headings, whose columns are the artist, album, title and time. */
export const lastFmPlainCsv: Reader = tableReader({
  format: 'Last.fm',
  layoutOf: (row, _next, { previous }) =>
    DATE_AND_TIME.test(row[3] ?? '') && row.slice(4).every((cell) => cell === '')
      ? {
          columns: { artist: 0, album: 1, title: 2, time: 3 },
          isData: true,
          // The original has no headings, so any that there are may give the columns another meaning.
          headings: previous[3] ? previous : undefined,
          mayBeTyped: Boolean(previous[3]),
          isGuess: Boolean(previous[3]) || !LAST_FM_TIME.test(row[3] ?? ''),
        }
      : undefined,
  read: playsOf,
});

/** The API gives a name as `#text`, or as `name` in its extended form. */
const nameIn = (value: unknown): unknown => fieldsOf(value)['#text'] ?? fieldsOf(value).name ?? value;

export const lastFmJson: Reader = {
  format: 'Last.fm',
  recognises: (head) => isJsonWith(head, 'track', 'artist', 'uts'),
  async *read(source) {
    const paths = ['$.*.track.*', '$.*.recenttracks.track.*', '$.track.*'];
    for await (const { item } of jsonItems(source, paths)) {
      const song = songOf({ title: item.name, artist: nameIn(item.artist), album: nameIn(item.album) });
      yield playRecord(song, playTimeField(fieldsOf(item.date).uts));
    }
  },
};

/** A player without a time zone logs its local time as if it were UTC. This computer's zone is the best guess. */
const fromLocalTime = (at: WallClock): WallClock => new Date(new Date(at).toISOString().slice(0, -1)).getTime();

/** Reads the rows of a portable player's log. The `rating` is L for listened, or S for skipped. */
const scrobblerRows: Reader = tableReader({
  format: 'Scrobbler log',
  layoutOf: (row, _next, { delimiter }) =>
    /^[LS]$/.test(row[5] ?? '') && countField(row[6]) > 0
      ? {
          columns: { artist: 0, album: 1, title: 2, seconds: 4, rating: 5, time: 6 },
          isData: true,
          isGuess: delimiter !== '\t',
        }
      : undefined,
  async *read(rows) {
    for await (const row of rows)
      if (row.rating === 'S') yield leftOut('short');
      else if (row.rating !== 'L' || row.artist === '<Untagged>') yield leftOut('incomplete');
      else yield playOf({ ...row, durationMs: countField(row.seconds) * 1_000 });
  },
});

export const scrobblerLog: Reader = {
  ...scrobblerRows,
  async *read(source, upload) {
    const isLocal = (await headOf(source)).includes('#TZ/UNKNOWN');
    for await (const record of scrobblerRows.read(source, upload))
      yield isLocal && record.type === 'play' ? { ...record, at: fromLocalTime(record.at) } : record;
  },
};
