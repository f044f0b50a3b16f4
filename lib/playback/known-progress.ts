// A person's progress as a client knows it: from `GET /api/bookmarks`, and from the songs that it has at hand.
import type { BookmarkJson, FinishedJson } from '../api/plays.ts';
import type { SongJson } from '../api/songs.ts';
import type { WallClock } from '../time.ts';
import type { Marks } from './marks.ts';
import { Progress } from './progress.ts';
import { isAudiobookGenre, type Recording, recordingWith } from './resumable.ts';

export type KnownBookmark = Pick<BookmarkJson, 'changedAtMs' | 'cueTrack' | 'jump' | 'resumeMs' | 'songIds'>;

/** The marks of each recording, under every id that it has. */
export function marksById(
  bookmarks: readonly KnownBookmark[],
  finished: readonly FinishedJson[] = [],
): ReadonlyMap<string, Marks> {
  const marks = new Map<string, Marks>();
  for (const { songIds, finishedAtMs: finishedAt, place } of finished) {
    const bookmark = place && { positionMs: place.positionMs, at: place.changedAtMs };
    for (const id of songIds) marks.set(id, { finishedAt, bookmark });
  }
  for (const { songIds, resumeMs: positionMs, changedAtMs: at, jump, cueTrack } of bookmarks) {
    for (const id of songIds) marks.set(id, { ...marks.get(id), bookmark: { positionMs, at, jump } });
    // A phone's own later place in that track comes first in the list.
    if (cueTrack && !marks.has(cueTrack.song))
      marks.set(cueTrack.song, { bookmark: { positionMs: cueTrack.resumeMs, at } });
  }
  return marks;
}

export const recordingOfSong = (song: SongJson, isSpoken = song.genre.some(isAudiobookGenre)): Recording =>
  recordingWith({
    id: song.id,
    durationMs: song.durationMs,
    isSpoken,
    genres: song.genre,
    album: song.albumId ?? undefined,
  });

/** @param recordings the files of a book count in this order */
export function knownProgress(
  marks: ReadonlyMap<string, Marks>,
  recordings: readonly Recording[],
  now: WallClock,
): Progress {
  const books = new Map<string, readonly Recording[]>();
  function partsOf(recording: Recording): readonly Recording[] {
    const { book } = recording;
    if (book === undefined) return [recording];

    const parts = books.get(book) ?? recordings.filter((one) => one.book === book);
    books.set(book, parts);
    return parts.length > 0 ? parts : [recording];
  }
  return new Progress({ marksOf: (id) => marks.get(id) ?? {}, partsOf }, now);
}
