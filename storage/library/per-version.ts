// Caches for values that take a pass over the whole library to compute. They last until the library changes.

interface Versioned {
  readonly version: number;
}

/** Computes a value once for each version of a library. */
export function perVersion<Source extends Versioned, T>(compute: (library: Source) => T): (library: Source) => T {
  const latest = new WeakMap<Source, { readonly version: number; readonly value: T }>();
  return (library) => {
    const known = latest.get(library);
    if (known?.version === library.version) return known.value;
    const value = compute(library);
    latest.set(library, { version: library.version, value });
    return value;
  };
}

/** Keys come from requests, so only the most recently used values are kept. */
export function perVersionAndKey<T>(keysMax: number): (library: Versioned, key: string, compute: () => T) => T {
  const valuesOf = perVersion(() => new Map<string, T>());
  return (library, key, compute) => {
    const values = valuesOf(library);
    const value = values.get(key) ?? compute();
    values.delete(key);
    values.set(key, value);
    if (values.size > keysMax) values.delete(values.keys().next().value as string);
    return value;
  };
}
