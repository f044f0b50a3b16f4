// Edits of a play queue, as pure functions. A peer applies them to the whole queue. The web app applies the same
// functions to the part that it shows, so that it need not wait for the answer.
import type { ReasonJson } from '../api/recommendations.ts';

/** Identifies an entry of a queue, which may hold the same song several times. */
export type EntryId = number;

/** The fields of a queue's entry that these edits need. */
export interface Listed {
  readonly id: EntryId;
  /** Whether a listener added it by hand. Such songs play first, and stay when another album is started. */
  readonly isAdded: boolean;
  /** Whether it was added on its own, so that it plays even if it is hidden. */
  readonly isPicked?: boolean | undefined;
  /** Why a radio or autoplay chose the song. */
  readonly reason?: ReasonJson | undefined;
}

export interface EntryList<Entry extends Listed> {
  readonly entries: readonly Entry[];
  /** Index of the current entry; 0 in an empty queue. */
  readonly index: number;
}

/** `next`: right after the current song. `queue`: after the songs that were added by hand. `last` is Play last, which
 *  update-list.ts turns into one of the others. */
export const INSERT_PLACES = ['next', 'queue', 'end', 'last'] as const;
export type InsertPlace = (typeof INSERT_PLACES)[number];

export const ENTRY_ID_MAX = 2 ** 52;

/** The first id for some new entries. The others count up from it, so their original order survives a shuffle. */
export const newEntryId = (): EntryId => Math.floor(Math.random() * ENTRY_ID_MAX);

const ID_GAP_MIN = 2 ** 30;

/** A random distance between two ranges of ids. It is longer than any list, and far too short to use up the ids. */
const idGap = (): number => Math.floor((1 + Math.random()) * ID_GAP_MIN);

/** The first id for songs that extend a list, so that they stay last when shuffle is turned off. */
export const entryIdAfter = (entries: readonly Listed[]): EntryId =>
  entries.reduce((last, { id, isAdded }) => (isAdded ? last : Math.max(last, id)), 0) + idGap();

/** Whether an id comes from `entryIdAfter`, in a list whose lowest id is `first`. Ids from `newEntryId` are almost
 *  always much further apart. */
export const extendsList = (id: EntryId, first: EntryId): boolean =>
  id - first >= ID_GAP_MIN && id - first < 1000 * ID_GAP_MIN;

export function shuffle<T>(list: readonly T[], random: () => number = Math.random): T[] {
  const mixed = [...list];
  for (let i = mixed.length - 1; i > 0; i -= 1) {
    const j = Math.floor(random() * (i + 1));
    [mixed[i], mixed[j]] = [mixed[j] as T, mixed[i] as T];
  }
  return mixed;
}

export const indexOfEntry = (entries: readonly Listed[], id: EntryId | undefined): number =>
  entries.findIndex((entry) => entry.id === id);

/** Whether two entries are parts of one book. */
export type BookTest<Entry> = (a: Entry, b: Entry) => boolean;

/** The index of the current entry, or of the last part of its book. */
export const lastPartIndex = <Entry extends Listed>(list: EntryList<Entry>, areOneBook: BookTest<Entry>): number =>
  list.entries.findIndex((entry, i) => {
    const following = list.entries[i + 1];
    return i >= list.index && !(following && areOneBook(entry, following));
  });

/** Puts songs behind the current one, or behind the rest of its book. */
function withWaiting<Entry extends Listed>(
  list: EntryList<Entry>,
  waiting: readonly Entry[],
  areOneBook: BookTest<Entry>,
): EntryList<Entry> {
  return inserted(list, waiting, { place: 'next', after: list.entries[lastPartIndex(list, areOneBook)]?.id });
}

/** Starts a list at `next.index`. The songs that were added by hand and have not played yet follow that song or book. */
export function started<Entry extends Listed>(
  before: EntryList<Entry>,
  next: EntryList<Entry>,
  areOneBook: BookTest<Entry>,
): EntryList<Entry> {
  const added = before.entries.slice(before.index + 1).filter(({ isAdded }) => isAdded);
  return withWaiting(next, added, areOneBook);
}

export const countAdded = (entries: readonly Listed[]): number => entries.filter(({ isAdded }) => isAdded).length;

/** The songs that were added by hand, and play before the list continues. */
export function nextInQueue<Entry extends Listed>({ entries, index }: EntryList<Entry>): readonly Entry[] {
  const end = entries.findIndex(({ isAdded }, i) => i > index && !isAdded);
  return entries.slice(index + 1, end < 0 ? undefined : end);
}

/** Jumps to another entry. The added songs follow it or its book, unless the jump skips ahead among them. Those that
 *  have played don't come up again. */
export function jumpedWithAdded<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  to: number,
  areOneBook: BookTest<Entry>,
): EntryList<Entry> {
  const from = entries[to]?.isAdded ? to : Math.min(index, to);
  // After a step back from an added song, that song is waiting again too, so it stays ahead of the other added ones.
  const waiting = entries.filter(
    ({ isAdded }, i) => isAdded && i > from && (i > index || (i === index && i === to + 1)),
  );
  const leaving = new Set([...waiting.map(({ id }) => id), ...playedAddedAfter({ entries, index }, to)]);
  return withWaiting(removed({ entries, index: to }, leaving), waiting, areOneBook);
}

/** Moves to the file in which a book continues, which nobody has chosen. Added songs that this would pass wait for the
 *  book's end, and those that have played don't come up again. */
export function continuedAt<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  to: number,
  areOneBook: BookTest<Entry>,
): EntryList<Entry> {
  const between = entries.slice(Math.min(index, to) + 1, Math.max(index, to));
  const added = between.filter((entry) => entry.isAdded && !areOneBook(entry, entries[to] as Entry));
  if (added.length === 0) return { entries, index: to };

  const rest = removed({ entries, index: to }, new Set(added.map(({ id }) => id)));
  return to > index ? withWaiting(rest, added, areOneBook) : rest;
}

/** Entries that are already in the queue are skipped, so a request can safely be repeated.
 *  @param where.after takes precedence over `place`, as long as that entry is in the queue */
export function inserted<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  some: readonly Entry[],
  where: { readonly place: Exclude<InsertPlace, 'last'>; readonly after?: EntryId | undefined },
): EntryList<Entry> {
  const known = new Set(entries.map(({ id }) => id));
  const fresh = some.filter(({ id }) => !known.has(id));
  let at = indexOfEntry(entries, where.after) + 1;
  if (at === 0) {
    at = where.place === 'end' ? entries.length : index + 1;
    while (where.place === 'queue' && entries[at]?.isAdded) at += 1;
  }
  return {
    entries: [...entries.slice(0, at), ...fresh, ...entries.slice(at)],
    index: at <= index && entries.length > 0 ? index + fresh.length : index,
  };
}

/** Moves an entry behind `after`. Nothing happens if someone else has removed the entry in the meantime. */
export function moved<Entry extends Listed>(list: EntryList<Entry>, id: EntryId, after: EntryId): EntryList<Entry> {
  const entry = list.entries[indexOfEntry(list.entries, id)];
  if (entry === undefined || id === after) return list;
  const { entries } = inserted(removed(list, new Set([id])), [entry], { place: 'next', after });
  return { entries, index: indexOfEntry(entries, list.entries[list.index]?.id) };
}

/** If the current entry is removed, the next one takes its place, or the last one at the end of the queue. */
export function removed<Entry extends Listed>(list: EntryList<Entry>, ids: ReadonlySet<EntryId>): EntryList<Entry> {
  const stays = ({ id }: Entry): boolean => !ids.has(id);
  const entries = list.entries.filter(stays);
  const index = list.entries.slice(0, list.index).filter(stays).length;
  return { entries, index: Math.max(0, Math.min(index, entries.length - 1)) };
}

/** Keeps only the current entry, and with `keepAdded` the upcoming songs that were added by hand. */
export const cleared = <Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  { keepAdded = false }: { readonly keepAdded?: boolean | undefined },
): EntryList<Entry> => ({
  entries: entries.filter(({ isAdded }, i) => i === index || (keepAdded && isAdded && i > index)),
  index: 0,
});

/** The songs that were added by hand, have had their turn, and would play again after a move back to `to`. */
export const playedAddedAfter = ({ entries, index }: EntryList<Listed>, to: number): EntryId[] =>
  entries.slice(to + 1, index + 1).flatMap(({ id, isAdded }) => (isAdded ? id : []));

/** Makes the ids of the list count up, so that its present order survives a shuffle. The current entry keeps its id,
 *  because devices are playing it. */
export function renumbered<Entry extends Listed>(list: EntryList<Entry>): EntryList<Entry> {
  const { entries, index } = list;
  const ids = entries.flatMap(({ id, isAdded }) => (isAdded ? [] : id));
  if (ids.every((id, i) => id > (ids[i - 1] ?? -1))) return list;

  const currentId = entries[index]?.id ?? 0;
  const firstBefore = Math.max(0, currentId - idGap());
  const firstAfter = currentId + idGap();
  const withNewId = (entry: Entry, i: number): Entry => {
    const id = (i < index ? firstBefore : firstAfter) + i;
    // A client may have chosen ids so small that there is no room below the current one.
    return entry.isAdded || i === index || (i < index && id >= currentId) ? entry : { ...entry, id };
  };
  return { entries: entries.map(withNewId), index };
}
