// Several sets seen as one, without copying them, because one of them may have most songs of a library.

export type SetOrUnion<T> = ReadonlySet<T> | SetUnion<T>;

export class SetUnion<T> {
  readonly parts: readonly ReadonlySet<T>[];
  #allBut: ReadonlySet<T> | undefined;

  /** @param sets at most one of them may come from `SetUnion.allBut` */
  constructor(...sets: readonly SetOrUnion<T>[]) {
    this.parts = sets.flatMap((set) => (set instanceof SetUnion ? set.parts : [set]));
    for (const set of sets) if (set instanceof SetUnion) this.#allBut ??= set.#allBut;
  }

  /** Every value except these few. */
  static allBut<T>(few: ReadonlySet<T>): SetUnion<T> {
    const union = new SetUnion<T>();
    union.#allBut = few;
    return union;
  }

  /** The only values that may be missing from the union, if it has all others. */
  get exceptions(): ReadonlySet<T> | undefined {
    return this.#allBut;
  }

  /** Counts a value once for each of the `parts` that has it. */
  get sizeMax(): number {
    return this.parts.reduce((sum, { size }) => sum + size, 0);
  }

  has(value: T): boolean {
    if (this.#allBut?.has(value) === false) return true;
    for (const part of this.parts) if (part.has(value)) return true;
    return false;
  }

  /** @param everything all values that exist, which are only read for a union with `exceptions` */
  toSet(everything: Iterable<T>): Set<T> {
    const all = new Set<T>();
    for (const part of this.parts) for (const value of part) all.add(value);
    if (this.#allBut) for (const value of everything) if (!this.#allBut.has(value)) all.add(value);
    return all;
  }
}
