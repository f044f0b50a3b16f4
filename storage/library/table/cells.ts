// Rows of 32-bit cells in one typed array. Row 0 is never used, so that 0 can mean "none".
import { ID_BYTES } from '../../../lib/ids.ts';
import { grown } from '../search/arena.ts';
import type { Archive } from '../snapshot/archive.ts';

/** The digits of an id that one cell holds. */
export const CELL_DIGITS = 8;
export const ID_CELLS = ID_BYTES / 4;

const parsed = new Uint32Array(ID_CELLS);
const parsedBytes = Buffer.from(parsed.buffer);
let parsedId = '';

/** The cells of an id, or of its first digits. One request usually asks for the same id several times in a row. */
function cellsOf(id: string): Uint32Array {
  if (id !== parsedId) {
    parsed.fill(0);
    parsedBytes.write(id, 'hex');
    parsedId = id;
  }
  return parsed;
}

/** One of the cells that hold an id; by default, that of its first eight digits. */
export const cellOf = (id: string, index = 0): number => cellsOf(id)[index] as number;

export class Cells<Column extends number = number> {
  readonly #width: number;
  #cells: Uint32Array;
  #bytes: Buffer;
  #end = 1;
  readonly #free: number[] = [];

  /** @param width the number of cells in a row */
  constructor(width: number) {
    this.#width = width;
    this.#cells = new Uint32Array(64 * width);
    this.#bytes = Buffer.from(this.#cells.buffer);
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
    const row = this.#free.pop() ?? this.#end++;
    this.#use(grown(this.#cells, this.#end * this.#width));
    return row;
  }

  removeRow(row: number): void {
    this.#cells.fill(0, row * this.#width, (row + 1) * this.#width);
    this.#free.push(row);
  }

  get(row: number, column: Column, offset = 0): number {
    return this.#cells[row * this.#width + column + offset] as number;
  }

  set(row: number, column: Column, value: number): void {
    this.#cells[row * this.#width + column] = value;
  }

  idAt<Id extends string>(row: number, column: Column): Id {
    const start = 4 * (row * this.#width + column);
    return this.#bytes.toString('hex', start, start + ID_BYTES) as Id;
  }

  hasId(row: number, column: Column, id: string): boolean {
    const sought = cellsOf(id);
    for (let i = 0; i < ID_CELLS; i++) if (this.get(row, column, i) !== sought[i]) return false;
    return id.length === 2 * ID_BYTES;
  }

  setId(row: number, column: Column, id: string): void {
    this.#bytes.write(id, 4 * (row * this.#width + column), ID_BYTES, 'hex');
  }

  /** Sets the first cells of a row. */
  write(row: number, cells: Uint32Array): void {
    this.#cells.set(cells, row * this.#width);
  }

  /** Whether a row starts with these cells. */
  holds(row: number, cells: Uint32Array): boolean {
    return cells.every((cell, i) => cell === this.#cells[row * this.#width + i]);
  }

  persist(archive: Archive): void {
    this.#use(archive.array(this.#cells));
    this.#end = archive.value(this.#end);
    archive.list(this.#free);
  }

  #use(cells: Uint32Array): void {
    if (cells === this.#cells) return;
    this.#cells = cells;
    this.#bytes = Buffer.from(cells.buffer);
  }
}
