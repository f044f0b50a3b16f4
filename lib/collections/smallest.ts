// Finds the smallest items of a list without sorting the others (quickselect).
import type { Steps } from '../async/in-turns.ts';
import { mix } from '../mix.ts';

const COMPARISONS_PER_STEP = 2_048;

/** The first `count` items in an order that has no ties. They are returned unsorted. */
export function* smallest<T>(items: readonly T[], count: number, compare: (a: T, b: T) => number): Steps<T[]> {
  let chosen: T[] = [];
  let undecided = items;
  let comparisons = 0;

  while (chosen.length < count) {
    const lacking = count - chosen.length;
    if (undecided.length <= lacking) return chosen.concat(undecided);

    const pivot = pivotOf(undecided, lacking, compare);
    const before: T[] = [];
    const after: T[] = [];
    for (const item of undecided) {
      if (item !== pivot) (compare(item, pivot) < 0 ? before : after).push(item);
      if (++comparisons % COMPARISONS_PER_STEP === 0) yield;
    }

    if (before.length < lacking) chosen = chosen.concat(before, [pivot]);
    undecided = before.length < lacking ? after : before;
  }
  return chosen;
}

/** Estimates the item of this rank from a sample, so that few items have to be compared a second time. */
function pivotOf<T>(items: readonly T[], rank: number, compare: (a: T, b: T) => number): T {
  const size = Math.ceil(Math.sqrt(items.length));
  const sample = new Set(Array.from({ length: size }, (_, i) => items[mix(i + items.length) % items.length]));
  const sorted = ([...sample] as T[]).sort(compare);
  return sorted[Math.floor((rank * sorted.length) / items.length)] as T;
}
