// Remembers the numbers of the last few values. Songs come album by album, and comparing a value with these takes a
// tenth of the time of looking it up by its JSON.

const KEPT = 3;

/** Whether two values of plain data are equal. The order of their fields is ignored. */
export function areEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((each, i) => areEqual(each, b[i]));
  let fields = 0;
  for (const key in a) {
    if (!areEqual(a[key as keyof object], b[key as keyof object])) return false;
    if (a[key as keyof object] !== undefined) fields += 1;
  }
  for (const key in b) if (b[key as keyof object] !== undefined) fields -= 1;
  return fields === 0;
}

export class LastValues<T> {
  readonly #last: { readonly value: T; readonly number: number }[] = [];
  #count = 0;

  get(value: T): number | undefined {
    return this.#last.find((each) => areEqual(each.value, value))?.number;
  }

  set(value: T, number: number): number {
    this.#last[this.#count++ % KEPT] = { value, number };
    return number;
  }
}
