// The catalog's structures save and restore themselves with one method each, `persist`, so the two directions cannot
// drift apart: `this.#cells = archive.array(this.#cells)` stores the field or replaces it, depending on the archive.

export type Section = { readonly array: Uint32Array } | { readonly value: unknown };

export interface Archive {
  array(array: Uint32Array): Uint32Array<ArrayBuffer>;
  /** For anything that survives JSON. */
  value<T>(value: T): T;
  /** Like `value`, for an array that is changed in place. */
  list<T>(list: T[]): void;
}

export interface Persistent {
  persist(archive: Archive): void;
}

/** The sections refer to the structure's own memory, so it must not change until they are written. */
export function sectionsOf(structure: Persistent): Section[] {
  const sections: Section[] = [];
  structure.persist({
    array: (array) => (sections.push({ array }), array as Uint32Array<ArrayBuffer>),
    value: (value) => (sections.push({ value }), value),
    list: (value) => void sections.push({ value }),
  });
  return sections;
}

/** @param structure a new, empty one. @throws Error if the sections are those of another layout */
export function restore(structure: Persistent, sections: readonly Section[]): void {
  let next = 0;
  const take = (kind: 'array' | 'value'): unknown => {
    const section = sections[next++];
    if (section === undefined || !(kind in section)) throw new Error('the snapshot has another layout');
    return 'array' in section ? section.array : section.value;
  };
  structure.persist({
    array: () => take('array') as Uint32Array<ArrayBuffer>,
    value: <T>() => take('value') as T,
    list: <T>(list: T[]) => {
      list.length = 0;
      for (const item of take('value') as T[]) list.push(item);
    },
  });
  if (next !== sections.length) throw new Error('the snapshot has another layout');
}
