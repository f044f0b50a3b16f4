// Applies an update to a queue's list: new songs, edits and jumps. A peer calls this with the whole queue, and the web
// app with the part that it shows, so that both arrive at the same order.
//
// An entry is one occurrence of a song in the queue, with its own id. "Added" entries were queued by hand, unlike those
// of the album or playlist that is playing.
import type { Input } from '../api/request.ts';
import { PeerError } from '../errors.ts';
import * as edits from '../music/queue-edits.ts';
import type { EntryList, Listed } from '../music/queue-edits.ts';
import { firstIndex, nextIndex, playableIn, previousIndex, type SkipRules } from './next.ts';
import { shuffled, type TrackOf, unshuffled, withUpcomingShuffled } from './shuffle-list.ts';

type Update = NonNullable<Input<'POST /api/queues/:person/:id'>['body']>;
type Insert = NonNullable<Update['insert']>;

export interface ListContext<Entry extends Listed> {
  /** Makes the entry for a song's id. Undefined leaves the song out. */
  readonly entryOf: (song: string, listed: Listed) => Entry | undefined;
  readonly songOf: (entry: Entry) => string;
  readonly areOneBook: edits.BookTest<Entry>;
  readonly trackOf: TrackOf<Entry>;
  /** Whether the list is shuffled before the update. */
  readonly isShuffled: boolean;
  /** Whether it is a radio or a shuffle of the library, which has no end. */
  readonly isEndless: boolean;
  /** The first songs of a radio or library shuffle that the update starts. */
  readonly first?: EntryList<Entry> | undefined;
  /** Default: nothing is skipped. */
  readonly rules?: SkipRules<Entry> | undefined;
}

/** @throws PeerError BAD_USAGE */
function entriesOf<Entry extends Listed>(
  { songs, entries: ids, firstEntry = edits.newEntryId(), isAdded = true, place }: Insert,
  { entryOf, rules }: ListContext<Entry>,
): Entry[] {
  if (ids && (ids.length !== songs.length || new Set(ids).size !== ids.length))
    throw new PeerError('BAD_USAGE', 'insert.entries needs a different ID for each song');

  const entries = songs.flatMap((song, i) => entryOf(song, { id: ids?.[i] ?? firstEntry + i, isAdded }) ?? []);
  // Someone who adds nothing but hidden songs wants to hear them.
  const areHidden = (): boolean => entries.every((entry) => rules?.isHidden?.(entry));
  const isPicked = isAdded ? songs.length === 1 || areHidden() : place === 'last' && areHidden();
  return isPicked ? entries.map((entry) => ({ ...entry, isPicked })) : entries;
}

/** @throws PeerError BAD_USAGE */
function withInserted<Entry extends Listed>(
  list: EntryList<Entry>,
  insert: Insert,
  context: ListContext<Entry>,
): EntryList<Entry> {
  const { place = 'queue', after, isAdded = true } = insert;
  if (place === 'next' || place === 'queue') return edits.inserted(list, entriesOf(insert, context), { place, after });
  if (place === 'last' && context.isEndless) return withInserted(list, { ...insert, place: 'queue' }, context);

  // Autoplay's upcoming songs go, because the list doesn't end here after all. It chooses again at the new end.
  const entries = context.isEndless ? list.entries : list.entries.filter(({ reason }, i) => i <= list.index || !reason);
  const songs = place === 'last' ? { firstEntry: edits.entryIdAfter(entries), ...insert, isAdded: false } : insert;
  const longer = edits.inserted({ entries, index: list.index }, entriesOf(songs, context), { place: 'end', after });

  const isRestOfList = place === 'end' && !isAdded && after === undefined;
  return isRestOfList && context.isShuffled ? withUpcomingShuffled(longer, context.trackOf) : longer;
}

/** @throws PeerError BAD_USAGE */
function checkIndex(index: number, length: number): void {
  if (index >= Math.max(1, length)) throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
}

/** The list for an update that replaces the queue. If the songs are unchanged and the update gives no `firstEntry`, the
 *  entries keep their ids. */
function replaced<Entry extends Listed>(
  { entries }: EntryList<Entry>,
  { songs = [], firstEntry, shuffle, index }: Update,
  context: ListContext<Entry>,
): EntryList<Entry> {
  checkIndex(index ?? 0, songs.length);
  const isSame = firstEntry === undefined && entries.map(context.songOf).join() === songs.join();
  const fresh = isSame ? entries : entriesOf({ songs, firstEntry, isAdded: false }, context);
  return {
    entries: fresh,
    index: index ?? firstIndex(fresh, context.rules ?? {}, shuffle ? context.trackOf : undefined),
  };
}

/** If the current entry is removed, the next one that plays takes its place, or the last one at the end. */
function withoutEntries<Entry extends Listed>(
  list: EntryList<Entry>,
  ids: ReadonlySet<edits.EntryId>,
  { rules = {} }: ListContext<Entry>,
): EntryList<Entry> {
  const { entries, index } = edits.removed(list, ids);
  if (entries[index] === list.entries[list.index]) return { entries, index };

  const canPlay = playableIn({ entries, index: -1 }, rules);
  const next = nextIndex({ entries, index: index - 1 }, { canPlay, repeat: 'off' });
  return { entries, index: next ?? previousIndex({ entries, index }, canPlay) ?? index };
}

/** The client's index may be out of date, so the song that it names decides. @throws PeerError BAD_USAGE, NOT_FOUND */
function jumped<Entry extends Listed>(
  list: EntryList<Entry>,
  { entry, index: asked, song }: Update,
  context: ListContext<Entry>,
): EntryList<Entry> {
  const { entries } = list;
  const index = entry === undefined ? asked : edits.indexOfEntry(entries, entry);
  if (index === undefined) return list;

  if (song === undefined) {
    if (index < 0) throw new PeerError('NOT_FOUND', 'that song is no longer in the queue');
    checkIndex(index, entries.length);
    return { entries, index };
  }

  if (entries[index] && context.songOf(entries[index]) === song) return { entries, index };

  const near = index < 0 ? list.index : index;
  // A song that has not played yet is more likely to be meant than the same song earlier on.
  const distance = (at: number): number => Math.abs(at - near) + (at < list.index && at !== index ? entries.length : 0);
  const [found] = entries
    .flatMap((one, at) => (context.songOf(one) === song ? [at] : []))
    .sort((a, b) => distance(a) - distance(b));
  if (found !== undefined) return { entries, index: found };

  // The queue doesn't have the song, so it is inserted after the current one, and becomes current.
  const missing = entriesOf({ songs: [song], firstEntry: index < 0 ? entry : undefined, isAdded: false }, context);
  const longer = edits.inserted(list, missing, { place: 'next' });
  return { entries: longer.entries, index: Math.min(list.index + 1, longer.entries.length - 1) };
}

/** @throws PeerError BAD_USAGE, NOT_FOUND */
export function updatedList<Entry extends Listed>(
  before: EntryList<Entry>,
  update: Update,
  context: ListContext<Entry>,
): EntryList<Entry> {
  const { songs, insert, move, remove, keepAdded, shuffle = context.isShuffled } = update;
  let list = before;
  if (songs) {
    const fresh = context.first ?? replaced(before, update, context);
    list = keepAdded ? edits.started(before, fresh, context.areOneBook) : fresh;
  }

  if (update.clear) list = edits.cleared(list, update);
  if (insert) list = withInserted(list, insert, context);
  if (move) list = edits.moved(list, move.entry, move.after);
  if (remove) list = withoutEntries(list, new Set(remove), context);
  if (shuffle !== context.isShuffled)
    list = shuffle ? shuffled(edits.renumbered(list), context.trackOf) : unshuffled(list);

  const { entries, index } = songs ? list : jumped(list, update, context);
  const takesAdded = keepAdded && index !== list.index;
  return takesAdded
    ? edits.jumpedWithAdded({ entries, index: list.index }, index, context.areOneBook)
    : { entries, index };
}

/** The updates that repeat what `continuedAt` has done to the added songs, wherever the queue's current entry is. */
export function editsOfAdded(before: EntryList<Listed>, { entries, index }: EntryList<Listed>): Update[] {
  const kept = new Set(entries);
  const remove = before.entries.flatMap((entry) => (kept.has(entry) ? [] : entry.id));
  if (remove.length > 0) return [{ remove }];

  const passed = new Set(before.entries.slice(0, before.entries.indexOf(entries[index] as Listed)));
  return entries.flatMap((entry, i) =>
    i > index && passed.has(entry) ? { move: { entry: entry.id, after: (entries[i - 1] as Listed).id } } : [],
  );
}
