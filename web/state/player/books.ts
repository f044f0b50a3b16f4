// Tells which recordings resume, and which files belong to one book.
import type { SongJson } from '../../../lib/api/songs.ts';
import { LONG_MS } from '../../../lib/playback/resumable.ts';
import { isAudiobook } from './bookmarks.ts';

/** Whether a recording continues where its listener stopped. */
export const resumes = (song: SongJson | undefined): boolean =>
  song !== undefined && (song.durationMs >= LONG_MS || isAudiobook(song));

export const isSameBook = (a: SongJson, b: SongJson): boolean =>
  a.albumId !== null && a.albumId === b.albumId && isAudiobook(a) && isAudiobook(b);

/** Whether two files are heard as one text. A podcast's episodes aren't, and each has a place of its own. */
export const isContinuous = (a: SongJson, b: SongJson): boolean =>
  isSameBook(a, b) && !a.genre.some((genre) => /^podcasts?$/i.test(genre));
