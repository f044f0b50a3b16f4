// Edits of the queue. Each is shown at once, sent to a peer, and offered for undo where that makes sense.
import type { SongJson } from '../../../lib/api/songs.ts';
import * as edits from '../../../lib/music/queue-edits.ts';
import { api } from '../../api/client.ts';
import { showToast, showError } from '../../components/toast.tsx';
import { addToParty, changeParty, isAtParty, isInParty } from './party.ts';
import { begin, current, heard, isPlaying, queue, queueSync } from './now.ts';
import { next, playSongs } from './player.ts';
import { currentOf, EMPTY, entriesOf, type Entry, type Queue } from './queue.ts';
import type { Update } from './queue-updates.ts';
import { shown } from './shared-queue.ts';

const songsAhead = ({ entries, index }: edits.EntryList<Entry>): readonly SongJson[] =>
  entries.slice(index + 1).map(({ song }) => song);

/** @returns false at a party, whose order is decided by votes. Additions and removals are passed on to it. */
function edit(list: edits.EntryList<Entry> & Partial<Queue>, update: Update): boolean {
  const before = queue.peek();
  const isOtherSong = list.entries[list.index]?.id !== currentOf(before)?.id;
  if (isAtParty.peek()) {
    if (isOtherSong) next();
    else changeParty(songsAhead(before), songsAhead(list));
    return false;
  }
  queue.value = { ...before, ...list };
  void queueSync.update(update);
  if (isOtherSong) {
    heard.begin(current.peek(), false);
    begin(0, { paused: !isPlaying.peek() });
  }
  return true;
}

export function removeEntries(ids: readonly edits.EntryId[]): boolean {
  return ids.length > 0 && edit(edits.removed(queue.peek(), new Set(ids)), { remove: ids });
}

/** Songs that are added to an empty queue start playing. */
export function addSongs(songs: readonly SongJson[], place: edits.InsertPlace, message: string): void {
  if (isInParty() && !isPlaying.peek()) return void addToParty(songs).catch(showError);
  if (current.peek() === undefined) return playSongs(songs, { isShuffled: false });
  const firstEntry = edits.newEntryId();
  const entries = entriesOf(songs, firstEntry, true);
  const insert = { songs: songs.map(({ id }) => id), firstEntry, place };
  if (edit(edits.inserted(queue.peek(), entries, { place }), { insert }))
    showToast(message, () => void removeEntries(entries.map(({ id }) => id)));
}

/** @param some in the order of the queue */
export function removeWithUndo(some: readonly Entry[], message: string): void {
  const { entries } = queue.peek();
  const putBack = (entry: Entry): void => {
    const earlier = entries.slice(0, edits.indexOfEntry(entries, entry.id));
    // Someone may have removed its neighbour too.
    const after = earlier.findLast(({ id }) => edits.indexOfEntry(queue.peek().entries, id) >= 0)?.id;
    const where = { place: 'next', after } as const;
    const insert = { ...where, songs: [entry.song.id], firstEntry: entry.id, isAdded: entry.isAdded };
    edit(edits.inserted(queue.peek(), [entry], where), { insert });
  };
  if (removeEntries(some.map(({ id }) => id))) showToast(message, () => some.forEach(putBack));
}

/** @param to the index that the entry should have afterwards. It stays after the current song. */
export function moveEntry(id: edits.EntryId, to: number): void {
  const list = queue.peek();
  const others = list.entries.filter((entry) => entry.id !== id);
  const after = others[Math.min(Math.max(to, list.index + 1), others.length) - 1]?.id;
  if (after !== undefined && id !== currentOf(list)?.id)
    edit(edits.moved(list, id, after), { move: { entry: id, after } });
}

export async function clearQueue(message: string): Promise<void> {
  const { entries, index, source, after } = queue.peek();
  const ahead = entries.slice(index + 1);
  // Undo needs the songs that this page doesn't have.
  const whole = after > 0 ? await api('GET /api/queues/:person/:id', { params: shown.peek() }) : undefined;
  const idsOf = (isAdded: boolean): string[] =>
    ahead.filter((one) => one.isAdded === isAdded).map(({ song }) => song.id);
  const listed = [...idsOf(false), ...(whole?.songs.slice(-after) ?? [])];
  const { name, href, radio, isLibrary } = source;
  const undo = (): void => {
    void queueSync.update({ insert: { songs: idsOf(true), place: 'next' } });
    void queueSync.update({
      insert: { songs: listed, place: 'end', isAdded: false },
      source: { name, href, isLibrary, ...(radio && { radio: radio.from }) },
    });
  };
  if (edit({ ...EMPTY, ...edits.cleared(queue.peek()) }, { clear: true })) showToast(message, undo);
}
