// Turns a queue's new entries into writes. A small change becomes a few edits, which merge with those of other
// computers. A large one, or a new order, stores the whole list again.
import type { PeerId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { type EntryId, type EntryList, newEntryId } from '../../../lib/music/queue-edits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { type Position, positionsBetween } from '../playlists/position.ts';
import { type Edit, EDITS_PAGE, editsPart, PAGE_ENTRIES, SONGS_PAGE, songsPart } from './list-records.ts';
import { isInEffect, latestEdits, type MergedList, type Parts, storedPositions } from './merge-list.ts';
import type { QueueEntry } from './queue.ts';
import type { ListRef } from './session-record.ts';

/** Beyond this many removals and ordinary songs, a new list is smaller than the edits. */
const EDITS_MAX = 200;
/** Small pages keep the writes small. */
const EDIT_PAGE_BYTES = 2_048;
/** New entries take one of this many gaps at random, so that two albums added at the same time don't interleave. */
const GAPS = 64;

export interface ListWrite {
  readonly ref: ListRef;
  /** New values by the last parts of their keys. */
  readonly values: ReadonlyMap<string, Value | null>;
}

export interface ListContext {
  readonly list: MergedList;
  readonly parts: Parts;
  readonly self: PeerId;
  readonly stamp: Lamport;
}

/** Whether an entry needs more than a page of songs can say about it. */
const needsEdit = ({ isAdded, reason, isPicked = false, isSent = false }: QueueEntry): boolean =>
  isAdded || isPicked || isSent || reason !== undefined;

/** Finds positions for the entries that have none. Undefined if the others are out of order, or leave no room. */
function place(
  entries: readonly QueueEntry[],
  positionOf: (entry: QueueEntry) => Position | undefined,
): Map<QueueEntry, Position> | undefined {
  const placed = new Map<QueueEntry, Position>();
  let before: Position | null = null;
  let waiting: QueueEntry[] = [];
  for (const entry of [...entries, undefined]) {
    const after = entry ? positionOf(entry) : null;
    if (after === undefined) {
      waiting.push(entry as QueueEntry);
      continue;
    }
    if (before !== null && after !== null && after < before) return undefined;
    if (waiting.length > 0) {
      const [low, high] = positionsBetween(before, after, GAPS + 1)?.slice(Math.floor(Math.random() * GAPS)) ?? [];
      const positions = low && high && positionsBetween(low, high, waiting.length);
      if (!positions) return undefined;
      for (const [i, one] of waiting.entries()) placed.set(one, positions[i] as Position);
    }
    [before, waiting] = [after, []];
  }
  return placed;
}

const placements = (placed: ReadonlyMap<QueueEntry, Position>, list: number, stamp: Lamport): Edit[] =>
  Array.from(placed, ([entry, position]) => ({ id: entry.id, stamp, placed: { list, position, entry } }));

function removals({ list, stamp }: ListContext, entries: readonly QueueEntry[]): Edit[] {
  const wanted = new Set(entries.map(({ id }) => id));
  return list.entries.filter(({ id }) => !wanted.has(id)).map(({ id }) => ({ id, stamp }));
}

/** This computer's pages of edits with the new ones, and without those that no longer have any effect. */
function editValues(
  { list: { editPages }, self }: ListContext,
  fresh: readonly Edit[],
  { ref, stored }: { readonly ref: ListRef; readonly stored: ReadonlySet<EntryId> },
): Map<string, Value | null> {
  const latest = latestEdits([...editPages, { origin: self, part: 'new', edits: fresh }], ref);
  const others = editPages.filter(({ origin }) => origin !== self).flatMap(({ edits }) => edits);
  const placedByOthers = new Set(others.filter((edit) => edit.placed && isInEffect(edit, ref)).map(({ id }) => id));
  const isNeeded = (edit: Edit): boolean =>
    latest.get(edit.id) === edit && (edit.placed !== undefined || stored.has(edit.id) || placedByOthers.has(edit.id));

  const own = new Map(editPages.filter(({ origin }) => origin === self).map(({ part, edits }) => [part, edits]));
  const waiting = fresh.filter(isNeeded).reverse();
  const values = new Map<string, Value | null>();
  for (let page = 0; own.has(editsPart(page)) || waiting.length > 0; page += 1) {
    const before = own.get(editsPart(page)) ?? [];
    const edits = before.filter(isNeeded);
    const kept = edits.length;
    let bytes = waiting.length > 0 ? EDITS_PAGE.encode(edits).byteLength : 0;
    while (bytes < EDIT_PAGE_BYTES && waiting.length > 0) {
      const edit = waiting.pop() as Edit;
      edits.push(edit);
      bytes += EDITS_PAGE.encode([edit]).byteLength;
    }
    if (kept < before.length || kept < edits.length)
      values.set(editsPart(page), edits.length > 0 ? EDITS_PAGE.encode(edits) : null);
  }
  return values;
}

/** @returns undefined if the change needs a new list */
export function writeEdits(
  context: ListContext,
  entries: readonly QueueEntry[],
  moved: EntryId | undefined,
): ListWrite | undefined {
  const { ref, positions, stored } = context.list;
  const placed = place(entries, ({ id }) => (id === moved ? undefined : positions.get(id)));
  if (ref === undefined || placed === undefined) return undefined;
  const edits = [...removals(context, entries), ...placements(placed, ref.id, context.stamp)];
  if (edits.filter((edit) => !edit.placed || !needsEdit(edit.placed.entry)).length > EDITS_MAX) return undefined;
  return { ref, values: editValues(context, edits, { ref, stored }) };
}

/** Stores the entries as a new list, and deletes this computer's pages of songs that the new list doesn't need. */
export function writeList(context: ListContext, { entries, index }: EntryList<QueueEntry>): ListWrite {
  const { parts, self, stamp } = context;
  const plain = entries.filter((entry) => !needsEdit(entry));
  const inOrder = storedPositions(plain.length);
  const positions = new Map(plain.map((entry, i) => [entry, inOrder[i] as Position]));
  // Neighbours in a new list always have room between them.
  const placed = place(entries, (entry) => positions.get(entry)) as Map<QueueEntry, Position>;
  const current = entries[index];
  const start = (current && (positions.get(current) ?? placed.get(current))) ?? ('a0' as Position);
  const ref = { id: newEntryId(), stamp, length: plain.length, start };

  const edits = [...removals(context, entries), ...placements(placed, ref.id, stamp)];
  const values = editValues(context, edits, { ref, stored: new Set() });
  const isWritten = (page: number): boolean =>
    parts.get(songsPart(page))?.some(({ origin, value }) => origin === self && value !== null) ?? false;
  for (let page = 0; page * PAGE_ENTRIES < plain.length || isWritten(page); page += 1) {
    const some = plain.slice(page * PAGE_ENTRIES, (page + 1) * PAGE_ENTRIES);
    values.set(songsPart(page), some.length > 0 ? SONGS_PAGE.encode({ list: ref.id, entries: some }) : null);
  }
  return { ref, values };
}
