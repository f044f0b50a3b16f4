// Tells audiobooks from music, and gives the listener's progress in a book. A part is one file of a book, or one episode
// of a podcast.
import { computed } from '@preact/signals';
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { BookProgress as SavedProgress } from '../../../lib/playback/book-progress.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { isAudiobook, progressIn, toRecording } from '../player/bookmarks.ts';
import { current, isPlaying, position } from '../player/now.ts';
import { isMine, shown } from '../player/shared-queue.ts';
import { bookIdOf, bookSpeed, speedOfBook } from '../player/speed.ts';

export interface BookProgress extends SavedProgress {
  /** Whether the part to continue with is the one in the player. */
  readonly isLoaded: boolean;
}

export const isBook = (songs: readonly SongJson[]): boolean => songs.length > 0 && songs.every(isAudiobook);

export const onlyBooks = (albums: readonly AlbumJson[]): AlbumJson[] =>
  albums.filter(({ genres }) => genres.some(isAudiobookGenre));

const loadedBook = computed(() => (current.value && isMine(shown.value) ? bookIdOf(current.value) : undefined));

/** The time that it takes to hear this much of a book. Every time left is shown at the book's speed. */
export const listeningMs = (ms: number, albumId: string | null | undefined): number =>
  ms / (albumId === loadedBook.value ? bookSpeed.value : speedOfBook(albumId ?? ''));

/** Pages follow whole seconds. The start of a chapter still counts as that chapter when it is rounded down. */
const playedMs = computed(() => Math.round(position.value) * 1000);

/** The saved progress, moved on to what is playing. A component that calls this follows both. */
export function progressOf(songs: readonly SongJson[]): BookProgress {
  const progress = progressIn(songs);
  const loaded = isMine(shown.value) ? songs.find(({ id }) => id === current.value?.id) : undefined;
  if (loaded && isPlaying.value)
    progress.add({ recording: toRecording(loaded), positionMs: playedMs.value, isOver: false });

  const book = progress.in(songs.map(toRecording));
  return { ...book, isLoaded: loaded !== undefined && (isPlaying.value || songs[book.at] === loaded) };
}
