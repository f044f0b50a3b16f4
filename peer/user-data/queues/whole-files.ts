// Puts a book's file into a queue in place of its cue tracks, which stored queues, music apps, playlists and a phone's
// downloads name. The file plays as it is, whereas its tracks would have to be decoded.
import type { EntryId, EntryList } from '../../../lib/music/queue-edits.ts';
import { type CueChapter, positionInFile } from '../../../storage/library/spoken/cue-chapters.ts';
import type { SongRelations } from '../base/song-relations.ts';
import { entriesOfSongs, type Queue, type QueueEntry, type Sleep } from './queue.ts';

/** The file's entry needs an id of its own, or a device that is playing the track would take the file's position for
 *  the track's. Every computer derives the same one, far from the ids of the entries that were added with it. */
const ID_DISTANCE = 2 ** 32;
const idAfter = (id: EntryId): EntryId => (id >= ID_DISTANCE ? id - ID_DISTANCE : id + ID_DISTANCE);

export interface WholeFiles extends EntryList<QueueEntry> {
  /** The chapters that the current entry stands for. */
  readonly chapters: readonly CueChapter[];
  /** The chapter that was the current entry. */
  readonly current: CueChapter | undefined;
}

/** Chapters of one file that follow each other become one entry. @returns undefined if there is no chapter */
export function withWholeFiles(list: EntryList<QueueEntry>, recordings: SongRelations): WholeFiles | undefined {
  if (!hasChapters(list.entries, recordings)) return undefined;

  const runs: { readonly entry: QueueEntry; readonly chapters: CueChapter[] }[] = [];
  let index = 0;
  for (const [i, entry] of list.entries.entries()) {
    const chapter = recordings.chapterOf(entry.song);
    const last = runs.at(-1);
    if (!chapter) runs.push({ entry, chapters: [] });
    else if (last?.entry.song === chapter.file) last.chapters.push(chapter);
    else runs.push({ entry: { ...entry, id: idAfter(entry.id), song: chapter.file }, chapters: [chapter] });
    if (i === list.index) index = runs.length - 1;
  }

  const song = list.entries[list.index]?.song;
  const current = song && recordings.chapterOf(song);
  return { entries: runs.map(({ entry }) => entry), index, chapters: runs[index]?.chapters ?? [], current };
}

const withoutChapters = new WeakMap<readonly QueueEntry[], number>();

/** Cached, because every request for the list of queues reads all of them. */
function hasChapters(entries: readonly QueueEntry[], recordings: SongRelations): boolean {
  if (withoutChapters.get(entries) === recordings.linksVersion) return false;
  const hasAny = entries.some(({ song }) => recordings.chapterOf(song));
  if (!hasAny) withoutChapters.set(entries, recordings.linksVersion);
  return hasAny;
}

/** A stored queue with files in place of chapters. @returns undefined if it has no chapter */
export function queueOfWholeFiles(queue: Queue, recordings: SongRelations): Queue | undefined {
  const whole = withWholeFiles(queue, recordings);
  return whole && { ...queue, ...songsIn(whole, queue), entries: whole.entries, sleep: sleepIn(queue, whole) };
}

type Songs = Pick<Queue, 'index' | 'positionMs' | 'songs'>;

/** The same for a queue that a music app sends. */
export function savedWithWholeFiles<Saved extends Songs>(saved: Saved, recordings: SongRelations): Saved {
  const whole = withWholeFiles({ entries: entriesOfSongs(saved.songs), index: saved.index }, recordings);
  return whole ? { ...saved, ...songsIn(whole, saved) } : saved;
}

const songsIn = ({ entries, index, current }: WholeFiles, { positionMs }: Songs): Songs => ({
  songs: entries.map(({ song }) => song),
  index,
  positionMs: current ? positionInFile(current, positionMs) : positionMs,
});

/** A timer for the end of the current track ends with that chapter. */
function sleepIn({ sleep, entries, index }: Queue, whole: WholeFiles): Sleep | undefined {
  const entry = whole.entries[whole.index];
  if (sleep?.kind !== 'song' || sleep.entry !== entries[index]?.id || !entry || !whole.current) return sleep;
  return { kind: 'song', entry: entry.id, inChapterMs: whole.current.startMs };
}
