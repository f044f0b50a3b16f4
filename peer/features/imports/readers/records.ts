// What the readers of other programs' exports produce. Each format has one reader, and all feed the same matcher and
// writer. A record holds only these fields, so nothing else in an export, such as an IP address, can be stored.
import type { TableHeadings } from '../../../../lib/api/imports.ts';
import type { SongId } from '../../../../lib/ids.ts';
import type { Millis, WallClock } from '../../../../lib/time.ts';
import type { LeftOutReason } from '../../../../lib/user-data/import-counts.ts';
import type { PlaylistEntry } from '../../../user-data/playlists/files/entries.ts';
import type { FileRef } from '../following/file-ref.ts';

/** A song as another program describes it. Texts are tidied, and what the export doesn't say is left out. */
export interface ImportedSong extends PlaylistEntry {
  /** Set if the song is known already, as for a rating in a music file's tags. */
  readonly id?: SongId;
  /** When the song was added to the playlist that lists it. */
  readonly addedAt?: WallClock;
}

export type ImportRecord =
  | {
      readonly type: 'playlist';
      readonly name: string;
      readonly description?: string;
      /** Set if the other program says so. */
      readonly isPrivate?: boolean;
      /** Set for a playlist file, which can be followed. */
      readonly file?: FileRef;
      readonly songs: readonly ImportedSong[];
    }
  | { readonly type: 'like' | 'hide'; readonly song: ImportedSong; readonly at?: WallClock }
  | { readonly type: 'likeAlbum'; readonly artist: string; readonly album: string }
  | { readonly type: 'likeArtist'; readonly artist: string }
  /** From 1 to 5. */
  | { readonly type: 'rating'; readonly song: ImportedSong; readonly rating: number }
  | { readonly type: 'rateAlbum'; readonly artist: string; readonly album: string; readonly rating: number }
  | { readonly type: 'dateAdded'; readonly song: ImportedSong; readonly at: WallClock }
  /** `at` is when the play began. Spotify may have logged it `delayMs` later. */
  | {
      readonly type: 'play';
      readonly song: ImportedSong;
      readonly at: WallClock;
      readonly listenedMs?: Millis;
      readonly delayMs?: Millis;
    }
  /** Something in the export that is not imported, and is only counted. */
  | { readonly type: 'leftOut'; readonly reason: LeftOutReason }
  /** A date added that couldn't be read. Its song has a record of its own. */
  | { readonly type: 'droppedDate' }
  /** A file whose code page is a doubtful guess. */
  | { readonly type: 'unsureText'; readonly file: string }
  /** A podcast that the person follows. Older Spotify histories list its episodes like songs. */
  | { readonly type: 'podcast'; readonly name: string }
  /** For programs that keep a count but no history. */
  | { readonly type: 'playCount'; readonly song: ImportedSong; readonly count: number; readonly lastAt?: WallClock };

export const leftOut = (reason: LeftOutReason): ImportRecord => ({ type: 'leftOut', reason });

export const playRecord = (song: ImportedSong | undefined, at: WallClock): ImportRecord =>
  song && at > 0 ? { type: 'play', song, at } : leftOut('incomplete');

export interface FormatRecord {
  /** Names the format for people, such as "Spotify extended history". The same play may be in several formats. */
  readonly format: string;
  readonly record: ImportRecord;
  /** The name of the record's file, if that only resembles the format. */
  readonly guessedFile?: string;
  readonly headings?: TableHeadings | undefined;
}

/** An uploaded export. */
export interface ExportFile {
  /** Its temporary path on this computer. */
  readonly path: string;
  /** Its original name. Some formats take a playlist's name from it. */
  readonly name: string;
}
