// Remembers what the latest versions changed, so that a list or a cache can catch up instead of starting again.

/** After more changes than this, catching up takes about as long as starting again. */
const KEPT_MAX = 8_192;

export class ChangeLog<T> {
  /** The changed items. `#versions` has, at the same index, the version that was current before each change. */
  readonly #items: T[] = [];
  readonly #versions: number[] = [];
  #version: number;
  /** The oldest version whose later changes are all known. */
  #oldest: number;

  constructor(version: number) {
    this.#version = this.#oldest = version;
  }

  note(item: T): void {
    if (this.#items.at(-1) === item && this.#versions.at(-1) === this.#version) return;
    this.#versions.push(this.#version);
    if (this.#items.push(item) < KEPT_MAX) return;
    this.#items.splice(0, KEPT_MAX / 2);
    this.#oldest = (this.#versions.splice(0, KEPT_MAX / 2).at(-1) as number) + 1;
  }

  /** @param version the result of the changes that were noted so far */
  commit(version: number): void {
    this.#version = version;
  }

  /** The items that have changed since a version; undefined if the log doesn't cover that version. */
  since(version: number): Set<T> | undefined {
    if (version < this.#oldest || version > this.#version) return undefined;
    return new Set(this.#items.slice(this.#versions.findLastIndex((each) => each < version) + 1));
  }
}
