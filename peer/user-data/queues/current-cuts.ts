// Puts the current files of a book that was cut again into a queue in place of its former ones, which stored queues,
// music apps, playlists and a phone's downloads still name.
import type { SongId } from '../../../lib/ids.ts';
import { ENTRY_ID_MAX, type EntryList } from '../../../lib/music/queue-edits.ts';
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

/** A file that the list has already isn't added again. @returns undefined if there is no former file */
export function inCurrentCuts(list: ListAtPosition, recordings: SongRelations): ListAtPosition | undefined {
  if (!hasFormerFiles(list.entries, recordings)) return undefined;

  const listed = new Set(list.entries.map(({ song }) => recordings.idOf(song)));
  const entries = list.entries.flatMap((entry): QueueEntry | QueueEntry[] => {
    const former = formerFileOf(entry.song, recordings);
    if (!former) return entry;

    const songs = filesInPlaceOf(former).filter((song) => !listed.has(song));
    for (const song of songs) listed.add(song);
    return songs.map((song, i) => ({ ...entry, id: (entry.id + (i + 1) * ID_DISTANCE) % ENTRY_ID_MAX, song }));
  });

  const playing = list.entries[list.index];
  const former = formerFileOf(playing?.song, recordings);
  if (!former)
    return { entries, index: Math.max(0, entries.indexOf(playing as QueueEntry)), positionMs: list.positionMs };

  const { song, positionMs } = sameMomentIn(former.current, former.cut, former.startMs + list.positionMs);
  const index = entries.findIndex((entry) => recordings.idOf(entry.song) === song);
  // The list may end with this part, whose last second belongs to the next file.
  if (index < 0) return inCurrentCuts({ ...list, entries: withNext(list, song) }, recordings);
  return { entries, index, positionMs };
}

function withNext({ entries, index }: ListAtPosition, song: SongId): QueueEntry[] {
  const entry = entries[index] as QueueEntry;
  return entries.toSpliced(index + 1, 0, { ...entry, id: (entry.id + ID_DISTANCE / 4) % ENTRY_ID_MAX, song });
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
