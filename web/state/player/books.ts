// Tells which files belong to one book.
import type { SongJson } from '../../../lib/api/songs.ts';
import { isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { isAudiobook } from './bookmarks.ts';

export const isSameBook = (a: SongJson, b: SongJson): boolean =>
  a.albumId !== null && a.albumId === b.albumId && isAudiobook(a) && isAudiobook(b);

/** Whether two files are heard as one text. A podcast's episodes aren't, and each has a place of its own. */
export const isContinuous = (a: SongJson, b: SongJson): boolean => isSameBook(a, b) && !a.genre.some(isPodcastGenre);
