// The description of a song in a playlist file or an import.
import type { SongId } from '../ids.ts';

/** A song, as the file describes it. Fields that the file does not have are missing. */
export interface PlaylistEntry {
  readonly advisory?: 'clean' | 'explicit';
  /** Path of the song, absolute or relative to the playlist's folder. The separators are those of the computer that
   *  wrote the file. */
  readonly path?: string;
  readonly title?: string;
  readonly artist?: string;
  readonly album?: string;
  readonly track?: number;
  readonly durationMs?: number;
  /** The song's id, which only our own exports give. */
  readonly songId?: SongId;
  /** The song's offset in its file, for a track of an album in one file. */
  readonly startMs?: number;
  /** The size of the song's file, which only music servers give. */
  readonly sizeBytes?: number;
}
