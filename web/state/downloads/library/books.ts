// Tells downloaded books from music, and adds the listener's progress as a computer does.
import type { AlbumJson } from '../../../../lib/api/library.ts';
import { isAudiobookGenre } from '../../../../lib/playback/resumable.ts';
import type { StoredLibrary } from './library.ts';
import type { Listener } from './listener.ts';

export const isStoredBook = (library: StoredLibrary, id: string): boolean =>
  library.tracksOf(id).every(({ genre }) => genre.some(isAudiobookGenre));

export const hasOnlyBooks = (library: StoredLibrary, artist: string): boolean =>
  library.albumsBy(artist).every(({ id }) => isStoredBook(library, id)) &&
  library.otherSongsBy(artist).every(({ albumId }) => albumId && isStoredBook(library, albumId));

export function unfinishedFirst(
  library: StoredLibrary,
  books: readonly AlbumJson[],
  { progressOf }: Listener,
): AlbumJson[] {
  const all = books.map((book) => {
    const progress = progressOf?.(library.tracksOf(book.id));
    return progress?.isBegun ? { ...book, leftMs: progress.leftMs } : book;
  });
  return [...all.filter(({ leftMs }) => leftMs), ...all.filter(({ leftMs }) => !leftMs)];
}
