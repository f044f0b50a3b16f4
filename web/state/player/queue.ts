// The part of the queue that this page shows: the songs around the current one. The whole queue is on the peers.
import type { QueuePageJson, QueueSourceJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { type EntryList, extendsList, type Listed } from '../../../lib/music/queue-edits.ts';
import { recordingOfSong } from '../../../lib/playback/known-progress.ts';
import { nextIndex, type Repeat } from '../../../lib/playback/next.ts';
import { areOneBook, bookOf } from '../../../lib/playback/resumable.ts';
import { updatedList } from '../../../lib/playback/update-list.ts';
import { isStored } from '../../api/offline.ts';
import type { Update } from './queue-updates.ts';

export interface Entry extends Listed {
  readonly song: SongJson;
  /** This is set if autoplay chose the song from the downloads, so that no peer knows the entry. */
  readonly isLocal?: boolean;
}

export const areInOneBook = (a: Entry, b: Entry): boolean =>
  areOneBook(recordingOfSong(a.song), recordingOfSong(b.song));

/** The origin of the songs, for naming it and linking back to it. */
export type Source = Pick<QueueSourceJson, 'href' | 'name'>;

export type { Repeat };

export interface Queue extends EntryList<Entry> {
  readonly source: QueueSourceJson;
  /** Numbers of songs before and after `entries`. */
  readonly before: number;
  readonly after: number;
  /** How many of the songs before and after `entries` were added by hand. */
  readonly added?: QueuePageJson['added'];
}

export type QueuePage = QueuePageJson & Required<Pick<QueuePageJson, 'entries'>>;

export const EMPTY: Queue = {
  entries: [],
  index: 0,
  source: { name: '', href: '', isShuffled: false, isLibrary: false, radio: null, autoplay: true },
  before: 0,
  after: 0,
};

export const currentOf = ({ entries, index }: Queue): Entry | undefined => entries[index];

/** The queue with its list as a peer will have it after an update. @param songs those that the update adds */
export function withUpdate(queue: Queue, update: Update, songs: readonly SongJson[] = []): Queue {
  const byId = new Map(songs.map((song) => [song.id, song]));
  const entryOf = (id: string, listed: Listed): Entry | undefined => {
    const song = byId.get(id);
    return song && { ...listed, song };
  };
  const isShuffled = queue.source.isShuffled && !update.songs;
  const list = updatedList(queue, update, {
    entryOf,
    songOf: ({ song }) => song.id,
    areOneBook: areInOneBook,
    trackOf: ({ song }) => ({ ...song, book: bookOf(recordingOfSong(song)) }),
    isShuffled,
    isEndless: queue.source.isLibrary || queue.source.radio !== null,
  });
  return { ...queue, ...list };
}

/** Leaves out the songs that the queue skips. One that is no longer in the library stays if this browser has stored it.
 *  @param shown its songs are reused, so that the player sees no change where there is none */
export function queueOf(page: QueuePage, shown: Queue): Queue {
  const { entries: listed, next, offset, length, source } = page;
  const known = new Map(shown.entries.map(({ id, song }) => [id, song]));
  // The next song may lie outside the page, as when a long queue starts over on repeat.
  const wrapped = next && !listed.some(({ id }) => id === next.id) ? [next] : [];
  const entries = [...listed, ...wrapped].flatMap(({ song, isSkipped, ...entry }) => {
    const before = known.get(entry.id);
    // After a failover, the queue may come from a computer that doesn't know the station that is playing.
    const isOnAir = before?.isStation && page.playing && entry.id === page.entry;
    const isKept = song ? before?.id === song.id : isOnAir || (before && isStored(before.id));
    const kept = isKept ? before : song;
    return kept && !isSkipped ? [{ ...entry, song: kept }] : [];
  });
  const keptIds = new Set(entries.map(({ id }) => id));
  const played = listed.slice(0, page.index - offset).filter(({ id }) => keptIds.has(id)).length;
  const index = Math.max(0, Math.min(played, entries.length - 1));
  return { entries, index, source, added: page.added, before: offset, after: length - offset - listed.length };
}

interface Step {
  /** Whether the listener pressed Next, which also leaves a song that is on repeat. */
  readonly isAsked?: boolean;
  readonly isSkipped?: (song: SongJson) => boolean;
}

/** Index of the song after the current one; undefined at the end. Only a queue that the page has in full starts over. */
export function indexAfter(queue: Queue, repeat: Repeat, { isAsked, isSkipped }: Step = {}): number | undefined {
  const index = nextIndex(queue, { repeat, isAsked, canPlay: ({ song }) => !isSkipped?.(song) });
  const isRepeated = repeat === 'one' && !isAsked && index === queue.index;
  return queue.before + queue.after === 0 || isRepeated || (index ?? 0) > queue.index ? index : undefined;
}

type Choice = Pick<Entry, 'isAdded' | 'reason'>;

export const isAutoplayed = (entry: Choice | undefined, source: QueueSourceJson): boolean =>
  !source.radio && entry?.reason !== undefined;

/** Songs added by hand or by autoplay don't belong to the album or playlist that the queue is named after. */
export const isFromSource = (entry: Choice | undefined, source: QueueSourceJson): boolean =>
  !entry?.isAdded && !isAutoplayed(entry, source);

/** The entries that Play last has put after the album or playlist that the queue is named after. */
export function playedLast({ entries, source }: Queue): ReadonlySet<Entry | undefined> {
  const listed = entries.filter((entry) => isFromSource(entry, source));
  const first = listed.reduce((lowest, { id }) => Math.min(lowest, id), Infinity);
  return new Set(listed.filter(({ id }) => extendsList(id, first)));
}

/** The upcoming songs that autoplay has chosen. */
export const autoplayed = ({ entries, index, source }: Queue): readonly Entry[] =>
  entries.slice(index + 1).filter((entry) => isAutoplayed(entry, source));

/** The current song's number in its album or playlist, and their length. Songs added by hand don't count, and neither
 *  do those that autoplay or Play last has lined up. */
export function placeInSource(queue: Queue): { at: number; of: number } {
  const { entries, index, before, after, added } = queue;
  const earlier = before - (added?.before ?? 0);
  const last = playedLast(queue);
  const count = (some: readonly Entry[]): number => some.filter((entry) => !entry.isAdded && !last.has(entry)).length;
  return {
    at: earlier + count(entries.slice(0, index)) + 1,
    of: earlier + count(entries) + after - (added?.after ?? 0) - autoplayed(queue).length,
  };
}
