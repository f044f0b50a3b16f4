// A cache of items that are fetched page by page.
import { signal } from '@preact/signals';
import { sourceChanges } from '../../api/offline.ts';

type Load<T> = (offset: number, limit: number) => Promise<{ readonly total: number; readonly items: readonly T[] }>;

export class Pages<T> {
  readonly total = signal(0);
  /** Incremented with each page that comes, so that the list draws itself again. */
  readonly version = signal(0);
  /** Why the latest page did not come. */
  readonly error = signal<Error | undefined>(undefined);
  readonly #load: Load<T>;
  readonly #size: number;
  readonly #pages = new Map<number, readonly T[]>();
  /** For each page, the refresh whose answer it shows. */
  readonly #turns = new Map<number, number>();
  #turn = 0;
  /** The value of `sourceChanges` that the cached pages belong to. */
  #source = sourceChanges.peek();
  readonly #asked = new Map<number, Promise<void>>();

  constructor(load: Load<T>, size = 100) {
    this.#load = load;
    this.#size = size;
  }

  at(index: number): T | undefined {
    return this.#pages.get(Math.floor(index / this.#size))?.[index % this.#size];
  }

  /** Asks for the pages that hold these items. */
  want(first: number, last: number): void {
    for (let page = Math.floor(first / this.#size); page * this.#size <= last; page += 1) void this.#ask(page);
  }

  /** Some items in their order, asked for where they are missing. */
  async slice(start: number, count: number): Promise<T[]> {
    const end = Math.min(start + count, this.total.peek());
    // One answer after the other: a selection may reach over the whole library.
    for (let at = start - (start % this.#size); at < end; at += this.#size) await this.#ask(at / this.#size);
    const items = Array.from({ length: Math.max(0, end - start) }, (_, i) => this.at(start + i));
    return items.filter((item) => item !== undefined);
  }

  /** Whether nothing has come yet. */
  get isWaiting(): boolean {
    void this.version.value;
    return this.#pages.size === 0;
  }

  /** Asks again for what is on the screen. What is there stays until the answer comes. */
  refresh(): void {
    this.#asked.clear();
    this.#turn += 1;
    // An effect that calls this must not follow the version, or each answer makes it ask again.
    this.version.value = this.version.peek() + 1;
  }

  #ask(page: number): Promise<void> {
    const asked = this.#asked.get(page) ?? this.#fetch(page);
    this.#asked.set(page, asked);
    return asked;
  }

  async #fetch(page: number): Promise<void> {
    const turn = this.#turn;
    const source = sourceChanges.peek();
    try {
      const { total, items } = await this.#load(page * this.#size, this.#size);
      if (source !== sourceChanges.peek()) return await this.#fetch(page);
      // Responses may arrive out of order.
      if (turn < (this.#turns.get(page) ?? 0)) return;

      if (source !== this.#source) {
        for (const other of this.#pages.keys()) if (other !== page) this.#asked.delete(other);
        this.#pages.clear();
        this.#source = source;
      }

      this.#turns.set(page, turn);
      this.#pages.set(page, items);
      this.total.value = total;
      this.version.value += 1;
      this.error.value = undefined;
    } catch (error) {
      // Asked again when somebody scrolls there.
      if (turn === this.#turn) this.#asked.delete(page);
      this.error.value = error as Error;
    }
  }
}
