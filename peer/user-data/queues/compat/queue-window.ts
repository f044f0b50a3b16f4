// Needed for release 0.2 and earlier.
// These releases take the songs in a session record for the whole queue, so the record holds a window onto the list.
//
// The window has 400 songs while any known computer runs such a release, and only the current song after that. An older
// speaker obeys the sleep timer a few seconds late, and only while a newer computer is online.
import type { SongId } from '../../../../lib/ids.ts';
import { QUEUE_WINDOW_SONGS_MAX } from '../../../../lib/limits.ts';
import { type EntryId, indexOfEntry } from '../../../../lib/music/queue-edits.ts';

/** The window moves when fewer songs than this are left in it, and then keeps as many behind the current one. It moves
 *  rarely because an older speaker reopens the song when its index changes. */
const WINDOW_MARGIN = 20;

/** The index of the window's first song. @param before the index at which the window started so far */
export function windowStart(
  { entries, index }: { readonly entries: readonly unknown[]; readonly index: number },
  before: number,
): number {
  const last = Math.max(0, entries.length - QUEUE_WINDOW_SONGS_MAX);
  const fits = before <= index && index < before + QUEUE_WINDOW_SONGS_MAX - WINDOW_MARGIN;
  return Math.min(last, fits ? before : Math.max(0, index - WINDOW_MARGIN));
}

/** An older computer saves its edits and its new queues alike, as a whole window. If most of the window is still there,
 *  it was an edit, and the songs outside the window stay. @returns the entries before and after the window for an edit,
 *  and nothing for a new queue */
export function outsideWindow<Entry extends { readonly id: EntryId; readonly song: SongId; readonly isAdded: boolean }>(
  entries: readonly Entry[],
  cursor: { readonly entry: EntryId; readonly window: { readonly index: number; readonly length: number } },
  songs: readonly SongId[],
): readonly Entry[][] {
  const start = Math.max(0, indexOfEntry(entries, cursor.entry) - cursor.window.index);
  const end = start + cursor.window.length;
  const now = new Set(songs);
  const kept = entries.slice(start, end).filter(({ song }) => now.has(song)).length;
  const isEdit = kept > Math.max(1, cursor.window.length / 2);
  return isEdit ? [entries.slice(0, start), entries.slice(end)] : [];
}
