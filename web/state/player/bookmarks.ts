// This person's positions in long recordings and audiobooks. The peers save them.
import { effect, signal } from '@preact/signals';
import type { BookmarkJson } from '../../../lib/api/plays.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, isNotFound } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile } from '../../api/session.ts';

/** The latest first, under every id of each recording. */
const bookmarks = signal<ReadonlyMap<string, BookmarkJson>>(new Map());

/** A song's starting position for this person; 0 for ordinary songs. An effect that calls this follows the
 *  bookmarks. */
export const resumeSeconds = (song: SongJson): number => (bookmarks.value.get(song.id)?.resumeMs ?? 0) / 1000;

/** Known once the chapter has a bookmark. */
export const isAudiobook = (song: SongJson | undefined): boolean =>
  bookmarks.value.get(song?.id ?? '')?.audiobook === true;

/** The chapter and position at which an audiobook resumes. Undefined for music, and for a book not yet begun. */
export function resumeChapter(songs: readonly SongJson[]): { at: number; seconds: number } | undefined {
  const ids = songs.map(({ id }) => id);
  for (const [id, { audiobook, resumeMs }] of bookmarks.peek())
    if (audiobook && ids.includes(id)) return { at: ids.indexOf(id), seconds: resumeMs / 1000 };
  return undefined;
}

const read = oneAtATime(async () => {
  try {
    const { bookmarks: all } = await api('GET /api/bookmarks', { query: { profile: profile.peek() } });
    bookmarks.value = new Map(all.flatMap((bookmark) => bookmark.songIds.map((id) => [id, bookmark] as const)));
  } catch (error) {
    // Releases before 0.3 have no bookmarks.
    if (!isNotFound(error as Error)) throw error;
  }
});

effect(() => {
  void [changes.ownBookmarks.value, profile.value];
  if (hasAccess.value) read();
});

// A bookmarked recording may have got a better file, or another genre.
effect(() => {
  void changes.catalog.value;
  if (bookmarks.peek().size > 0 && hasAccess.peek()) read();
});
