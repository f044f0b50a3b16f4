// Updates a sorted list after a few of its items have changed, without looking at the others again.

/** Up to this many items are quicker to search for one by one than to filter out. */
const SEARCHED_MAX = 16;

export interface Order<T> {
  readonly includes: (item: T) => boolean;
  /** A total order of the included items. */
  readonly compare: (a: T, b: T) => number;
}

/** Returns a new list, or the same one if no changed item was or is in it. */
export function updateSorted<T>(list: readonly T[], changed: ReadonlySet<T>, order: Order<T>): readonly T[] {
  const added = [...changed].filter(order.includes).sort(order.compare);
  const rest = without(list, changed);
  if (added.length === 0) return rest.length === list.length ? list : rest;
  const parts: (readonly T[])[] = [];
  let low = 0;
  for (const item of added) {
    const start = low;
    for (let high = rest.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (order.compare(rest[middle] as T, item) < 0) low = middle + 1;
      else high = middle;
    }
    parts.push(rest.slice(start, low), [item]);
  }
  return ([] as T[]).concat(...parts, rest.slice(low));
}

function without<T>(list: readonly T[], items: ReadonlySet<T>): readonly T[] {
  if (items.size > SEARCHED_MAX) return list.filter((item) => !items.has(item));
  const places = Array.from(items, (item) => list.indexOf(item)).filter((at) => at >= 0);
  if (places.length === 0) return list;
  const rest = list.slice();
  for (const at of places.sort((a, b) => b - a)) rest.splice(at, 1);
  return rest;
}
