// One person's marks of one kind on albums and artists, by the subjects that they count for now. A mark is resolved when
// it is first read, and again only after it or the music that it depends on has changed.
import type { Library } from '../../storage/library/library.ts';
import { idsChangedSince, resolutionOf } from '../../storage/library/references.ts';
import { MARK, type MarkedThing } from './mark-records.ts';

export interface NamedSubject {
  readonly id: string;
  readonly name: string;
}

interface Resolved {
  readonly mark: MarkedThing;
  readonly subjects: readonly NamedSubject[];
  readonly dependsOn: readonly string[];
}

const NONE: readonly never[] = [];

/** A subject's own mark outranks those from its former ids, and those outrank marks that it shares with other halves. */
const rankOf = ({ mark, subjects }: Resolved, subject: string): number =>
  mark.id === subject ? 0 : subjects.length === 1 ? 1 : 2;

export class MarkIndex {
  /** Marks that have to be resolved, by their stored ids. Undefined for one that was removed. */
  readonly #pending = new Map<string, MarkedThing | undefined>();
  readonly #resolved = new Map<string, Resolved>();
  readonly #bySubject = new Map<string, readonly Resolved[]>();
  /** From the id of an album or artist to the marks under other ids that depend on it. */
  readonly #dependents = new Map<string, Set<string>>();
  readonly #dependingOnAll = new Set<string>();
  #library: Library | undefined;
  #version = 0;

  set(id: string, mark: MarkedThing | undefined): void {
    this.#pending.set(id, mark);
  }

  /** Call this before reading. */
  update(library: Library | undefined): this {
    if (library !== this.#library || (library && library.version !== this.#version)) this.#follow(library);
    if (this.#pending.size === 0) return this;

    for (const [id, mark] of this.#pending) {
      this.#remove(id);
      if (mark) this.#add(mark);
    }
    this.#pending.clear();
    return this;
  }

  /** The marks of a subject, starting with the one that counts. */
  marksOf(subject: string): readonly MarkedThing[] {
    return this.#bySubject.get(subject)?.map(({ mark }) => mark) ?? NONE;
  }

  markOf(subject: string): MarkedThing | undefined {
    return this.#bySubject.get(subject)?.[0]?.mark;
  }

  /** The subjects of the mark under this very id. A mark whose music is gone stands for itself, unless its id opens
   *  other music. */
  subjectsUnder(id: string): readonly NamedSubject[] {
    return this.#resolved.get(id)?.subjects ?? NONE;
  }

  #follow(library: Library | undefined): void {
    const canCatchUp = library && library === this.#library && this.#resolved.size > 0;
    const changed = canCatchUp ? idsChangedSince(library, this.#version) : undefined;
    this.#library = library;
    this.#version = library?.version ?? 0;

    const affected = changed?.flatMap((id) => [id, ...(this.#dependents.get(id) ?? NONE)]);
    for (const id of affected ? [...affected, ...this.#dependingOnAll] : this.#resolved.keys()) {
      const resolved = this.#resolved.get(id);
      if (resolved && !this.#pending.has(id)) this.#pending.set(id, resolved.mark);
    }
  }

  #add(mark: MarkedThing): void {
    const { id, actedAt: atMs } = mark;
    const library = this.#library;
    const found = library && resolutionOf(library, { id, atMs, witnesses: MARK.readLater(mark, 'witnesses') });
    const subjects: NamedSubject[] = found?.subjects.map((one) => ({ id: one.id, name: one.name })) ?? [];
    if (subjects.length === 0 && !library?.albumOrArtist(id)) subjects.push(mark);

    const resolved = { mark, subjects, dependsOn: found?.dependsOn ?? NONE };
    this.#resolved.set(id, resolved);
    if (found?.dependsOnAll) this.#dependingOnAll.add(id);
    for (const other of resolved.dependsOn) this.#dependents.getOrInsertComputed(other, () => new Set()).add(id);

    for (const { id: subject } of subjects) {
      const all = [...(this.#bySubject.get(subject) ?? NONE), resolved];
      if (all.length > 1)
        all.sort((a, b) => rankOf(a, subject) - rankOf(b, subject) || (a.mark.id < b.mark.id ? -1 : 1));
      this.#bySubject.set(subject, all);
    }
  }

  #remove(id: string): void {
    const resolved = this.#resolved.get(id);
    if (!resolved) return;
    this.#resolved.delete(id);
    this.#dependingOnAll.delete(id);

    for (const other of resolved.dependsOn) {
      const dependents = this.#dependents.get(other);
      if (dependents?.delete(id) && dependents.size === 0) this.#dependents.delete(other);
    }

    for (const { id: subject } of resolved.subjects) {
      const others = this.#bySubject.get(subject)?.filter((one) => one !== resolved) ?? NONE;
      if (others.length > 0) this.#bySubject.set(subject, others);
      else this.#bySubject.delete(subject);
    }
  }
}
