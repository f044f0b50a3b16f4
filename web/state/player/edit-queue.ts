// Edits of the queue. Each is shown at once, sent to a peer, and offered for undo where that makes sense.
import type { SongJson } from '../../../lib/api/songs.ts';
import * as edits from '../../../lib/music/queue-edits.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { showToast, showError } from '../../components/toast.tsx';
import { withAllowed } from './explicit.ts';
import { isAmong, recordingOf } from './hidden-songs.ts';
import { addToParty, changeParty, isAtParty, isInParty } from './party.ts';
import { moveInQueue, queueSync } from './moves.ts';
import { begin, quietly, current, playTracker, isPlaying, queue, secondsNow } from './now.ts';
import { isSkipped, sayNotDownloaded } from './playable.ts';
import { jumpToPlace, next, playSongs } from './player.ts';
import { autoplayed, currentOf, type Entry, withUpdate } from './queue.ts';
import type { Update } from './queue-updates.ts';
import { isMine, shown } from './shared-queue.ts';
import { batch } from '@preact/signals';
import { HTTP_PAGE_SONGS_MAX } from '../../../lib/limits.ts';

const songsAhead = ({ entries, index }: edits.EntryList<Entry>): readonly SongJson[] =>
  entries.slice(index + 1).map(({ song }) => song);

/** @returns false at a party, whose order is decided by votes. Additions and removals are passed on to it. */
function edit(update: Update, added?: readonly SongJson[]): boolean {
  const before = queue.peek();
  const list = withUpdate(before, update, added);
  const isOtherSong = list.entries[list.index]?.id !== currentOf(before)?.id;
  if (isAtParty.peek()) {
    if (isOtherSong) next();
    else changeParty(songsAhead(before), songsAhead(list));
    return false;
  }

  if (isOtherSong) {
    const seconds = moveInQueue('next', { list });
    playTracker.begin(current.peek(), false);
    quietly(() => begin(seconds, { paused: !isPlaying.peek() }));
  } else queue.value = list;
  void queueSync.update(update);
  return true;
}

export function removeEntries(ids: readonly edits.EntryId[]): boolean {
  return ids.length > 0 && edit({ remove: ids });
}

export function removeAutoplayed(): void {
  removeEntries(autoplayed(queue.peek()).map(({ id }) => id));
}

/** Songs that are added to an empty queue start playing. */
export function addSongs(songs: readonly SongJson[], place: edits.InsertPlace, message: string): void {
  if (isInParty() && !isPlaying.peek()) return void addToParty(songs).catch(showError);
  if (songs.length > 0 && songs.every(isSkipped)) return sayNotDownloaded();
  if (current.peek() === undefined) return playSongs(songs, { isShuffled: false });
  withAllowed(songs, undefined, (allowed) => insertSongs(allowed, place, message));
}

function insertSongs(songs: readonly SongJson[], place: edits.InsertPlace, message: string): void {
  const firstEntry = place === 'last' ? edits.entryIdAfter(queue.peek().entries) : edits.newEntryId();
  const insert = { songs: songs.map(({ id }) => id), firstEntry, place };
  if (edit({ insert }, songs)) showToast(message, () => void removeEntries(songs.map((_, i) => firstEntry + i)));
}

/** @param some in the order of the queue
 *  @returns a function that puts them back and returns to the one that was playing, or undefined if nothing was removed */
function takeOut(some: readonly Entry[]): (() => void) | undefined {
  const { entries } = queue.peek();
  const putBack = (entry: Entry): void => {
    const earlier = entries.slice(0, edits.indexOfEntry(entries, entry.id));
    // Someone may have removed its neighbour too.
    const after = earlier.findLast(({ id }) => edits.indexOfEntry(queue.peek().entries, id) >= 0)?.id;
    const where = { place: 'next', after } as const;
    const insert = { ...where, songs: [entry.song.id], firstEntry: entry.id, isAdded: entry.isAdded };
    edit({ insert }, [entry.song]);
  };
  const left = some.find((entry) => entry === currentOf(queue.peek()));
  const seconds = secondsNow();
  const undo = (): void => {
    some.forEach(putBack);
    if (left && edits.indexOfEntry(queue.peek().entries, left.id) >= 0) jumpToPlace({ entry: left, seconds });
  };
  return removeEntries(some.map(({ id }) => id)) ? undo : undefined;
}

/** A queue skips hidden songs by itself, except those that were picked. Hiding a song afterwards takes the pick back.
 *  A party has no owner whose hiding it would follow. */
export function takeBackPicks(songs: readonly SongJson[]): (() => void) | undefined {
  const list = queue.peek();
  const ids = new Set(songs.map(recordingOf));
  const isPick = (entry: Entry): boolean => isMine(shown.peek()) && (entry.isPicked || entry === currentOf(list));
  return takeOut(list.entries.filter((entry) => isAmong(entry.song, ids) && (isPick(entry) || isAtParty.peek())));
}

export function removeWithUndo(some: readonly Entry[], message: string): void {
  const undo = takeOut(some);
  if (undo) showToast(message, undo);
}

/** @param to the index that the entry should have afterwards. It stays after the current song. */
export function moveEntry(id: edits.EntryId, to: number): void {
  const list = queue.peek();
  const entry = list.entries[edits.indexOfEntry(list.entries, id)];
  const others = list.entries.filter((other) => other !== entry);
  const at = Math.min(Math.max(to, list.index + 1), others.length);
  const after = others[at - 1]?.id;
  if (after === undefined || entry === undefined || entry === currentOf(list)) return;

  const boundary = list.index + 1 + edits.nextInQueue({ ...list, entries: others }).length;
  const isAdded = at === boundary ? entry.isAdded : at < boundary;
  if (isAdded === entry.isAdded) return void edit({ move: { entry: id, after } });

  // A song that is dragged into the other part of the queue belongs to that part from then on.
  const where = { place: 'next', after } as const;
  const insert = { ...where, songs: [entry.song.id], firstEntry: id, isAdded };
  batch(() => removeEntries([id]) && edit({ insert }, [entry.song]));
}

/** All of "Next in queue", which may be longer than the part of the queue that this page has. */
async function allAdded(): Promise<readonly (edits.Listed & { readonly song: SongJson | null })[]> {
  const list = queue.peek();
  const known = edits.nextInQueue(list);
  if (!isConnected.peek() || list.after === 0 || known.at(-1) !== list.entries.at(-1)) return known;

  const all = [];
  for (let offset = list.before + list.index + 1; ; offset += HTTP_PAGE_SONGS_MAX) {
    const query = { offset, limit: HTTP_PAGE_SONGS_MAX };
    const { entries = [], index } = await api('GET /api/queues/:person/:id/entries', { params: shown.peek(), query });
    all.push(...edits.nextInQueue({ entries, index: Math.max(-1, index - offset) }));
    if (entries.length < HTTP_PAGE_SONGS_MAX || all.at(-1) !== entries.at(-1)) return all;
  }
}

/** Empties "Next in queue". The album or playlist plays on. */
export async function clearQueue(message: string): Promise<void> {
  const added = await allAdded();
  const songs = added.flatMap(({ song }) => song ?? []);
  const undo = (): void => {
    const insert = { songs: songs.map(({ id }) => id), firstEntry: edits.newEntryId(), place: 'next' } as const;
    edit({ insert }, songs);
  };
  if (removeEntries(added.map(({ id }) => id))) showToast(message, undo);
}
