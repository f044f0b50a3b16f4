// Decides what the web app's player sends to the peers when it reconnects after playing offline ("comes home"). These
// functions are pure.
import type { QueueJson, QueueSourceJson } from '../api/playback.ts';
import { type BookTest, type EntryId, type EntryList, lastPartIndex, type Listed } from '../music/queue-edits.ts';
import type { Input } from '../api/request.ts';

interface Queue<Entry extends Listed> extends EntryList<Entry> {
  readonly source: QueueSourceJson;
}

type Update = NonNullable<Input<'POST /api/queues/:person/:id'>['body']>;

/** The most entries that are stored in the browser or sent home: two weeks of music, in 400 kB. */
export const KEPT_ENTRIES_MAX = 5_000;
/** At least this many entries before the current one are kept, if there are that many. */
const PLAYED_ENTRIES_MIN = 100;

/** The index of the first entry to keep. Upcoming songs matter more than played ones. */
export const firstKept = (index: number, length: number): number =>
  Math.max(0, Math.min(index - PLAYED_ENTRIES_MIN, length - KEPT_ENTRIES_MAX));

/** Whether another device is playing a queue, or has it paused. */
export const isUsedElsewhere = (queue: Pick<QueueJson, 'devices'> | undefined, device: string): boolean =>
  queue?.devices.some((id) => id !== device) === true;

/** The id of a queue that this device can replace. Spare ids derive from its own, so that they don't pile up. */
export function freeQueueId(own: readonly Pick<QueueJson, 'devices' | 'id'>[], device: string): string {
  const used = new Set(own.filter((queue) => isUsedElsewhere(queue, device)).map(({ id }) => id));
  let id = device;
  for (let spare = 0; used.has(id); spare += 1) id = device.slice(0, -4) + spare.toString(16).padStart(4, '0');
  return id;
}

/**
 * A few updates that recreate a queue in exactly this order, and the index of its current song in the result.
 * A peer would shuffle a list again, so the queue starts with one song and the others are inserted. It stays paused
 * meanwhile, to keep autoplay from extending it.
 *
 * The replaced queue may hold added songs that this one lacks. Those still wait, behind this one's and its book.
 * @param known the added entries that this queue has or once had, which the snapshot alone decides about
 */
export function snapshotOf<Entry extends Listed & { readonly song: { readonly id: string } }>(
  queue: Queue<Entry>,
  known: Iterable<EntryId>,
  areOneBook: BookTest<Entry>,
): { readonly updates: readonly Update[]; readonly index: number } {
  const from = firstKept(queue.index, queue.entries.length);
  // An added song that has played is left out. It would become part of the list, and play again on Repeat.
  const played = queue.entries.slice(from, queue.index).filter(({ isAdded }) => !isAdded);
  const entries = [...played, ...queue.entries.slice(queue.index, from + KEPT_ENTRIES_MAX)];
  const index = played.length;
  const [first] = entries;
  const remove = [...known].filter((id) => id !== first?.id).slice(-KEPT_ENTRIES_MAX);
  const replace = { keepAdded: true, remove, playing: false };
  if (first === undefined) return { updates: [{ songs: [], ...replace }], index };

  const { name, href, isShuffled, isLibrary, radio } = queue.source;
  const source = { name, href, isLibrary, ...(radio && { radio: radio.from }) };

  const insert = (start: number, end: number, place: 'next' | 'queue'): Update[] => {
    const some = entries.slice(start, end);
    const ids = { songs: some.map(({ song }) => song.id), entries: some.map(({ id }) => id) };
    return some[0] ? [{ insert: { ...ids, place, isAdded: some[0].isAdded } }] : [];
  };

  // The kept songs follow the current song or book, and this queue's own added songs.
  const rest =
    1 +
    Math.max(
      lastPartIndex({ entries, index }, areOneBook),
      entries.findLastIndex(({ isAdded }) => isAdded),
    );

  // An insert holds either added songs or songs of the list. A song only counts as picked if it is added on its own.
  const kindAt = (i: number): unknown => entries[i]?.isAdded && (entries[i].isPicked ? i : true);
  const cuts = [...entries.keys()].slice(1, rest).filter((i) => i === 1 || kindAt(i) !== kindAt(i - 1));

  // The inserts go right after the first song, so they are sent last to first.
  const updates = [
    { songs: [first.song.id], firstEntry: first.id, source, shuffle: isShuffled, ...replace },
    ...insert(rest, entries.length, 'queue'),
    ...cuts.flatMap((cut, i) => insert(cut, cuts[i + 1] ?? rest, 'next')).reverse(),
  ];
  return { updates, index };
}
