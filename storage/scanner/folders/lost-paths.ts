// The paths of the lost songs (see evidence.ts), each with the place that it was lost from.

export class LostPaths {
  readonly #places = new Map<string, string>();
  readonly #counts = new Map<string, number>();
  /** Counts the changes. */
  version = 0;
  #snapshot: ReadonlySet<string> | undefined;

  /** The number of lost songs in each place that has any. */
  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** The set is replaced, never changed. */
  get paths(): ReadonlySet<string> {
    return (this.#snapshot ??= new Set(this.#places.keys()));
  }

  placeOf(path: string): string | undefined {
    // Even an empty map would hash the path, and a look asks about every file.
    return this.#places.size > 0 ? this.#places.get(path) : undefined;
  }

  /** @param place undefined if the path isn't lost */
  set(path: string, place: string | undefined): void {
    const before = this.#places.get(path);
    if (before === place) return;
    this.#snapshot = undefined;
    this.version += 1;

    if (before !== undefined) this.#count(before, -1);
    if (place === undefined) return void this.#places.delete(path);
    this.#places.set(path, place);
    this.#count(place, 1);
  }

  #count(place: string, step: 1 | -1): void {
    const count = (this.#counts.get(place) ?? 0) + step;
    if (count > 0) this.#counts.set(place, count);
    else this.#counts.delete(place);
  }
}
