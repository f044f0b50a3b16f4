// Playlist files of this machine as the HTTP server needs them; peer/library/playlist-files.ts provides them.
import type { SongId } from '../../lib/ids.ts';
import type { PlaylistEntry } from '../user-data/playlists/files/entries.ts';

export interface ApiPlaylistFiles {
  /** Paths of the playlist files in the music folders. */
  offered(): Promise<string[]>;
  /** Content of one of these files. Throws NOT_FOUND for any other file. */
  read(path: string): Promise<Uint8Array>;
  /** Finds the song for each entry; undefined if nobody has it.
   *  @param folder folder of the playlist file, if it is on this machine */
  match(entries: readonly PlaylistEntry[], folder?: string): Promise<readonly (SongId | undefined)[]>;
  /** Path of a song on this machine; undefined if the song is not here. */
  pathOf(song: SongId): Promise<string | undefined>;
}
