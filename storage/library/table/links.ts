// A many-to-many relation between the rows of two tables, with a number for each pair.
import type { Archive } from '../snapshot/archive.ts';
import { Cells } from './cells.ts';

const LINK = { from: 0, to: 1, value: 2 };

export interface Link {
  /** The row at the other end. */
  readonly row: number;
  readonly value: number;
}

export class Links {
  readonly #cells = new Cells(LINK.value + 1);
  readonly #byFrom = this.#cells.indexBy(LINK.from);
  readonly #byTo = this.#cells.indexBy(LINK.to);

  from(row: number): Link[] {
    return this.#byFrom.rowsWith(row).map((link) => this.#read(link, LINK.to));
  }

  to(row: number): Link[] {
    return this.#byTo.rowsWith(row).map((link) => this.#read(link, LINK.from));
  }

  /** Adds to the number of a pair, which is linked unless that is 0. It searches the links of `from`.
   *  @returns 1 if the link is new, -1 if it is gone, and otherwise 0 */
  add({ from, to }: { readonly from: number; readonly to: number }, amount: number): number {
    const cells = this.#cells;
    const known = this.#byFrom.rowsWith(from).find((link) => cells.get(link, LINK.to) === to);
    const link = known ?? cells.addRow();
    cells.set(link, LINK.value, cells.get(link, LINK.value) + amount);

    if (known === undefined) {
      cells.set(link, LINK.from, from);
      cells.set(link, LINK.to, to);
      for (const index of [this.#byFrom, this.#byTo]) index.add(link);
      return 1;
    }

    if (cells.get(link, LINK.value) > 0) return 0;
    for (const index of [this.#byFrom, this.#byTo]) index.remove(link);
    cells.removeRow(link);
    return -1;
  }

  persist(archive: Archive): void {
    for (const part of [this.#cells, this.#byFrom, this.#byTo]) part.persist(archive);
  }

  #read(link: number, end: number): Link {
    return { row: this.#cells.get(link, end), value: this.#cells.get(link, LINK.value) };
  }
}
