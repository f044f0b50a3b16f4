// Merges a queue's stored list with the edits of all computers. The latest edit of each entry wins. Entries that a
// listener added outlive the list that they were added to, so an addition survives even if another computer started a
// new list at the same time. All other edits end with their list.
import type { PeerId } from '../../../lib/ids.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import type { ValueFormat } from '../../../lib/records/values.ts';
import { newest, readable, type Winners } from '../base/merge.ts';
import { type Position, positionsBetween } from '../playlists/position.ts';
import {
  type Edit,
  EDITS_PAGE,
  isEditsPart,
  PAGE_ENTRIES,
  SONGS_PAGE,
  songsPart,
  SOURCE,
  SOURCE_PART,
} from './list-records.ts';
import { NO_SOURCE, type QueueEntry, type Source } from './queue.ts';
import type { ListRef } from './session-record.ts';

/** The registers of a queue's list, by the last parts of their keys. */
export type Parts = ReadonlyMap<string, Winners>;

export interface EditPage {
  readonly origin: PeerId;
  readonly part: string;
  readonly edits: readonly Edit[];
}

export interface MergedList {
  readonly ref: ListRef | undefined;
  readonly entries: readonly QueueEntry[];
  readonly positions: ReadonlyMap<EntryId, Position>;
  /** The entries in the stored list, including those that were removed since. */
  readonly stored: ReadonlySet<EntryId>;
  readonly editPages: readonly EditPage[];
  readonly source: Source;
  readonly isComplete: boolean;
}

let knownPositions: readonly Position[] = [];

/** The positions of a stored list's entries, which follow from their order. */
export function storedPositions(count: number): readonly Position[] {
  if (knownPositions.length < count) knownPositions = positionsBetween(null, null, count) ?? [];
  return knownPositions;
}

/** Whether an edit applies to this list. Removals, and entries that a listener added by hand, apply to any list. */
export const isInEffect = ({ placed }: Edit, list: ListRef | undefined): boolean =>
  placed === undefined || placed.entry.isAdded || placed.list === list?.id;

/** The edit that counts for each entry. */
export function latestEdits(pages: readonly EditPage[], list: ListRef | undefined): ReadonlyMap<EntryId, Edit> {
  const latest = new Map<EntryId, Edit>();
  for (const { edits } of pages.toSorted((a, b) => (a.origin + a.part < b.origin + b.part ? -1 : 1))) {
    for (const edit of edits) {
      if (isInEffect(edit, list) && edit.stamp >= (latest.get(edit.id)?.stamp ?? 0)) latest.set(edit.id, edit);
    }
  }
  return latest;
}

/** Keys are reused, so a register may hold a part of another list. */
function newestOfList<T extends { readonly list: number }>(
  list: number,
  winners: Winners,
  format: ValueFormat<T>,
): T | undefined {
  return newest(winners, (value) => {
    const record = format.decode(value);
    return record.list === list ? record : undefined;
  })?.record;
}

const editPagesOf = (parts: Parts): EditPage[] =>
  [...parts].flatMap(([part, winners]) =>
    isEditsPart(part)
      ? winners.map(({ origin, value }) => ({
          origin,
          part,
          edits: (value && readable(value, EDITS_PAGE.decode)) ?? [],
        }))
      : [],
  );

interface Placed {
  readonly entry: QueueEntry;
  readonly position: Position;
}

function storedEntries(parts: Parts, { id, length }: ListRef): Placed[] {
  const positions = storedPositions(length);
  const placed: Placed[] = [];
  for (let first = 0; first < length; first += PAGE_ENTRIES) {
    const winners = (parts.get(songsPart(first / PAGE_ENTRIES)) ?? []).filter(({ value }) => value !== null);
    const entries = newestOfList(id, winners, SONGS_PAGE)?.entries ?? [];
    for (const [i, entry] of entries.slice(0, length - first).entries())
      placed.push({ entry, position: positions[first + i] as Position });
  }
  return placed;
}

const byPosition = (a: Placed, b: Placed): number =>
  a.position === b.position ? a.entry.id - b.entry.id : a.position < b.position ? -1 : 1;

export function mergeList(parts: Parts, ref: ListRef | undefined): MergedList {
  const stored = ref ? storedEntries(parts, ref) : [];
  const editPages = editPagesOf(parts);
  const all = new Map(stored.map((placed) => [placed.entry.id, placed]));
  for (const { id, stamp, placed } of latestEdits(editPages, ref).values()) {
    // An edit from before the list was stored doesn't change an entry of that list.
    if (ref && stamp < ref.stamp && all.has(id)) continue;
    if (placed === undefined) all.delete(id);
    else if (placed.list === ref?.id) all.set(id, placed);
    // A song that was added to another list plays after the first song of this one.
    else all.set(id, { entry: placed.entry, position: `${ref?.start ?? 'a0'}01${placed.position}V` as Position });
  }
  const sorted = [...all.values()].sort(byPosition);
  return {
    ref,
    entries: sorted.map(({ entry }) => entry),
    positions: new Map(sorted.map(({ entry, position }) => [entry.id, position])),
    stored: new Set(stored.map(({ entry }) => entry.id)),
    editPages,
    source: (ref && newestOfList(ref.id, parts.get(SOURCE_PART) ?? [], SOURCE)?.source) ?? NO_SOURCE,
    isComplete: stored.length === (ref?.length ?? 0),
  };
}
