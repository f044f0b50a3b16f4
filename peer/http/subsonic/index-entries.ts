// The written entries of a music app's index, kept as bytes so that a request only has to copy them.
import { grown } from '../../../storage/library/search/arena.ts';

const PAGE_BYTES = 64 * 1024;

/** The numbers kept for each entry: the page (buffer) that holds its bytes, their start and end, its letter, and the
 *  offset for its picture's address. Pages count from 1, so that 0 means "not written". */
const CELL = { page: 0, start: 1, end: 2, letter: 3, imageAt: 4 } as const;
const CELLS = 5;

/** Kept entries lack the start of their picture's address, which differs from app to app and is inserted after this
 *  pattern. A name can't match the pattern, because quotes in names are escaped. */
const BEFORE_IMAGE = /"artistImageUrl":"| artistImageUrl="/;

/** Adjacent entries, which are copied together. */
export interface Run {
  readonly page: Buffer;
  readonly start: number;
  end: number;
}

export const runOf = (text: string): Run => {
  const page = Buffer.from(text);
  return { page, start: 0, end: page.length };
};

/** Written entries, by an artist's row or a folder's position. Bytes are only appended, so a run stays valid. */
export class Entries {
  readonly #pages: Buffer[] = [Buffer.alloc(0), Buffer.alloc(0)];
  readonly #letters: string[] = [];
  #cells: Uint32Array = new Uint32Array(CELLS);
  #end = 0;
  #outdatedBytes = 0;

  /** Whether outdated entries fill more than about half of the pages. */
  get isWasteful(): boolean {
    return 2 * this.#outdatedBytes > this.#pages.length * PAGE_BYTES;
  }

  has(row: number): boolean {
    return this.#cell(row, CELL.page) !== 0;
  }

  set(row: number, letter: string, text: string): void {
    const bytes = Buffer.byteLength(text);
    if (this.#end + bytes > (this.#pages.at(-1) as Buffer).length) {
      this.#pages.push(Buffer.alloc(Math.max(bytes, PAGE_BYTES)));
      this.#end = 0;
    }

    const start = this.#end;
    this.#end += (this.#pages.at(-1) as Buffer).write(text, start);

    if (this.#letters.lastIndexOf(letter) < 0) this.#letters.push(letter);
    this.#cells = grown(this.#cells, (row + 1) * CELLS);
    const image = BEFORE_IMAGE.exec(text);
    const imageAt = image ? start + Buffer.byteLength(text.slice(0, image.index) + image[0]) : 0;
    this.#cells.set(
      [this.#pages.length - 1, start, this.#end, this.#letters.lastIndexOf(letter), imageAt],
      row * CELLS,
    );
  }

  delete(row: number): void {
    this.#outdatedBytes += this.#cell(row, CELL.end) - this.#cell(row, CELL.start);
    this.#cells.fill(0, row * CELLS, (row + 1) * CELLS);
  }

  /** Appends an entry to the runs of its letter, unless it is empty. */
  appendTo(runsOf: (letter: string) => Run[], row: number, imageBase: Run): void {
    const start = this.#cell(row, CELL.start);
    const end = this.#cell(row, CELL.end);
    if (start === end) return;

    const page = this.#pages[this.#cell(row, CELL.page)] as Buffer;
    const runs = runsOf(this.#letters[this.#cell(row, CELL.letter)] as string);
    const last = runs[runs.length - 1];
    const imageAt = this.#cell(row, CELL.imageAt);
    if (last?.page === page && last.end === start) last.end = imageAt || end;
    else runs.push({ page, start, end: imageAt || end });
    if (imageAt !== 0) runs.push(imageBase, { page, start: imageAt, end });
  }

  #cell(row: number, cell: number): number {
    return this.#cells[row * CELLS + cell] ?? 0;
  }
}
