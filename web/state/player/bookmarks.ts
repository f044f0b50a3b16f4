// This person's positions in long recordings and audiobooks. The peers save them, and so does this browser for
// the time away from home.
import { computed, effect, signal } from '@preact/signals';
import type { BookmarkJson } from '../../../lib/api/plays.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isAudiobookGenre, LONG_MS } from '../../../lib/playback/resumable.ts';
import { api, isNotFound } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, permanentName, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

const STORED = 'bookmarks';

interface Bookmark extends Pick<BookmarkJson, 'audiobook' | 'changedAtMs' | 'resumeMs' | 'songIds'> {
  /** True if it was made away from home. It applies until the peers have a newer one. */
  readonly isLocal?: boolean;
}

const listener = computed(() => `${session.value?.networkTags?.[0]}/${permanentName.value}`);
const saved = signal(storedJson<{ readonly listener: string; readonly all: readonly Bookmark[] }>(STORED));
const own = computed(() => (saved.value?.listener === listener.value ? saved.value.all : []));

const byId = (all: readonly Bookmark[]): ReadonlyMap<string, Bookmark> =>
  new Map(all.flatMap((bookmark) => bookmark.songIds.map((id) => [id, bookmark] as const)));

/** The latest first, under every id of each recording. */
const bookmarks = computed(() => byId(own.value));

/** Saves the local bookmarks, and the others unless a local one replaces them. */
function save(local: readonly Bookmark[], others: readonly Bookmark[]): void {
  const replaced = byId(local);
  const all = [...local, ...others.filter(({ songIds }) => !songIds.some((id) => replaced.has(id)))];
  if (local.length > 0) all.sort((a, b) => b.changedAtMs - a.changedAtMs);
  saved.value = { listener: listener.peek(), all };
  store(STORED, JSON.stringify(saved.peek()));
}

/** Notes the position in a long recording or an audiobook while no peer can. */
export function bookmarkLocally(song: SongJson, resumeMs: number): void {
  const audiobook = isAudiobook(song);
  if (audiobook || song.durationMs >= LONG_MS)
    save([{ songIds: [song.id], resumeMs, audiobook, changedAtMs: Date.now(), isLocal: true }], own.peek());
}

/** A song's starting position for this person; 0 for ordinary songs. An effect that calls this follows the
 *  bookmarks. */
export const resumeSeconds = (song: SongJson): number => (bookmarks.value.get(song.id)?.resumeMs ?? 0) / 1000;

export const isAudiobook = (song: SongJson | undefined): boolean =>
  bookmarks.value.get(song?.id ?? '')?.audiobook ?? song?.genre.some(isAudiobookGenre) ?? false;

/** The chapter and position at which an audiobook resumes. Undefined for music, and for a book not yet begun. */
export function resumeChapter(songs: readonly SongJson[]): { at: number; seconds: number } | undefined {
  const ids = songs.map(({ id }) => id);
  for (const [id, { audiobook, resumeMs }] of bookmarks.peek())
    if (audiobook && ids.includes(id)) return { at: ids.indexOf(id), seconds: resumeMs / 1000 };
  return undefined;
}

const read = oneAtATime(async () => {
  if (!isConnected.peek()) return;
  try {
    const { bookmarks: all } = await api('GET /api/bookmarks', { query: { profile: profile.peek() } });
    const known = byId(all);
    const isNewer = ({ isLocal, songIds: [id = ''], changedAtMs }: Bookmark): boolean =>
      isLocal === true && changedAtMs > (known.get(id)?.changedAtMs ?? 0);
    save(own.peek().filter(isNewer), all);
  } catch (error) {
    // Releases before 0.3 have no bookmarks.
    if (!isNotFound(error as Error)) throw error;
  }
});

effect(() => {
  void [changes.ownBookmarks.value, profile.value, listener.value];
  if (hasAccess.value) read();
});

// A bookmarked recording may have got a better file, or another genre.
effect(() => {
  void changes.catalog.value;
  if (bookmarks.peek().size > 0 && hasAccess.peek()) read();
});
