// Finds the rows that have a given key. It is a hash table with doubly linked chains in typed arrays, so adding and
// removing take constant time however many rows share a key.
import { mix } from '../../../lib/mix.ts';
import { grown } from '../search/arena.ts';
import type { Archive } from '../snapshot/archive.ts';

export class RowIndex {
  readonly #keyOf: (row: number) => number;
  /** The first row of each chain. Row 0 does not exist, so it ends a chain. */
  #heads = new Uint32Array(256);
  #next: Uint32Array = new Uint32Array(256);
  #previous: Uint32Array = new Uint32Array(256);
  #size = 0;

  /** @param keyOf rows whose key is 0 are not indexed; remove a row before its key changes */
  constructor(keyOf: (row: number) => number) {
    this.#keyOf = keyOf;
  }

  /** @param limit stops after so many rows */
  rowsWith(key: number, limit = Infinity): number[] {
    const rows: number[] = [];
    if (key === 0) return rows;
    let row = this.#heads[this.#chainOf(key)] as number;
    for (; row !== 0 && rows.length < limit; row = this.#next[row] as number)
      if (this.#keyOf(row) === key) rows.push(row);
    return rows;
  }

  /** Whether any other row has the same key. */
  isShared(row: number): boolean {
    const key = this.#keyOf(row);
    if (key === 0) return false;
    for (let other = this.#heads[this.#chainOf(key)] as number; other !== 0; other = this.#next[other] as number)
      if (other !== row && this.#keyOf(other) === key) return true;
    return false;
  }

  add(row: number): void {
    if (this.#keyOf(row) === 0) return;
    this.#next = grown(this.#next, row + 1);
    this.#previous = grown(this.#previous, row + 1);
    if (++this.#size > this.#heads.length) this.#grow();
    this.#link(row);
  }

  remove(row: number): void {
    const key = this.#keyOf(row);
    if (key === 0) return;
    const next = this.#next[row] as number;
    const previous = this.#previous[row] as number;
    if (previous === 0) this.#heads[this.#chainOf(key)] = next;
    else this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#size -= 1;
  }

  persist(archive: Archive): void {
    this.#heads = archive.array(this.#heads);
    this.#next = archive.array(this.#next);
    this.#previous = archive.array(this.#previous);
    this.#size = archive.value(this.#size);
  }

  #chainOf(key: number): number {
    return mix(key) & (this.#heads.length - 1);
  }

  #link(row: number): void {
    const chain = this.#chainOf(this.#keyOf(row));
    const first = this.#heads[chain] as number;
    this.#next[row] = first;
    this.#previous[row] = 0;
    this.#previous[first] = row;
    this.#heads[chain] = row;
  }

  #grow(): void {
    const heads = this.#heads;
    this.#heads = new Uint32Array(2 * heads.length);
    for (let row of heads) {
      while (row !== 0) {
        const next = this.#next[row] as number;
        this.#link(row);
        row = next;
      }
    }
  }
}
