// Builds a queue from its session record and its list. The record holds a window onto the list, which is now only the
// current song. Releases before 0.3 took the window for the whole queue, so this also works out what they did to it.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { type EntryList, indexOfEntry, inserted, removed } from '../../../lib/music/queue-edits.ts';
import type { SongRelations } from '../base/song-relations.ts';
import { latestEdits, type MergedList } from './merge-list.ts';
import { toPickedSongs } from './queue-tracks.ts';
import { entriesOfSongs, NO_SOURCE, type Queue, type QueueEntry } from './queue.ts';
import { checksumOf, type Cursor, type SessionRecord } from './session-record.ts';

export interface ReadQueue {
  readonly queue: Queue;
  /** Whether the queue is the stored list. If not, it has another order, or other songs, as for cue tracks. */
  readonly isListed: boolean;
}

const songLists = new WeakMap<readonly QueueEntry[], readonly SongId[]>();

/** Cached, because every request for the list of queues reads all of them. */
function songsOf(entries: readonly QueueEntry[]): readonly SongId[] {
  return songLists.getOrInsertComputed(entries, () => entries.map(({ song }) => song));
}

function inList(list: MergedList, cursor: Cursor, index: number, window: readonly SongId[]): EntryList<QueueEntry> {
  const { entries } = list;
  const song = window[index];
  const at = entries[cursor.index]?.id === cursor.entry ? cursor.index : indexOfEntry(entries, cursor.entry);
  if (song === undefined) return { entries, index: 0 };

  if (index !== cursor.window.index) {
    // An older computer has moved on within the window.
    const guess = (at < 0 ? cursor.index : at) + index - cursor.window.index;
    const found = entries[guess]?.song === song ? guess : songsOf(entries).indexOf(song, Math.max(0, at));
    return { entries, index: found < 0 ? Math.max(0, Math.min(guess, entries.length - 1)) : found };
  }

  if (at >= 0) return { entries, index: at };
  // The song keeps playing if it was removed on another computer just as it started, or its page has not arrived yet.
  const place = Math.min(cursor.index, entries.length);
  return { entries: entries.toSpliced(place, 0, { id: cursor.entry, song, isAdded: false }), index: place };
}

/** A song that was added on one computer while another moved on lands before the current song, and would never play.
 *  The cursor's index shows how many entries its writer didn't know there. It knew its own edits, so those are the
 *  newest of the other computers.
 *  @returns the list with such songs after the current one; undefined if there are none */
function withOvertaken(
  place: EntryList<QueueEntry>,
  cursor: Cursor,
  list: MergedList,
  writer: PeerId | undefined,
): EntryList<QueueEntry> | undefined {
  const { entries, index } = place;
  if (index <= cursor.index || entries[index]?.id !== cursor.entry) return undefined;

  const edits = latestEdits(list.editPages, list.ref);
  const ofOthers = new Set(list.editPages.flatMap((page) => (page.origin === writer ? [] : page.edits)));
  const stampOf = ({ id }: QueueEntry): number => {
    const edit = edits.get(id);
    return edit && ofOthers.has(edit) ? edit.stamp : 0;
  };

  const earlier = entries.slice(0, index);
  const unknown = new Set(earlier.toSorted((a, b) => stampOf(a) - stampOf(b)).slice(cursor.index));
  const overtaken = earlier.filter((entry) => entry.isAdded && unknown.has(entry) && stampOf(entry) > 0);
  if (overtaken.length === 0) return undefined;
  return inserted(removed(place, new Set(overtaken.map(({ id }) => id))), overtaken, { place: 'next' });
}

/** Releases before 0.3 saved their edits and their new queues alike, as a whole window. If most of the window is still
 *  there, it was an edit, and the songs outside the window stay.
 *  @returns the entries before and after the window for an edit, and nothing for a new queue */
function outsideWindow(entries: readonly QueueEntry[], cursor: Cursor, songs: readonly SongId[]): QueueEntry[][] {
  const start = Math.max(0, indexOfEntry(entries, cursor.entry) - cursor.window.index);
  const end = start + cursor.window.length;
  const now = new Set(songs);
  const kept = entries.slice(start, end).filter(({ song }) => now.has(song)).length;
  const isEdit = kept > Math.max(1, cursor.window.length / 2);
  return isEdit ? [entries.slice(0, start), entries.slice(end)] : [];
}

export function readQueue(record: SessionRecord, list: MergedList, recordings: SongRelations): ReadQueue {
  const { index, positionMs, playing, at, app, sounding, cursor, sleep } = record;
  const state = { positionMs, playing, at, app, sounding };
  const window = toPickedSongs(record.songs, record.hints, recordings);

  // The same checksum shows that no older computer has changed the window's songs, so the list is still the queue.
  if (cursor?.window.checksum === checksumOf(record.songs)) {
    const listed = inList(list, cursor, index, window);
    const place = withOvertaken(listed, cursor, list, record.writer) ?? listed;
    const { source, isComplete } = list;
    const queue = { ...state, ...place, songs: songsOf(place.entries), source, sleep, isComplete };
    return { queue, isListed: place === listed };
  }

  const inside = entriesOfSongs(window);
  const ids = new Set(inside.map(({ id }) => id));
  const outside = (cursor ? outsideWindow(list.entries, cursor, window) : []).map((some) =>
    some.filter(({ id }) => !ids.has(id)),
  );
  const [before = [], after = []] = outside;
  const entries = [...before, ...inside, ...after];

  const queue = {
    ...state,
    entries,
    index: before.length + index,
    songs: songsOf(entries),
    source: outside.length > 0 ? list.source : NO_SOURCE,
    // The ids have changed, so the timer no longer names a song of this queue.
    sleep: cursor && sleep?.kind === 'song' ? undefined : sleep,
    isComplete: true,
  };
  return { queue, isListed: false };
}
