// Rows that stay in order while they change. When the order is next read, only the changed rows are compared.
import type { Compare } from './search/lists.ts';
import type { Archive } from './snapshot/archive.ts';

/** The index of the first row that fails a test, which all rows before it pass. */
export function partitionPoint(rows: Uint32Array, isBefore: (row: number) => boolean): number {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(rows[middle] as number)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A copy of an order without some rows.
 *  @param onGap gets the index in the copy at which each of them would be */
export function without(rows: Uint32Array, removed: ReadonlySet<number>, onGap?: (at: number) => void): Uint32Array {
  // The filter spares most rows the lookup in the set, which would take ten times as long.
  const filter = new Uint8Array(0x1000);
  for (const row of removed) filter[row & 0xfff] = 1;
  const kept = new Uint32Array(rows.length);
  let count = 0;
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i] as number;
    if (filter[row & 0xfff] === 0 || !removed.has(row)) kept[count++] = row;
    else onGap?.(count);
  }
  return kept.subarray(0, count);
}

/** A copy of an order with further rows in their places. */
export function merged(rows: Uint32Array, added: readonly number[], compare: Compare): Uint32Array {
  const all = new Uint32Array(rows.length + added.length);
  let from = 0;
  added.toSorted(compare).forEach((row, i) => {
    const until = partitionPoint(rows, (other) => compare(other, row) < 0);
    if (until > from) all.set(rows.subarray(from, until), from + i);
    all[until + i] = row;
    from = until;
  });
  all.set(rows.subarray(from), from + added.length);
  return all;
}

export class SortedRows {
  /** Lacks the changes since the last `update`. It is replaced, never changed. */
  rows: Uint32Array = new Uint32Array(0);
  /** The rows that were added, changed or removed. */
  readonly changed = new Set<number>();
  readonly #compare: Compare;
  readonly #exists: (row: number) => boolean;

  /** @param compare a total order */
  constructor(compare: Compare, exists: (row: number) => boolean) {
    this.#compare = compare;
    this.#exists = exists;
  }

  /** Puts changed rows in their places, up to a limit. */
  update(limit = Infinity): void {
    if (this.changed.size === 0) return;
    const kept = without(this.rows, this.changed);
    const added: number[] = [];
    for (const row of this.changed) {
      this.changed.delete(row);
      if (this.#exists(row) && added.push(row) === limit) break;
    }
    this.rows = merged(kept, added, this.#compare);
  }

  /** Call `update` first. */
  persist(archive: Archive): void {
    this.rows = archive.array(this.rows);
  }
}
