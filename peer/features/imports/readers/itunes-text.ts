// Reads a playlist that iTunes or Apple Music exported as text.
import { nameOf } from '../../../user-data/playlists/files/entries.ts';
import { pathIn } from '../../../user-data/playlists/files/location.ts';
import { type ImportedSong, leftOut } from './records.ts';
import { countField, songOf, textField } from './fields.ts';
import { addSong } from './song-list.ts';
import type { Reader } from './source.ts';
import { columnOf, tableReader } from './table.ts';

/** The number of columns before and after iTunes added four for classical music. They come before the length, so that
 *  column and the later ones are counted from the end of the row. */
const WIDTHS = [27, 31];

/** A spreadsheet's sum, or the end of a pasted code block. */
const FOOTER = /^(?:total|```)$/i;

/** Older Macs write "Disk:Users:ann:Music:Song.mp3". */
const pathOf = (location: string): string | undefined =>
  pathIn(/[\\/]/.test(location) ? location : location.replaceAll(':', '/'));

export const itunesText: Reader = tableReader({
  format: 'iTunes playlist',
  layoutOf(row, next, { delimiter }) {
    const columns = {
      title: columnOf(row, 'name'),
      artist: columnOf(row, 'artist'),
      album: columnOf(row, 'album'),
      seconds: columnOf(row, 'time'),
      track: columnOf(row, 'tracknumber'),
      location: columnOf(row, 'location'),
    };
    if (columns.title >= 0 && columns.artist >= 0 && columns.location >= 0) {
      const mayBeTyped = columns.seconds < 0 || columns.track < 0;
      return { columns, isGuess: mayBeTyped, mayBeTyped };
    }
    // Headings are in the computer's language, but their order is fixed.
    const width = row.length;
    const isTranslated =
      WIDTHS.includes(width) && row.every((cell) => /^\D+$/.test(cell)) && countField(next[width - 20]) > 0;
    if (!isTranslated) return undefined;
    const isGuess = delimiter !== '\t' || !/^$|[\\/:]/.test(next[width - 1] ?? '');
    return {
      columns: { title: 0, artist: 1, album: 3, seconds: width - 20, track: width - 17, location: width - 1 },
      isGuess,
    };
  },
  async *read(rows, fileName) {
    const songs: ImportedSong[] = [];
    for await (const row of rows) {
      if (FOOTER.test(row.title) && !row.artist && !row.location) continue;
      const song = songOf({ ...row, durationMs: countField(row.seconds) * 1_000, path: pathOf(row.location) });
      if (song) addSong(songs, song);
      else yield leftOut('incomplete');
    }
    yield { type: 'playlist', name: textField(nameOf(fileName)), songs };
  },
});
