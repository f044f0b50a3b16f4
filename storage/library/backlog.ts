// The changes that the library has yet to apply.
import type { RegisterId } from '../operation-batch.ts';

/** Changed registers by subject, such as the song that they describe. A subject stays until it is applied, so
 *  readers know that the library is behind. */
export class Backlog<Key> {
  readonly #entries = new Map<Key, { readonly registers: RegisterId[]; isTaken: boolean }>();

  get size(): number {
    return this.#entries.size;
  }

  has(key: Key): boolean {
    return this.#entries.has(key);
  }

  add(key: Key, register?: RegisterId): void {
    const entry = this.#entries.get(key) ?? { registers: [], isTaken: false };
    if (register) entry.registers.push({ origin: register.origin, key: register.key });
    entry.isTaken = false;
    this.#entries.set(key, entry);
  }

  /** Returns up to `count` subjects to apply. Each stays in the backlog until `done` is called for it.
   *  @param first subjects that go before the others */
  take(count: number, first: Iterable<Key> = []): Map<Key, readonly RegisterId[]> {
    const taken = new Map<Key, readonly RegisterId[]>();
    for (const keys of [first, this.#entries.keys()]) {
      for (const key of keys) {
        if (taken.size === count) break;
        const entry = this.#entries.get(key);
        if (!entry) continue;
        entry.isTaken = true;
        taken.set(key, entry.registers);
      }
    }
    return taken;
  }

  /** Removes a subject, unless it has changed again since it was taken. */
  done(key: Key): void {
    if (this.#entries.get(key)?.isTaken) this.#entries.delete(key);
  }

  clear(): void {
    this.#entries.clear();
  }
}
