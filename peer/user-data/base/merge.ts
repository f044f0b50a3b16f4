// Merges the values that several machines wrote under the same key. Each machine has a register of its
// own, and its latest value there is its winner. The functions here depend on the winners alone, and not on their
// order or on wall clocks. So machines with equal winners show the same. Values that cannot be read are ignored.
import type { Lamport } from '../../../lib/lamport.ts';
import { compareStamps, type Operation, type Value } from '../../../lib/protocol/operation.ts';

/** All winners of one unit, which is mostly a single key. */
export type Winners = readonly Operation[];

export interface Stamped<T> {
  readonly record: T;
  readonly lamport: Lamport;
}

export function readable<T>(value: Value, read: (value: Value) => T): T | undefined {
  try {
    return read(value);
  } catch {
    return undefined;
  }
}

/** The newest value by its stamp. Undefined when a tombstone is newer than all values. */
export function newest<T>(winners: Winners, read: (value: Value) => T): Stamped<T> | undefined {
  for (const { value, lamport } of [...winners].sort((a, b) => compareStamps(b, a))) {
    if (value === null) return undefined;
    const record = readable(value, read);
    if (record !== undefined) return { record, lamport };
  }
  return undefined;
}

/** Whether any machine deleted the thing. A deletion also wins over later edits of machines that had not heard of it,
 *  so nothing deleted ever returns. */
export const isDeleted = (winners: Winners): boolean => winners.some(({ value }) => value === null);

export function setOrDelete<K, V>(map: Map<K, V>, key: K, value: V | undefined): void {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}

/** Sets or deletes a value in the owner's map. An empty map is removed: a person who took back the last star looks
 *  like one who never gave any. */
export function setWithin<O, K, V>(maps: Map<O, Map<K, V>>, owner: O, key: K, value: V | undefined): void {
  const map = maps.get(owner) ?? new Map<K, V>();
  setOrDelete(map, key, value);
  if (map.size === 0) maps.delete(owner);
  else maps.set(owner, map);
}
