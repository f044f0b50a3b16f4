// The queue as plain data: what is playing, what follows, and what was. Each change makes a new queue, so that undo
// only has to take the one before. What a listener added stands before the rest of the list that playing began from.
import type { QueueJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import type { Radio } from '../recommendations/radio-types.ts';

export interface Entry {
  /** Tells this entry from others with the same song. */
  readonly key: number;
  readonly song: SongJson;
  /** Whether a listener put it there. */
  readonly isAdded: boolean;
}

/** Where the songs came from, to name it and to lead back there. */
export interface Source {
  readonly name: string;
  readonly href: string;
  /** The radio that adds songs, if it is one. */
  readonly radio?: Radio;
}

export interface Queue {
  readonly entries: readonly Entry[];
  /** Index of the current entry; -1 if there is none. */
  readonly index: number;
  readonly source: Source | null;
  readonly isShuffled: boolean;
}

export const EMPTY: Queue = { entries: [], index: -1, source: null, isShuffled: false };

let nextKey = 0;
const entriesOf = (songs: readonly SongJson[], isAdded: boolean): Entry[] =>
  songs.map((song) => ({ key: nextKey++, song, isAdded }));

/** A queue of an earlier visit, with keys that differ from all new ones. */
export const renewed = (queue: Queue): Queue => ({
  ...queue,
  entries: queue.entries.map((entry) => ({ ...entry, key: nextKey++ })),
});

export const currentOf = ({ entries, index }: Queue): SongJson | undefined => entries[index]?.song;

/** Fisher and Yates. */
export function shuffle<T>(list: readonly T[], random: () => number = Math.random): T[] {
  const mixed = [...list];
  for (let i = mixed.length - 1; i > 0; i -= 1) {
    const j = Math.floor(random() * (i + 1));
    [mixed[i], mixed[j]] = [mixed[j] as T, mixed[i] as T];
  }
  return mixed;
}

/** Entries in the order in which they came. */
const inOrder = (entries: readonly Entry[]): Entry[] => [...entries].sort((a, b) => a.key - b.key);

export interface Start {
  /** Index of the song to begin with. Default: the first one, and any one where a mixed order is asked for. */
  readonly at?: number;
  readonly source?: Source | undefined;
  readonly isShuffled?: boolean;
  /** Where to begin in that song. */
  readonly seconds?: number;
}

/** Begins a list. What a listener had added before still comes first. */
export function started(queue: Queue, songs: readonly SongJson[], start: Start = {}): Queue {
  const { isShuffled = queue.isShuffled, source = null } = start;
  const { at = start.isShuffled ? Math.floor(Math.random() * songs.length) : 0 } = start;
  const added = queue.entries.slice(queue.index + 1).filter((entry) => entry.isAdded);
  const all = entriesOf(songs, false);
  const [before, current, after] = [all.slice(0, at), all.slice(at, at + 1), all.slice(at + 1)];
  const entries = isShuffled
    ? [...current, ...added, ...shuffle([...before, ...after])]
    : [...before, ...current, ...added, ...after];
  return { entries, index: isShuffled ? 0 : at, source, isShuffled };
}

/** Adds songs right after the current one. */
export const withNext = ({ entries, index, ...rest }: Queue, songs: readonly SongJson[]): Queue => ({
  ...rest,
  entries: [...entries.slice(0, index + 1), ...entriesOf(songs, true), ...entries.slice(index + 1)],
  index: Math.max(0, index),
});

/** Adds songs after those that were added before. */
export function withAdded({ entries, index, ...rest }: Queue, songs: readonly SongJson[]): Queue {
  let at = index + 1;
  while (entries[at]?.isAdded) at += 1;
  return {
    ...rest,
    entries: [...entries.slice(0, at), ...entriesOf(songs, true), ...entries.slice(at)],
    index: Math.max(0, index),
  };
}

/** Adds songs of the list that playing began from, at its end. */
export function extended(queue: Queue, songs: readonly SongJson[]): Queue {
  const more = entriesOf(songs, false);
  return { ...queue, entries: [...queue.entries, ...(queue.isShuffled ? shuffle(more) : more)] };
}

/** Takes an entry out, unless it is playing. */
export function without(queue: Queue, key: number): Queue {
  const at = queue.entries.findIndex((entry) => entry.key === key);
  if (at < 0 || at === queue.index) return queue;
  return {
    ...queue,
    entries: queue.entries.filter((_, i) => i !== at),
    index: at < queue.index ? queue.index - 1 : queue.index,
  };
}

/** Takes songs out, the one that plays too. Then the next one plays; without one the queue is over. */
export function withoutSongs(queue: Queue, ids: ReadonlySet<string>): Queue {
  const left = (some: readonly Entry[]): Entry[] =>
    some.filter(({ song }) => !ids.has(song.id) && !ids.has(song.recordingId ?? song.id));
  const entries = left(queue.entries);
  const index = left(queue.entries.slice(0, queue.index)).length;
  return index < entries.length ? { ...queue, entries, index } : { ...queue, entries: [], index: -1 };
}

/** Moves an entry to another place after the current one.
 *  @param to index in the queue that it has afterwards */
export function moved(queue: Queue, key: number, to: number): Queue {
  const entry = queue.entries.find((one) => one.key === key);
  const current = queue.entries[queue.index];
  if (entry === undefined || entry === current) return queue;
  const others = queue.entries.filter((one) => one !== entry);
  const index = current === undefined ? -1 : others.indexOf(current);
  const at = Math.min(Math.max(to, index + 1), others.length);
  return { ...queue, entries: [...others.slice(0, at), { ...entry, isAdded: true }, ...others.slice(at)], index };
}

/** Drops what follows, and what was. */
export const cleared = (queue: Queue): Queue => ({
  ...queue,
  entries: queue.entries.slice(queue.index, queue.index + 1),
  index: Math.min(queue.index, 0),
});

/** Takes back a change. What plays now goes on, unless it was not there before. */
export function undone({ entries, index }: Queue, before: Queue): Queue {
  const at = before.entries.findIndex(({ key }) => key === entries[index]?.key);
  return at < 0 ? before : { ...before, index: at };
}

/** Mixes what follows, or goes on in the order of the list. What was added stays in front. */
export function shuffled({ entries, index, source }: Queue, isShuffled: boolean): Queue {
  const [heard, following] = [entries.slice(0, index + 1), entries.slice(index + 1)];
  const added = following.filter((entry) => entry.isAdded);
  const isListed = (entry: Entry): boolean => !entry.isAdded;
  if (isShuffled)
    return { entries: [...heard, ...added, ...shuffle(following.filter(isListed))], index, source, isShuffled };
  const list = inOrder(entries.filter(isListed));
  const last = heard.findLast(isListed);
  const at = last === undefined ? 0 : list.indexOf(last) + 1;
  // An added song that plays now stands between the songs of the list.
  const before = [...list.slice(0, at), ...heard.slice(-1).filter((entry) => entry.isAdded)];
  return { entries: [...before, ...added, ...list.slice(at)], index: before.length - 1, source, isShuffled };
}

export type Repeat = QueueJson['repeat'];

/** Index after the current one; undefined at the end.
 *  @param isAsked whether a listener pressed "next": then a single song on repeat gives way */
export function indexAfter({ entries, index }: Queue, repeat: Repeat, isAsked = false): number | undefined {
  if (repeat === 'one' && !isAsked) return index < 0 ? undefined : index;
  if (index + 1 < entries.length) return index + 1;
  return repeat === 'off' || entries.length === 0 ? undefined : 0;
}
