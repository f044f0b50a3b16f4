// A list whose items are made only when they are read, one slice at a time. Objects that last until a long list is
// complete outlive V8's young generation, and collecting them then costs more than making them.
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';

/** The objects and the text of this many songs fill only a fraction of the young generation. */
const SLICE_LENGTH = 32;
/** A few milliseconds of work. */
const SLICES_PER_TURN = 4;

type Slice<T> = readonly T[] | Promise<readonly T[]>;

export class LazyList<T> {
  readonly #slices: readonly (() => Slice<T>)[];

  private constructor(slices: readonly (() => Slice<T>)[]) {
    this.#slices = slices;
  }

  static from<T>(items: readonly T[], sliceLength = SLICE_LENGTH): LazyList<T> {
    const length = Math.ceil(items.length / sliceLength);
    return new LazyList(Array.from({ length }, (_, i) => () => items.slice(i * sliceLength, (i + 1) * sliceLength)));
  }

  /** @param convert may leave items out, and is never given an empty slice. Other work runs between its calls. */
  mapSlices<U>(convert: (some: readonly T[]) => Slice<U>): LazyList<U> {
    return new LazyList(
      this.#slices.map((slice) => async () => {
        const some = await slice();
        return some.length === 0 ? [] : convert(some);
      }),
    );
  }

  map<U>(convert: (item: T) => U): LazyList<U> {
    return this.mapSlices((some) => some.map((item) => convert(item)));
  }

  concat(other: LazyList<T>): LazyList<T> {
    return new LazyList([...this.#slices, ...other.#slices]);
  }

  /** Makes the slices, and lets other work run in between. Empty ones are skipped. */
  async *slices(): AsyncGenerator<readonly T[]> {
    for (const [i, slice] of this.#slices.entries()) {
      if (i > 0 && i % SLICES_PER_TURN === 0) await setImmediate();
      const some = await slice();
      if (some.length > 0) yield some;
    }
  }

  async toArray(): Promise<T[]> {
    const all: T[] = [];
    for await (const some of this.slices()) all.push(...some);
    return all;
  }

  /** A list of one slice gains nothing by being lazy, and is cheaper to write as an array. */
  async unlessShort(): Promise<LazyList<T> | readonly T[]> {
    return this.#slices.length === 1 ? this.#slices[0]!() : this;
  }

  /** `JSON.stringify` would silently write `{}`. */
  toJSON(): never {
    assert.fail('a lazy list cannot be serialized at once');
  }
}

/** An object, some of whose lists are lazy. */
export type WithLazy<T, Field extends keyof T> = {
  readonly [Key in keyof T]: Key extends Field ? Lazy<T[Key]> : T[Key];
};

type Lazy<List> = List extends readonly (infer Item)[] ? LazyList<Item> : List;
