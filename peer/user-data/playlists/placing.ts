// Positions for new items of a playlist. Mostly no other item moves, with two exceptions:
//
// - Two machines put items at the same place, so their positions are equal. Nothing fits between them. The equal ones
//   behind the gap move along.
// - A gap was used so often that positions become too long. Then every item gets a fresh position.
import assert from 'node:assert/strict';
import type { ItemId } from '../../../lib/ids.ts';
import { type Position, positionsBetween } from './position.ts';

export interface Placed {
  readonly id: ItemId;
  readonly position: Position;
}

export interface Placing {
  /** Positions of the new items. */
  readonly positions: readonly Position[];
  /** New positions of other items that have to move. */
  readonly moved: ReadonlyMap<ItemId, Position>;
}

/** @param items all items in the order of the list
 *  @param gap index to insert at; a number beyond the last item means the end */
export function place(items: readonly Placed[], gap: number, { count }: { readonly count: number }): Placing {
  const at = Math.min(gap, items.length);
  const before = items[at - 1]?.position ?? null;
  let end = at;
  while (before !== null && items[end]?.position === before) end += 1;
  const equals = items.slice(at, end);
  const local = positionsBetween(before, items[end]?.position ?? null, count + equals.length);
  if (local) return { positions: local.slice(0, count), moved: new Map(equals.map(({ id }, i) => [id, local[count + i] as Position])) };

  const fresh = positionsBetween(null, null, items.length + count);
  assert(fresh, 'there is room for every item between the two ends');
  const moved = new Map<ItemId, Position>();
  for (const [i, { id, position }] of items.entries()) {
    const wanted = fresh[i < at ? i : i + count] as Position;
    if (wanted !== position) moved.set(id, wanted);
  }
  return { positions: fresh.slice(at, at + count), moved };
}
