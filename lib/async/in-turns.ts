// Long computations that share the event loop. They are generators, which yield wherever they can be interrupted.
import { setImmediate } from 'node:timers/promises';

export type Steps<T> = Generator<void, T>;

/** Lets other work run after each step. */
export async function inTurns<T>(steps: Steps<T>): Promise<T> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    await setImmediate();
  }
}

/** Runs all steps without a pause. */
export function atOnce<T>(steps: Steps<T>): T {
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/** Visits each item, with a step for each `perStep` of them. */
export function* visiting<T>(items: Iterable<T>, perStep: number, visit: (item: T) => void): Steps<void> {
  let visited = 0;
  for (const item of items) {
    visit(item);
    if (++visited % perStep === 0) yield;
  }
}

const COMPARISONS_PER_STEP = 4_096;

/** Sorts the numbers below `count` with a stable merge sort. */
export function* sortedIndexes(count: number, compare: (a: number, b: number) => number): Steps<Uint32Array> {
  let from = new Uint32Array(count).map((_, i) => i);
  let to = new Uint32Array(count);
  let comparisons = 0;
  for (let width = 1; width < count; width *= 2) {
    for (let start = 0; start < count; start += 2 * width) {
      const middle = Math.min(start + width, count);
      const end = Math.min(middle + width, count);
      for (let at = start, left = start, right = middle; at < end; at++) {
        const isLeft = right === end || (left < middle && compare(from[left] as number, from[right] as number) <= 0);
        to[at] = from[isLeft ? left++ : right++] as number;
        if (++comparisons % COMPARISONS_PER_STEP === 0) yield;
      }
    }
    [from, to] = [to, from];
  }
  return from;
}
