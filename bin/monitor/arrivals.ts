// Sorts received operations (replicated changes) into the order that all peers agree on, and numbers them by arrival.
import { compareStamps, type Operation } from '../../lib/protocol/operation.ts';

/** The number of operations that are listed. The earliest arrivals are dropped first. */
const OPERATIONS_MAX = 200;

export interface Arrival {
  /** The operation's position in the order of arrival, from 1. */
  readonly number: number;
  readonly operation: Operation;
  /** The number of operations that arrived before this one, but come after it in the agreed order. */
  readonly overtaken: number;
}

export class Arrivals {
  #count = 0;
  #inOrder: Arrival[] = [];

  /** The latest arrivals, sorted by Lamport time and then by origin. */
  get inOrder(): readonly Arrival[] {
    return this.#latest();
  }

  /** @returns undefined for an operation that was heard before */
  hear(operation: Operation): Arrival | undefined {
    const place = this.#placeOf(operation);
    const there = this.#inOrder[place];
    if (there && compareStamps(there.operation, operation) === 0) return undefined;
    this.#count += 1;
    const arrival = { number: this.#count, operation, overtaken: this.#inOrder.length - place };
    this.#inOrder.splice(place, 0, arrival);
    // Old arrivals are dropped in batches, which is cheaper.
    if (this.#inOrder.length >= 2 * OPERATIONS_MAX) this.#inOrder = this.#latest();
    return arrival;
  }

  #latest(): Arrival[] {
    const oldest = this.#count - OPERATIONS_MAX;
    return this.#inOrder.filter(({ number }) => number > oldest);
  }

  /** Finds the index of the first stored operation that doesn't sort before this one. */
  #placeOf(operation: Operation): number {
    let low = 0;
    let high = this.#inOrder.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compareStamps((this.#inOrder[middle] as Arrival).operation, operation) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
