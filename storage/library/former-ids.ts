// Finds albums or artists by ids that they no longer have. Apps store ids, and so do likes and ratings.

interface Renamed<Id> {
  readonly id: Id;
  readonly formerIds: readonly Id[];
  /** If several things had the same id, the one with the lowest value keeps it. */
  readonly seniority: number;
}

export class FormerIds<Id extends string, T extends Renamed<Id>> {
  readonly #things: ReadonlyMap<Id, T>;
  readonly #version: () => number;
  /** Built on demand, since nearly all requests use current ids. */
  #heirs: { readonly version: number; readonly byId: ReadonlyMap<Id, T> } | undefined;

  constructor(things: ReadonlyMap<Id, T>, version: () => number) {
    this.#things = things;
    this.#version = version;
  }

  find(id: Id): T | undefined {
    return this.#things.get(id) ?? this.#heirsById().get(id);
  }

  /** The former ids of a thing, except those that something else has now. */
  of(id: Id): readonly Id[] {
    return this.#things.get(id)?.formerIds.filter((former) => !this.#things.has(former)) ?? [];
  }

  #heirsById(): ReadonlyMap<Id, T> {
    const version = this.#version();
    if (this.#heirs?.version === version) return this.#heirs.byId;
    const byId = new Map<Id, T>();
    for (const thing of this.#things.values()) {
      for (const id of thing.formerIds) {
        const rival = byId.get(id);
        if (!rival || (thing.seniority - rival.seniority || (thing.id < rival.id ? -1 : 1)) < 0) byId.set(id, thing);
      }
    }
    this.#heirs = { version, byId };
    return byId;
  }
}
