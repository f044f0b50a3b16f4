// Collects a playlist's songs, which a record holds all at once.
import { IMPORT_SONGS_MAX } from '../../../../lib/limits.ts';
import { refuseMoreThan } from '../../../user-data/playlists/files/entries.ts';
import type { ImportedSong } from './records.ts';

/** @throws PeerError TOO_LARGE */
export function addSong(songs: ImportedSong[], song: ImportedSong): void {
  if (songs.push(song) > IMPORT_SONGS_MAX) refuseMoreThan(IMPORT_SONGS_MAX, 'songs');
}
