// Reads the CSV file in which TuneMyMusic saves a whole library of Spotify, Deezer, Tidal or another service.
import { IMPORT_SONGS_MAX } from '../../../../lib/limits.ts';
import { nameOf, refuseMoreThan } from '../../../user-data/playlists/files/entries.ts';
import { creditField, songOf, textField } from './fields.ts';
import { type ImportedSong, leftOut } from './records.ts';
import type { Reader } from './source.ts';
import { columnOf, lookalikeError, tableReader } from './table.ts';

export const tuneMyMusic: Reader = tableReader({
  format: 'TuneMyMusic',
  layoutOf(row) {
    const columns = {
      title: columnOf(row, 'trackname'),
      artist: columnOf(row, 'artistname'),
      album: columnOf(row, 'album'),
      list: columnOf(row, 'playlistname'),
      type: columnOf(row, 'type'),
    };
    return Object.values(columns).includes(-1) ? undefined : { columns, isGuess: columnOf(row, 'isrc') < 0 };
  },
  async *read(rows, fileName) {
    const liked: ImportedSong[] = [];
    const playlists = new Map<string, ImportedSong[]>();
    let count = 0;
    for await (const row of rows) {
      if (++count > IMPORT_SONGS_MAX) refuseMoreThan(IMPORT_SONGS_MAX, 'songs');
      const artist = creditField(row.artist);
      const song = songOf({ ...row, artist });
      switch (row.type.toLowerCase()) {
        case 'artist':
          yield { type: 'likeArtist', artist: song?.title ?? artist };
          break;
        case 'album':
          yield { type: 'likeAlbum', artist, album: textField(row.album || row.title) };
          break;
        case 'favorite':
          if (song) liked.push(song);
          else yield leftOut('incomplete');
          break;
        case 'playlist': {
          const name = textField(row.list || nameOf(fileName)).normalize();
          if (!song) yield leftOut('incomplete');
          else if (!playlists.get(name)?.push(song)) playlists.set(name, [song]);
          break;
        }
        default:
          if (row.type || artist)
            throw lookalikeError(
              'TuneMyMusic',
              `has rows of the unknown type "${textField(row.type).slice(0, 40)}"; remove them`,
            );
          // A row with neither is a note or a sum that was added in a spreadsheet.
          yield leftOut('incomplete');
      }
    }
    // These likes have no dates, and the one that is written last is listed first.
    for (const song of liked.reverse()) yield { type: 'like', song };
    for (const [name, songs] of playlists) yield { type: 'playlist', name, songs };
  },
});
