// An immutable map whose next version costs only what has changed. Versions share one large base, and each has a small
// layer of changes on top of it, from which two versions can also tell quickly how they differ.

/** A layer may reach this share of its base before the two are merged. */
const LAYER_SHARE_MAX = 1 / 8;
const NO_CHANGES: ReadonlyMap<never, never> = new Map<never, never>();

export class LayeredMap<K, V> implements ReadonlyMap<K, V> {
  readonly size: number;
  // These aren't #private, because any two maps would then pass a test's deep comparison.
  private readonly base: ReadonlyMap<K, V>;
  /** Undefined stands for a deleted key. */
  private readonly layer: ReadonlyMap<K, V | undefined>;

  /** @param base must not change afterwards */
  constructor(base: ReadonlyMap<K, V>, layer: ReadonlyMap<K, V | undefined> = NO_CHANGES, size = base.size) {
    this.base = base;
    this.layer = layer;
    this.size = size;
  }

  /** The keys whose values differ between any two maps. Values are compared by identity. */
  static changedKeys<K, V>(earlier: ReadonlyMap<K, V>, later: ReadonlyMap<K, V>): K[] {
    if (earlier === later) return [];
    if (earlier instanceof LayeredMap && later instanceof LayeredMap && earlier.base === later.base) {
      const candidates = [...later.layer.keys(), ...[...earlier.layer.keys()].filter((key) => !later.layer.has(key))];
      return candidates.filter((key) => earlier.get(key) !== later.get(key));
    }

    const keys: K[] = [];
    later.forEach((value, key) => void (earlier.get(key) === value || keys.push(key)));
    earlier.forEach((_, key) => void (later.has(key) || keys.push(key)));
    return keys;
  }

  /** Returns this same map if nothing changes. @param changes undefined deletes a key */
  with(changes: Iterable<readonly [K, V | undefined]>): LayeredMap<K, V> {
    let layer: Map<K, V | undefined> | undefined;
    let { size } = this;
    for (const [key, value] of changes) {
      const before = layer?.has(key) ? layer.get(key) : this.get(key);
      if (value === before) continue;
      size += Number(before === undefined) - Number(value === undefined);
      (layer ??= new Map(this.layer)).set(key, value);
    }
    if (!layer) return this;

    const next = new LayeredMap(this.base, layer, size);
    if (layer.size <= LAYER_SHARE_MAX * this.base.size) return next;
    const merged = new Map<K, V>();
    next.forEach((value, key) => merged.set(key, value));
    return new LayeredMap(merged);
  }

  get(key: K): V | undefined {
    return this.layer.has(key) ? this.layer.get(key) : this.base.get(key);
  }

  has(key: K): boolean {
    return this.get(key) !== undefined;
  }

  /** Quicker than the iterators. */
  forEach(visit: (value: V, key: K, map: ReadonlyMap<K, V>) => void): void {
    const { base, layer } = this;
    base.forEach((inBase, key) => {
      const value = layer.has(key) ? layer.get(key) : inBase;
      if (value !== undefined) visit(value, key, this);
    });
    layer.forEach((value, key) => {
      if (value !== undefined && !base.has(key)) visit(value, key, this);
    });
  }

  keys(): MapIterator<K> {
    const keys: K[] = [];
    this.forEach((_, key) => keys.push(key));
    return keys.values();
  }

  *values(): MapIterator<V> {
    for (const key of this.keys()) yield this.get(key) as V;
  }

  *entries(): MapIterator<[K, V]> {
    for (const key of this.keys()) yield [key, this.get(key) as V];
  }

  [Symbol.iterator](): MapIterator<[K, V]> {
    return this.entries();
  }
}
