// Tells audiobooks from music, and gives the listener's progress in a book. The progress comes from their bookmarks,
// and from the player while the book is loaded. A part is one file of a book, or one episode of a podcast.
import { computed } from '@preact/signals';
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { type BookPart, timeLeftIn } from '../../../lib/playback/book-progress.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { isAudiobook, isFinished, resumeChapter, resumeSeconds } from '../player/bookmarks.ts';
import { current, isPlaying, position, speed } from '../player/now.ts';
import { isMine, shown } from '../player/shared-queue.ts';

export interface BookProgress {
  /** The index of the part to continue with; -1 if everything is finished. */
  readonly at: number;
  readonly leftMs: number;
  readonly parts: readonly BookPart[];
  readonly areEpisodes: boolean;
  readonly isBegun: boolean;
  /** Whether the part to continue with is the one in the player. */
  readonly isLoaded: boolean;
  /** The player's speed while the book is in it. The time left is shown at that speed. */
  readonly speed: number;
}

export const isBook = (songs: readonly SongJson[]): boolean => songs.length > 0 && songs.every(isAudiobook);

export const onlyBooks = (albums: readonly AlbumJson[]): AlbumJson[] =>
  albums.filter(({ genres }) => genres.some(isAudiobookGenre));

/** Pages follow whole seconds. Rounding up keeps the start of a chapter inside that chapter. */
const playedMs = computed(() => Math.ceil(position.value) * 1000);

/** The index of the part that is in the player, or -1. A queue that has ended still holds its last song, which must not
 *  hide that the book is finished. */
function loadedIndex(songs: readonly SongJson[]): number {
  const song = isMine(shown.value) ? current.value : undefined;
  const index = songs.findIndex(({ id }) => id === song?.id);
  return song && index >= 0 && (isPlaying.value || (playedMs.value > 0 && !isFinished(song))) ? index : -1;
}

/** A component that calls this follows playback and the bookmarks. */
export function progressOf(songs: readonly SongJson[]): BookProgress {
  const loaded = loadedIndex(songs);
  const parts = songs.map((song, i) => ({
    durationMs: song.durationMs,
    heardMs: i === loaded ? playedMs.value : resumeSeconds(song) * 1000,
    isFinished: i !== loaded && isFinished(song),
  }));

  const isLoaded = loaded >= 0;
  const place = isLoaded ? loaded : resumeChapter(songs)?.at;
  const at = place ?? parts.findIndex((part) => !part.isFinished);

  const areEpisodes = songs.some(({ genre }) => genre.some(isPodcastGenre));
  const isBegun = place !== undefined || parts.some((part) => part.isFinished);
  const leftMs = timeLeftIn(parts, at, areEpisodes);
  return { at, leftMs, parts, areEpisodes, isBegun, isLoaded, speed: isLoaded ? speed.value : 1 };
}
