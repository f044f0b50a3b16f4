// Rows of 32-bit cells, stored column by column. Row 0 is never used, so that 0 can mean "none".
import { ID_BYTES } from '../../../lib/ids.ts';
import type { Archive } from '../snapshot/archive.ts';
import { NumberColumn } from './number-column.ts';
import { RowIndex } from './row-index.ts';

/** The digits of an id that one cell holds. */
export const CELL_DIGITS = 8;
export const ID_CELLS = ID_BYTES / 4;

const parsed = new Uint32Array(ID_CELLS);
const parsedBytes = Buffer.from(parsed.buffer);
let parsedId = '';
const gathered = new Uint32Array(ID_CELLS);
const gatheredBytes = Buffer.from(gathered.buffer);

/** Returns -1 for anything but a hexadecimal digit. */
function digitAt(id: string, at: number): number {
  const code = id.charCodeAt(at);
  if (code >= 0x30 && code <= 0x39) return code - 0x30;
  const letter = (code | 0x20) - 0x61;
  return letter >= 0 && letter < 6 ? letter + 10 : -1;
}

/** The cells of an id, or of its first digits. One request usually asks for the same id several times in a row. */
function cellsOf(id: string): Uint32Array {
  if (id !== parsedId) {
    // For so few digits, this is several times quicker than `Buffer.write`.
    let at = 0;
    for (; at < ID_BYTES && 2 * at + 1 < id.length; at++) {
      const byte = (digitAt(id, 2 * at) << 4) | digitAt(id, 2 * at + 1);
      if (byte < 0) break;
      parsedBytes[at] = byte;
    }
    while (at < ID_BYTES) parsedBytes[at++] = 0;
    parsedId = id;
  }
  return parsed;
}

/** One of the cells that hold an id; by default, that of its first eight digits. */
export const cellOf = (id: string, index = 0): number => cellsOf(id)[index] as number;

/** Cells from `column` on that nearly always repeat the cells from `of` on in their row. Only the difference (XOR)
 *  is stored, so set the cells at `of` first. */
interface Repeat {
  readonly column: number;
  readonly of: number;
  readonly cells?: number;
}

export class Cells<Column extends number = number> {
  readonly #columns: readonly NumberColumn[];
  readonly #originals: (NumberColumn | undefined)[];
  #end = 1;
  readonly #free: number[] = [];

  /** @param width the number of cells in a row */
  constructor(width: number, repeats: readonly Repeat[] = []) {
    this.#columns = Array.from({ length: width }, () => new NumberColumn());
    this.#originals = Array.from({ length: width });
    for (const { column, of, cells = 1 } of repeats)
      for (let i = 0; i < cells; i++) this.#originals[column + i] = this.#columns[of + i];
  }

  /** One more than the highest row that was ever used. */
  get end(): number {
    return this.#end;
  }

  /** The rows below `end` that are not in use. */
  get free(): readonly number[] {
    return this.#free;
  }

  /** Returns a row whose cells are all 0. */
  addRow(): number {
    return this.#free.pop() ?? this.#end++;
  }

  removeRow(row: number): void {
    for (const column of this.#columns) column.set(row, 0);
    this.#free.push(row);
  }

  get(row: number, column: Column, offset = 0): number {
    const stored = (this.#columns[column + offset] as NumberColumn).get(row);
    const original = this.#originals[column + offset];
    return original === undefined ? stored : (stored ^ original.get(row)) >>> 0;
  }

  set(row: number, column: Column, value: number): void {
    (this.#columns[column] as NumberColumn).set(row, value ^ (this.#originals[column]?.get(row) ?? 0));
  }

  /** An empty index of a column. The caller adds and removes its rows. */
  indexBy(column: Column): RowIndex {
    return new RowIndex((row) => this.get(row, column));
  }

  idAt<Id extends string>(row: number, column: Column): Id {
    for (let i = 0; i < ID_CELLS; i++) gathered[i] = this.get(row, column, i);
    return gatheredBytes.toString('hex') as Id;
  }

  /** One cell of an id, as the number that its digits spell. */
  digitsAt(row: number, column: Column, offset = 0): number {
    gathered[0] = this.get(row, column, offset);
    return gatheredBytes.readUInt32BE(0);
  }

  compareIds(a: number, b: number, column: Column): number {
    let order = 0;
    for (let i = 0; i < ID_CELLS && order === 0; i++) order = this.digitsAt(a, column, i) - this.digitsAt(b, column, i);
    return order;
  }

  hasId(row: number, column: Column, id: string): boolean {
    const sought = cellsOf(id);
    for (let i = 0; i < ID_CELLS; i++) if (this.get(row, column, i) !== sought[i]) return false;
    return id.length === 2 * ID_BYTES;
  }

  setId(row: number, column: Column, id: string): void {
    for (let i = 0; i < ID_CELLS; i++) this.set(row, (column + i) as Column, cellOf(id, i));
  }

  /** Sets the first cells of a row. */
  write(row: number, cells: Uint32Array): void {
    for (let i = 0; i < cells.length; i++) this.set(row, i as Column, cells[i] as number);
  }

  /** Whether a row starts with these cells. */
  holds(row: number, cells: Uint32Array): boolean {
    return cells.every((cell, i) => cell === this.get(row, i as Column));
  }

  persist(archive: Archive): void {
    for (const column of this.#columns) column.persist(archive);
    this.#end = archive.value(this.#end);
    archive.list(this.#free);
  }
}
