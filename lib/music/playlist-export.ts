// Exports a playlist as M3U8, for the command and the web app alike.
import type { ItemJson } from '../api/playlists.ts';
import type { SongId } from '../ids.ts';
import { writeM3u8 } from './m3u8.ts';
import type { PlaylistEntry } from './playlist-entry.ts';

export interface ExportedPlaylist {
  readonly text: string;
  /** The number of songs without a path, which other players skip. Our own import finds them by their ids. */
  readonly skipped: number;
}

/** @param paths the real paths of songs, by their ids. No other path is written, because a guess is usually wrong. */
export function exportPlaylist(
  { name, items }: { readonly name: string; readonly items: readonly ItemJson[] },
  paths: ReadonlyMap<string, string>,
): ExportedPlaylist {
  const entries = items.map(({ songId, song, called, missing }): PlaylistEntry => {
    const path = paths.get(songId);
    const { title = '', artist = '', album = '', durationMs = 0 } = song ?? called ?? missing ?? {};
    return {
      title,
      artist,
      album,
      durationMs,
      ...(song && { songId: song.id as SongId }),
      ...(path !== undefined && { path }),
    };
  });

  return { text: writeM3u8({ name, entries }), skipped: entries.filter(({ path }) => path === undefined).length };
}
