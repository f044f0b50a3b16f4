// The few things with the highest scores among very many, without sorting or keeping the others.
// Ties are ordered by id, so that all computers show the same list.

export interface Scored<T> {
  readonly thing: T;
  readonly score: number;
  readonly id: string;
}

export interface RankingOptions<T> {
  readonly limit: number;
  /** These two are only asked about a thing that could still be among the best. */
  readonly idOf: (thing: T) => string;
  readonly isListed?: (thing: T) => boolean;
}

/** Candidates beyond twice the limit, which save sorting a short list at every offer. */
const SPARE_CANDIDATES = 32;

const bestFirst = <T>(a: Scored<T>, b: Scored<T>): number => b.score - a.score || (a.id < b.id ? -1 : 1);

export class Ranking<T> {
  readonly #options: RankingOptions<T>;
  #candidates: Scored<T>[] = [];
  /** The last of the best, as of the latest sorting. */
  #last: Scored<T> | undefined;

  constructor(options: RankingOptions<T>) {
    this.#options = options;
  }

  /** Offer each thing once. A score of 0 is never listed. */
  offer(thing: T, score: number): void {
    const last = this.#last;
    if (score === 0 || (last && score < last.score)) return;

    const { limit, idOf, isListed } = this.#options;
    const id = idOf(thing);
    if ((last?.score === score && id > last.id) || isListed?.(thing) === false) return;
    if (this.#candidates.push({ thing, score, id }) > 2 * limit + SPARE_CANDIDATES) this.#last = this.best().at(-1);
  }

  best(): readonly Scored<T>[] {
    this.#candidates = this.#candidates.sort(bestFirst).slice(0, this.#options.limit);
    return this.#candidates;
  }
}
