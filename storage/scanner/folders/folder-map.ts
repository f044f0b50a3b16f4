// A map from folder paths to values that also knows the tree, so that a question about one folder needn't visit all.
import { dirname } from 'node:path';

export class FolderMap<T> {
  readonly #values = new Map<string, T>();
  /** The subfolders that have a value or lead to one. No set is empty. */
  readonly #children = new Map<string, Set<string>>();

  get(folder: string): T | undefined {
    return this.#values.get(folder);
  }

  keys(): string[] {
    return [...this.#values.keys()];
  }

  set(folder: string, value: T): void {
    this.#link(folder);
    this.#values.set(folder, value);
  }

  delete(folder: string): void {
    this.#values.delete(folder);
    for (let at = folder; !this.covers(at) && dirname(at) !== at; at = dirname(at)) {
      const siblings = this.#children.get(dirname(at));
      siblings?.delete(at);
      if (siblings?.size === 0) this.#children.delete(dirname(at));
    }
  }

  /** Whether this folder or one below it has a value. */
  covers(folder: string): boolean {
    return this.#values.has(folder) || this.#children.has(folder);
  }

  /** The keys directly below a folder. */
  childrenOf(folder: string): string[] {
    return [...(this.#children.get(folder) ?? [])].filter((child) => this.#values.has(child));
  }

  /** The keys that are this folder or below it. */
  within(folder: string): string[] {
    const below = [...(this.#children.get(folder) ?? [])].flatMap((child) => this.within(child));
    return this.#values.has(folder) ? [folder, ...below] : below;
  }

  #link(folder: string): void {
    const parent = dirname(folder);
    if (parent === folder || this.covers(folder)) return;
    this.#link(parent);
    this.#children.getOrInsertComputed(parent, () => new Set<string>()).add(folder);
  }
}
