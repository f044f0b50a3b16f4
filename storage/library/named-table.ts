// All albums or all artists: their rows, a view of each row that was asked for, and their orders. A change only marks a
// row as stale. It is described again, which means filled from its songs, when it is next read or before a snapshot.
import type { Compare } from './search/lists.ts';
import type { Archive } from './snapshot/archive.ts';
import { SortedRows } from './sorted-rows.ts';
import { NAMED, type NamedRows } from './table/named-rows.ts';

const SORTED_PER_STEP = 2_048;
/** The work of describing one row and of one step of sorting, in songs. */
const WORK = { row: 8, sorting: 1_024 };

interface View {
  readonly id: string;
  /** If several once had the same id, the one with the lowest number inherits it. */
  readonly seniority: number;
}

interface NamedTableOptions<T> {
  readonly viewOf: (row: number) => T;
  /** Fills a stale row. */
  readonly describe: (view: T) => void;
  readonly onChange: (view: T) => void;
  /** How many of its songs had a former id in their tags, or before an edit. 0 if it claims the id for another reason. */
  readonly songsFrom: (view: T, former: string) => number;
  /** Picks the heirs of a former id that several claim. It gets them by seniority. Default: the first. */
  readonly heirsAmong?: (claimants: readonly T[]) => readonly T[];
  /** Another table whose rows the orders compare. */
  readonly sortsBy?: { describeAll(): void };
}

export class NamedTable<T extends View> {
  readonly rows: NamedRows;
  readonly #options: NamedTableOptions<T>;
  readonly #orders: SortedRows[] = [];
  readonly #stale = new Set<number>();
  /** The heirs of the former ids that several claim. Choosing them reads all their songs. */
  readonly #contested = new Map<string, readonly T[]>();
  readonly #views: (T | undefined)[] = [];

  constructor(rows: NamedRows, options: NamedTableOptions<T>) {
    this.rows = rows;
    this.#options = options;
  }

  at(row: number): T {
    // An array with a large gap would become a dictionary.
    while (this.#views.length < row) this.#views.push(undefined);
    return (this.#views[row] ??= this.#options.viewOf(row));
  }

  /** Undefined unless it has songs. */
  get(id: string): T | undefined {
    const row = this.rows.find(id);
    return this.#hasSongs(row) ? this.at(row) : undefined;
  }

  /** Like `get`, but also accepts a former id, under which apps, likes and ratings may know it. */
  find(id: string): T | undefined {
    return this.get(id) ?? this.meantBy(id)[0];
  }

  /** Those that an id stands for, starting with the one that it opens. Only a former id can have several. */
  meantBy(id: string): readonly T[] {
    const current = this.get(id);
    if (current) return [current];
    const known = this.#contested.get(id);
    if (known) return known;

    const claimants = this.claimantsOf(id);
    if (claimants.length < 2) return claimants;

    claimants.sort((a, b) => a.seniority - b.seniority || (a.id < b.id ? -1 : 1));
    const main = this.#withoutStrays(claimants, id);
    const heirs = this.#options.heirsAmong?.(main) ?? main.slice(0, 1);
    this.#contested.set(id, heirs);
    return heirs;
  }

  claimantsOf(former: string): T[] {
    this.describeAll();
    return this.rows.claimantsOf(former).map((row) => this.at(row));
  }

  /** Taking over a few misfiled songs doesn't make an heir, if another has most of the rest. */
  #withoutStrays(claimants: readonly T[], id: string): readonly T[] {
    const counts = claimants.map((view) => this.#options.songsFrom(view, id));
    const most = Math.max(...counts);
    return claimants.filter((_, i) => counts[i] === 0 || 2 * (counts[i] as number) > most);
  }

  /** The former ids of an album or artist, except those that another one has now. */
  formerIds(id: string): string[] {
    const row = this.rows.find(id);
    const ids = this.described(row).formerIdsOf(row);
    return ids.filter((former) => !this.get(former));
  }

  /** The rows, with this one up to date. */
  described(row: number): NamedRows {
    this.describeIfStale(row);
    return this.rows;
  }

  describeIfStale(row: number): void {
    if (this.#stale.size > 0 && this.#stale.delete(row)) this.#options.describe(this.at(row));
  }

  describeAll(): void {
    this.#options.sortsBy?.describeAll();
    for (const row of this.#stale) this.describeIfStale(row);
  }

  mayHaveWords(words: string): number[] {
    this.describeAll();
    return this.rows.mayHaveWords(words);
  }

  /** Adds an order. @returns a function that lists all that have songs; its result is replaced, never changed */
  inOrder(compare: Compare): () => readonly T[] {
    const order = new SortedRows(compare, (row) => this.#hasSongs(row));
    this.#orders.push(order);
    let shown = { rows: order.rows, views: [] as T[] };
    return () => {
      this.describeAll();
      order.update();
      const { rows } = order;
      if (shown.rows === rows) return shown.views;
      shown = { rows, views: Array<T>(rows.length) };
      for (let i = 0; i < rows.length; i++) shown.views[i] = this.at(rows[i] as number);
      return shown.views;
    };
  }

  changed(row: number): void {
    this.#options.onChange(this.at(row));
    if (this.#contested.size > 0) this.#contested.clear();
    if (this.#stale.has(row)) return;
    this.#stale.add(row);
    for (const order of this.#orders) order.changed.add(row);
  }

  /** Counts a song that came or went. @returns 1 after the first song, -1 after the last, and otherwise 0 */
  count(row: number, by: number): number {
    const before = this.rows.get(row, NAMED.songs);
    this.rows.set(row, NAMED.songs, before + by);
    this.changed(row);
    return Math.sign(before + by) - Math.sign(before);
  }

  /** Describes and sorts in small steps, and yields the work of each. Songs may change in between. */
  *settle(): Generator<number> {
    for (const row of this.#stale) {
      this.describeIfStale(row);
      yield WORK.row;
    }
    for (const order of this.#orders) {
      while (order.changed.size > 0) {
        this.describeAll();
        order.update(SORTED_PER_STEP);
        yield WORK.sorting;
      }
    }
  }

  persist(archive: Archive): void {
    // Otherwise a reader could describe a row while the arrays are being written.
    this.describeAll();
    for (const order of this.#orders) order.update();
    for (const part of [this.rows, ...this.#orders]) part.persist(archive);
  }

  #hasSongs(row: number): boolean {
    return this.rows.get(row, NAMED.songs) > 0;
  }
}
