// Hands the elements of rows that leave a list to the rows that enter it.

export interface Slot {
  /** The key of the row that the slot shows. */
  key: unknown;
  /** A row that was pressed or focused is never reused, because a menu or a gesture may still hold its element. */
  isTouched: boolean;
}

/** Returns a slot for each key, in the same order. A row that stays in the list keeps its slot. */
export function assignSlots(before: readonly Slot[], keys: readonly unknown[]): Slot[] {
  const left = [...before];
  const kept = keys.map((key) => {
    const index = left.findIndex((slot) => slot.key === key);
    return index < 0 ? undefined : left.splice(index, 1)[0];
  });
  const free = left.filter((slot) => !slot.isTouched);
  // Preact moves the smaller group of elements, and in some browsers an element loses the focus when it is moved.
  if (kept.some((slot) => slot?.isTouched)) free.splice(before.length - left.length - 1);
  return keys.map((key, index) => kept[index] ?? Object.assign(free.shift() ?? { isTouched: false }, { key }));
}
