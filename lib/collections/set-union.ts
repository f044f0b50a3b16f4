// Several sets seen as one, without copying them, because one of them may have most songs of a library.

export type SetOrUnion<T> = ReadonlySet<T> | SetUnion<T>;

export class SetUnion<T> {
  readonly parts: readonly ReadonlySet<T>[];

  constructor(...sets: readonly SetOrUnion<T>[]) {
    this.parts = sets.flatMap((set) => (set instanceof SetUnion ? set.parts : [set]));
  }

  /** Counts a value once for each part that has it. */
  get sizeMax(): number {
    return this.parts.reduce((sum, { size }) => sum + size, 0);
  }

  has(value: T): boolean {
    for (const part of this.parts) if (part.has(value)) return true;
    return false;
  }

  toSet(): Set<T> {
    const all = new Set<T>();
    for (const part of this.parts) for (const value of part) all.add(value);
    return all;
  }
}
