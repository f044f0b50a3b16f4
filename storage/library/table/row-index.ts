// Finds the rows that have a given key. It is a hash table with linked chains, which grows by splitting one chain at a
// time (linear hashing), so adding a row never rehashes the others.
import { mix } from '../../../lib/mix.ts';
import type { Archive } from '../snapshot/archive.ts';
import { NumberColumn } from './number-column.ts';

/** Removing a row searches this far along its chain before it resorts to backward links. */
const SEARCHED_MAX = 64;

export class RowIndex {
  readonly #keyOf: (row: number) => number;
  /** The first row of each chain. Row 0 does not exist, so it ends a chain. */
  readonly #heads = new NumberColumn();
  readonly #next = new NumberColumn();
  /** Hints for long chains from which rows were removed. They may be outdated, and are not saved. */
  readonly #previous = new NumberColumn();
  #chains = 1;
  #size = 0;

  /** @param keyOf rows whose key is 0 are not indexed; remove a row before its key changes */
  constructor(keyOf: (row: number) => number) {
    this.#keyOf = keyOf;
  }

  /** The order is arbitrary. @param limit stops after so many rows */
  rowsWith(key: number, limit = Infinity): number[] {
    const rows: number[] = [];
    if (key === 0) return rows;
    for (let row = this.#heads.get(this.#chainOf(key)); row !== 0 && rows.length < limit; row = this.#next.get(row))
      if (this.#keyOf(row) === key) rows.push(row);
    return rows;
  }

  /** Whether any other row has the same key. */
  isShared(row: number): boolean {
    const key = this.#keyOf(row);
    if (key === 0) return false;
    for (let other = this.#heads.get(this.#chainOf(key)); other !== 0; other = this.#next.get(other))
      if (other !== row && this.#keyOf(other) === key) return true;
    return false;
  }

  add(row: number): void {
    if (this.#keyOf(row) === 0) return;
    if (++this.#size > this.#chains) this.#split();
    this.#link(row);
  }

  remove(row: number): void {
    const key = this.#keyOf(row);
    if (key === 0) return;

    const chain = this.#chainOf(key);
    const previous = this.#before(row, chain);
    const next = this.#next.get(row);
    if (previous === 0) this.#heads.set(chain, next);
    else this.#next.set(previous, next);
    if (this.#previous.get(next) !== 0) this.#previous.set(next, previous);

    // An outdated hint must not find this row linked.
    this.#next.set(row, 0);
    this.#size -= 1;
  }

  persist(archive: Archive): void {
    for (const part of [this.#heads, this.#next]) part.persist(archive);
    this.#chains = archive.value(this.#chains);
    this.#size = archive.value(this.#size);
  }

  /** The row before this one in its chain, or 0 if it is the first. */
  #before(row: number, chain: number): number {
    if (this.#next.get(this.#previous.get(row)) === row) return this.#previous.get(row);
    let previous = 0;
    for (let at = this.#heads.get(chain), steps = 0; at !== row; previous = at, at = this.#next.get(at)) {
      if (at === 0) throw new Error('the row is not in the index');
      if (++steps > SEARCHED_MAX) this.#previous.set(at, previous);
    }
    return previous;
  }

  /** A key whose chain doesn't exist yet belongs to the chain from which that one will be split. */
  #chainOf(key: number): number {
    const mask = -1 >>> Math.clz32(this.#chains);
    const chain = mix(key) & mask;
    return chain < this.#chains ? chain : chain & (mask >>> 1);
  }

  #link(row: number): void {
    const chain = this.#chainOf(this.#keyOf(row));
    this.#next.set(row, this.#heads.get(chain));
    this.#heads.set(chain, row);
  }

  #split(): void {
    const chain = this.#chains - (1 << (31 - Math.clz32(this.#chains)));
    this.#chains += 1;

    let row = this.#heads.get(chain);
    if (row !== 0) this.#heads.set(chain, 0);
    while (row !== 0) {
      const next = this.#next.get(row);
      this.#link(row);
      row = next;
    }
  }
}
