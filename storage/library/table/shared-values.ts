// Values that many songs have in common, such as an album's tags. Each is stored once, and rows refer to it by number.
import type { Archive } from '../snapshot/archive.ts';

export class SharedValues<T> {
  #values: T[];
  /** Built on first use, which after a restart may be never. */
  #numbers: Map<string, number> | undefined;

  /** @param empty gets the number 0 */
  constructor(empty: T) {
    this.#values = [empty];
  }

  /** Adds the value if it is new. Values are equal when their JSON is. */
  numberOf(value: T): number {
    const [key, numbers] = [keyOf(value), this.#byKey()];
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, this.#values.length);
    return this.#values.push(value) - 1;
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
