// Puts the current files of a book that was cut again into a queue in place of its former ones, which stored queues,
// music apps, playlists and a phone's downloads still name.
import type { SongId } from '../../../lib/ids.ts';
import { ENTRY_ID_MAX, type EntryId, type EntryList } from '../../../lib/music/queue-edits.ts';
import type { Millis } from '../../../lib/time.ts';
import { type RecutFile, sameMomentIn } from '../../../storage/library/spoken/cuts.ts';
import type { SongRelations } from '../base/song-relations.ts';
import { entriesOfSongs, type Queue, type QueueEntry } from './queue.ts';

/** Every computer derives the same ids for the new entries, far from those of the entries that were added with them. */
const ID_DISTANCE = 2 ** 33;

export interface ListAtPosition extends EntryList<QueueEntry> {
  readonly positionMs: Millis;
}

export function formerFileOf(song: SongId | undefined, recordings: SongRelations): RecutFile | undefined {
  const file = song && recordings.recutFileOf(song);
  return file && file.cut !== file.current ? file : undefined;
}

const deletedSongs = new WeakMap<readonly QueueEntry[], { readonly version: number; readonly songs: SongId[] }>();

/** The list's deleted songs are cached, because every request for the list of queues reads all of them. */
function hasFormerFiles(entries: readonly QueueEntry[], recordings: SongRelations): boolean {
  let deleted = deletedSongs.get(entries);
  if (deleted?.version !== recordings.linksVersion) {
    const songs = entries.flatMap(({ song }) => (recordings.playable(song) ? [] : song));
    deleted = { version: recordings.linksVersion, songs };
    deletedSongs.set(entries, deleted);
  }
  return deleted.songs.some((song) => formerFileOf(song, recordings));
}

/** The current files that hold any of a former one. */
function filesInPlaceOf({ cut, current, startMs, endMs }: RecutFile): SongId[] {
  const ids = current.files.map(({ id }) => id);
  const first = ids.indexOf(sameMomentIn(current, cut, startMs).song);
  const end = sameMomentIn(current, cut, endMs);
  return ids.slice(first, Math.max(first + 1, ids.indexOf(end.song) + Math.sign(end.positionMs)));
}

/** The entries that may take the place of each entry; undefined unless it is a former file. A file's id derives from
 *  the first entry that holds any of it, so it stays the same while a computer that lacks the new cut plays on.
 *  @param playingFile the file in which the current entry's position lies now */
function replacementsIn(
  list: ListAtPosition,
  playingFile: SongId | undefined,
  recordings: SongRelations,
): (QueueEntry[] | undefined)[] {
  const ids = new Map<SongId, EntryId>();
  return list.entries.map((entry, at): QueueEntry[] | undefined => {
    const former = formerFileOf(entry.song, recordings);
    if (!former) return undefined;

    // The last second of a part may belong to the next file.
    const songs = new Set([...filesInPlaceOf(former), ...(at === list.index && playingFile ? [playingFile] : [])]);
    return [...songs].map((song, i) => {
      const id = ids.getOrInsert(song, (entry.id + (i + 1) * ID_DISTANCE) % ENTRY_ID_MAX);
      return { ...entry, id, song };
    });
  });
}

/** A file that holds several former ones takes the place of the current entry, or else of the first upcoming one. So
 *  the rest of a book stays ahead, and no other song changes sides. A file that is still to play isn't added again.
 *  @returns undefined if there is no former file */
export function inCurrentCuts(list: ListAtPosition, recordings: SongRelations): ListAtPosition | undefined {
  if (!hasFormerFiles(list.entries, recordings)) return undefined;

  const playing = list.entries[list.index];
  const former = formerFileOf(playing?.song, recordings);
  const moment = former && sameMomentIn(former.current, former.cut, former.startMs + list.positionMs);
  const replacements = replacementsIn(list, moment?.song, recordings);

  const ids = new Set(list.entries.map(({ id }) => id));
  const replaced = (start: number, end: number | undefined, others: readonly QueueEntry[]): QueueEntry[] => {
    const listed = new Set(others.map(({ song }) => recordings.idOf(song)));
    return list.entries.slice(start, end).flatMap((entry, i) => {
      const fresh = replacements[start + i]?.filter(({ id, song }) => !ids.has(id) && !listed.has(song));
      for (const { id } of fresh ?? []) ids.add(id);
      return fresh ?? entry;
    });
  };

  // A device that reports a former file means the entry that has replaced it, even if that one comes earlier.
  const upcoming = replaced(list.index, undefined, former ? list.entries : list.entries.slice(list.index));
  const played = replaced(0, list.index, list.entries);
  const entries = [...played, ...upcoming];
  if (!moment) return { entries, index: played.length, positionMs: list.positionMs };

  const index = entries.findIndex(({ song }) => recordings.idOf(song) === moment.song);
  return { entries, index: Math.max(0, index), positionMs: moment.positionMs };
}

/** A stored queue with the current files. A timer for the end of a former file ends with the current chapter.
 *  @returns undefined if it has no former file */
export function queueInCurrentCuts(queue: Queue, recordings: SongRelations): Queue | undefined {
  const list = inCurrentCuts(queue, recordings);
  if (!list) return undefined;

  const entry = list.entries[list.index] as QueueEntry;
  const isTimed = queue.sleep?.kind === 'song' && queue.sleep.entry === queue.entries[queue.index]?.id;
  const hasMoved = isTimed && entry !== queue.entries[queue.index];
  const sleep = hasMoved ? ({ kind: 'song', entry: entry.id, inChapterMs: list.positionMs } as const) : queue.sleep;
  return { ...queue, ...list, songs: list.entries.map(({ song }) => song), sleep };
}

/** The same for a queue that a music app sends. */
export function savedInCurrentCuts<Saved extends Pick<Queue, 'index' | 'positionMs' | 'songs'>>(
  saved: Saved,
  recordings: SongRelations,
): Saved {
  const list = inCurrentCuts({ ...saved, entries: entriesOfSongs(saved.songs) }, recordings);
  if (!list) return saved;
  return { ...saved, songs: list.entries.map(({ song }) => song), index: list.index, positionMs: list.positionMs };
}
