// Operations in the order that all machines agree on, with the order in which they arrived here.
import { compareStamps, type Operation } from '../../lib/protocol/operation.ts';

/** Operations remembered; the first that arrived make room. */
const OPERATIONS_MAX = 200;

export interface Arrival {
  /** Counts the operations that arrived, from 1. */
  readonly number: number;
  readonly operation: Operation;
  /** Earlier arrivals that come after it in the order of all machines. */
  readonly overtaken: number;
}

export class Arrivals {
  #count = 0;
  #inOrder: Arrival[] = [];

  /** By Lamport time, then by origin. */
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
    // Old ones go many at a time, which costs less.
    if (this.#inOrder.length >= 2 * OPERATIONS_MAX) this.#inOrder = this.#latest();
    return arrival;
  }

  #latest(): Arrival[] {
    const oldest = this.#count - OPERATIONS_MAX;
    return this.#inOrder.filter(({ number }) => number > oldest);
  }

  /** Index of the first that does not come before it. */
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
