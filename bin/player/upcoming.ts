// Looks ahead in a list that may be endless, such as the radio's, without reading more of it than is asked for.

async function* iterate<T>(items: Iterable<T> | AsyncIterable<T>): AsyncGenerator<T, undefined> {
  yield* items;
  return undefined;
}

export class Upcoming<T> {
  #items: AsyncIterator<T, undefined>;
  readonly #ahead: Promise<T | undefined>[] = [];
  #failure: unknown;

  constructor(items: Iterable<T> | AsyncIterable<T>) {
    this.#items = iterate(items);
  }

  /** Drops all that is left, and goes on with these. */
  replace(items: Iterable<T>): void {
    this.#items = iterate(items);
    this.#ahead.length = 0;
  }

  /** @param offset 0 for the item that is next
   *  @returns undefined past the end of the list, or past the point at which reading it failed */
  peek(offset: number): Promise<T | undefined> {
    while (this.#ahead.length <= offset) {
      this.#ahead.push(
        this.#items.next().then(
          ({ value }) => value,
          (error: unknown) => void (this.#failure ??= error),
        ),
      );
    }
    return this.#ahead[offset] as Promise<T | undefined>;
  }

  /** Drops the item that is next. */
  skip(): void {
    void this.peek(0);
    void this.#ahead.shift();
  }

  /** Makes an item the next one again. */
  putBack(item: T): void {
    this.#ahead.unshift(Promise.resolve(item));
  }

  /** If reading the list fails, the error is thrown only after all earlier items have had their turn. */
  async *[Symbol.asyncIterator](): AsyncGenerator<T> {
    for (let item = await this.peek(0); item !== undefined; item = await this.peek(0)) {
      this.skip();
      yield item;
    }
    if (this.#failure !== undefined) throw this.#failure;
  }
}
