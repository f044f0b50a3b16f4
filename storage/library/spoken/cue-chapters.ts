// Relates the cue tracks of a book to its file. Release 0.9 listed the tracks, so user data, music apps and phones have
// their ids. Each keeps an unlisted entry, a chapter, which says what part of the file it is.
import type { SongId } from '../../../lib/ids.ts';
import { framesToMs } from '../../../lib/music/song.ts';
import type { Millis } from '../../../lib/time.ts';
import type { LibrarySong } from '../album-artist-genre.ts';
import type { SongTable } from '../table/song-table.ts';
import type { Span } from './cuts.ts';

export interface CueChapter {
  /** The id of the track. */
  readonly id: SongId;
  /** The id of the entry that the library lists instead. */
  readonly file: SongId;
  readonly startMs: Millis;
  readonly endMs: Millis;
  readonly isLast: boolean;
}

export function toCueChapter({ id, audio, excerpt, durationMs }: LibrarySong): CueChapter {
  const startMs = framesToMs(excerpt?.startFrames ?? 0);
  return { id, file: audio, startMs, endMs: startMs + durationMs, isLast: excerpt?.endFrames === null };
}

/** The position in the file for one in a chapter. */
export const positionInFile = ({ startMs, endMs }: Span, positionMs: Millis): Millis =>
  Math.min(startMs + positionMs, endMs);

/** The position in a chapter for one in the file. Undefined if it lies in another chapter. */
export const positionInChapter = ({ startMs, endMs }: CueChapter, positionMs: Millis): Millis | undefined =>
  positionMs >= startMs && positionMs < endMs ? positionMs - startMs : undefined;

/** The entry of a chapter's file. Any other entry stands for itself. */
export const fileOf = (table: SongTable, song: LibrarySong): LibrarySong =>
  (song.is('chapter') && table.find(song.audio)) || song;

/** The entries of a book's chapters, in order; none for any other entry. */
export function chapterEntriesOf(table: SongTable, song: LibrarySong): LibrarySong[] {
  if (!song.is('cueBook')) return [];
  const startOf = ({ excerpt }: LibrarySong): number => excerpt?.startFrames ?? 0;
  const chapters = table.ofAudio(song.audio).filter((entry) => entry.is('chapter'));
  return chapters.sort((a, b) => startOf(a) - startOf(b));
}
