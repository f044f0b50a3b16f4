// An unsigned 32-bit number for each row, in as few bits as the largest one needs. A column that is nearly always 0
// keeps only its exceptions, so a rare tag costs other songs nothing.
import type { Archive } from '../snapshot/archive.ts';

/** An exception takes about as much memory as this many packed rows. */
const ROWS_PER_EXCEPTION = 64;
const GROWTH = 1.25;
const SPARE_ROWS_MIN = 256;

/** A number may straddle two words. The shifts come in two steps, because a shift by 32 does nothing. */
function read(words: Int32Array, bits: number, row: number): number {
  const at = (row * bits) >>> 5;
  const shift = (row * bits) & 31;
  const both = ((words[at] as number) >>> shift) | (((words[at + 1] as number) << 1) << (31 - shift));
  return (both << (32 - bits)) >>> (32 - bits);
}

function write(words: Int32Array, bits: number, row: number, value: number): void {
  const at = (row * bits) >>> 5;
  const shift = (row * bits) & 31;
  const flipped = read(words, bits, row) ^ value;
  (words[at] as number) ^= flipped << shift;
  (words[at + 1] as number) ^= (flipped >>> 1) >>> (31 - shift);
}

export class NumberColumn {
  #words = new Int32Array(0);
  #bits = 1;
  /** The number of packed rows. Later rows are 0, or among the exceptions. */
  #length = 0;
  #exceptions = new Map<number, number>();

  get(row: number): number {
    if (row < this.#length) return read(this.#words, this.#bits, row);
    return this.#exceptions.size === 0 ? 0 : (this.#exceptions.get(row) ?? 0);
  }

  set(row: number, value: number): void {
    if (row >= this.#length) return this.#setException(row, value >>> 0);
    const bits = 32 - Math.clz32(value);
    if (bits > this.#bits) this.#resize(this.#length, bits);
    write(this.#words, this.#bits, row, value);
  }

  add(row: number, amount: number): void {
    this.set(row, this.get(row) + amount);
  }

  /** The rows whose numbers have all bits of a mask, which must not be 0. */
  rowsWithBits(mask: number): number[] {
    const words = this.#words;
    const bits = this.#bits;
    const wanted = mask | 0;
    // Every search runs this loop, so it leaves the next row's bits in `value`. A mask that fits can't match them.
    const length = 32 - Math.clz32(mask) <= bits ? this.#length : 0;

    const rows: number[] = [];
    for (let row = 0, bit = 0; row < length; row++, bit += bits) {
      const at = bit >>> 5;
      const value = ((words[at] as number) >>> bit) | (((words[at + 1] as number) << 1) << ~bit);
      if ((value & wanted) === wanted) rows.push(row);
    }
    for (const [row, value] of this.#exceptions) if ((mask & ~value) === 0) rows.push(row);
    return rows;
  }

  persist(archive: Archive): void {
    this.#words = new Int32Array(archive.array(new Uint32Array(this.#words.buffer)).buffer);
    this.#bits = archive.value(this.#bits);
    this.#length = archive.value(this.#length);
    this.#exceptions = new Map(archive.value([...this.#exceptions]));
  }

  /** Sets a row beyond the packed ones. Once the exceptions cost as much as packing up to this row, they are packed. */
  #setException(row: number, value: number): void {
    const exceptions = this.#exceptions;
    if (value === 0) return void (exceptions.size > 0 && exceptions.delete(row));
    if (exceptions.set(row, value).size * ROWS_PER_EXCEPTION < row - this.#length) return;
    this.#resize(Math.ceil(row * GROWTH) + SPARE_ROWS_MIN, this.#bits);
    for (const [other, number] of exceptions)
      if (other < this.#length && exceptions.delete(other)) this.set(other, number);
  }

  #resize(length: number, bits: number): void {
    const words = new Int32Array(Math.ceil((length * bits) / 32) + 1);
    if (bits === this.#bits) words.set(this.#words);
    else for (let row = 0; row < this.#length; row++) write(words, bits, row, read(this.#words, this.#bits, row));
    this.#words = words;
    this.#bits = bits;
    this.#length = length;
  }
}
