// Collects results as a Markdown table with a column for each size of library.
export const shown = (value: number): string =>
  value.toLocaleString('en', { maximumSignificantDigits: value < 10 ? 2 : 3 });
export const duration = (ms: number): string => (ms < 1_000 ? `${shown(ms)} ms` : `${shown(ms / 1_000)} s`);
export const withRatio = (ms: number, baseMs: number): string => `${duration(ms)} (${shown(ms / baseMs)}×)`;

export class Table {
  readonly #rows = new Map<string, string[]>();
  readonly #firstColumn = new Map<string, number>();

  add(row: string, cell: string): void {
    this.#rows.set(row, [...(this.#rows.get(row) ?? []), cell]);
    console.error(`${row}: ${cell}`);
  }

  /** Adds a time with its ratio to the first column. */
  addGrowth(row: string, ms: number): void {
    const baseMs = this.#firstColumn.get(row);
    if (baseMs === undefined) this.#firstColumn.set(row, ms);
    this.add(row, baseMs ? withRatio(ms, baseMs) : duration(ms));
  }

  /** Rows with fewer cells belong to the last columns. */
  print(sizes: readonly number[]): void {
    console.log(`| songs | ${sizes.map((songs) => songs.toLocaleString('en')).join(' | ')} |`);
    console.log(`|---|${'---|'.repeat(sizes.length)}`);
    for (const [row, cells] of this.#rows)
      console.log(`| ${row} |${' |'.repeat(sizes.length - cells.length)} ${cells.join(' | ')} |`);
  }
}
