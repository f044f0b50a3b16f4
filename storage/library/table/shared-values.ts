// Values that many songs have in common, such as their format. Each is stored once, and rows refer to it by number.
import type { Archive } from '../snapshot/archive.ts';
import { LastValues } from './last-values.ts';

export class SharedValues<T> {
  #values: T[];
  readonly #last = new LastValues<T>();
  /** Built on first use, which after a restart may be never. */
  #numbers: Map<string, number> | undefined;

  /** @param empty gets the number 0 */
  constructor(empty: T) {
    this.#values = [empty];
  }

  /** Adds the value if it is new. Values are equal when their JSON is. */
  numberOf(value: T): number {
    const last = this.#last.get(value);
    if (last !== undefined) return last;
    const key = keyOf(value);
    const numbers = this.#byKey();
    if (!numbers.has(key)) numbers.set(key, this.#values.push(value) - 1);
    return this.#last.set(value, numbers.get(key) as number);
  }

  /** Returns 0 for a value that no row has ever had. */
  find(value: T): number {
    return this.#byKey().get(keyOf(value)) ?? 0;
  }

  at(number: number): T {
    return this.#values[number] as T;
  }

  get all(): readonly T[] {
    return this.#values;
  }

  persist(archive: Archive): void {
    this.#values = archive.value(this.#values);
  }

  #byKey(): Map<string, number> {
    if (this.#numbers) return this.#numbers;
    this.#numbers = new Map();
    for (const [number, value] of this.#values.entries()) this.#numbers.set(keyOf(value), number);
    return this.#numbers;
  }
}

const keyOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
