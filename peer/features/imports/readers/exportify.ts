// Reads the CSV files of the two programs called Exportify. Each file is one playlist, named by the file.
import { nameOf } from '../../../user-data/playlists/files/entries.ts';
import { type ImportedSong, leftOut } from './records.ts';
import { creditField, isUnclearDate, songOf, textField, timeField, withDateAdded } from './fields.ts';
import { addSong } from './song-list.ts';
import type { Reader } from './source.ts';
import { columnOf, lookalikeError, tableReader } from './table.ts';

/** One of the programs translates its headings, but keeps the columns in this order. */
const TRANSLATED = { uri: 0, title: 1, artist: 3, album: 5, track: 11, durationMs: 12, addedAt: 18, list: -1 };
/** The name of the file with the liked songs. Browsers add "(1)" to the name of a second download. */
export const LIKED = /^liked(?: songs)?(?: ?\(\d+\))?$/i;

export const exportify: Reader = tableReader({
  format: 'Exportify',
  layoutOf(row, next) {
    const columns = {
      uri: columnOf(row, 'trackuri', 'spotifyid', 'trackid'),
      title: columnOf(row, 'trackname'),
      artist: columnOf(row, 'artistnames', 'artistname'),
      album: columnOf(row, 'albumname'),
      track: columnOf(row, 'tracknumber'),
      durationMs: columnOf(row, 'trackdurationms', 'durationms'),
      addedAt: columnOf(row, 'addedat'),
      list: columnOf(row, 'playlist', 'playlistname', 'playlistid'),
    };
    if (columns.uri >= 0 && columns.title >= 0 && columns.artist >= 0) {
      const isLookalike = columnOf(row, 'playedat', 'msplayed', 'endtime') >= 0;
      const isOriginal = columnOf(row, 'artistnames') >= 0 && columns.album >= 0;
      return { columns, isLookalike, isGuess: !isOriginal || columns.list >= 0 || columnOf(row, 'type') >= 0 };
    }
    const isTranslated = /URI/i.test(row[0] ?? '') && /URI/i.test(row[2] ?? '') && row.length > TRANSLATED.durationMs;
    const isGuess = row.length <= TRANSLATED.addedAt || !/^\d*$/.test(next[TRANSLATED.durationMs] ?? '');
    return isTranslated && (next[0] ?? 'spotify:').startsWith('spotify:')
      ? { columns: TRANSLATED, isGuess }
      : undefined;
  },
  async *read(rows, fileName) {
    const name = textField(nameOf(fileName).replaceAll('_', ' '));
    const isLiked = LIKED.test(name);
    const songs: ImportedSong[] = [];
    const lists = new Set<string>();
    for await (const row of rows) {
      if (lists.add(row.list).size > 1)
        throw lookalikeError('Exportify', 'has several playlists; save each in its own file');
      const song = songOf({ ...row, artist: creditField(row.artist), durationMs: row.durationMs.replace(/ms$/, '') });
      if (row.uri.startsWith('spotify:episode:')) yield leftOut('notMusic');
      else if (!song) yield leftOut('incomplete');
      else {
        const isDropped = isUnclearDate(row.addedAt);
        if (isDropped) yield { type: 'droppedDate' };
        if (isLiked) yield { type: 'like', song, at: isDropped ? undefined : timeField(row.addedAt) };
        else addSong(songs, withDateAdded(song, row.addedAt));
      }
    }
    if (!isLiked) yield { type: 'playlist', name, songs };
  },
});
