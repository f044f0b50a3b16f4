// Exports have no playlist ids, so a playlist is recognised by its name and its songs.
import type { PlaylistId } from '../../../lib/ids.ts';

/** The ids under which one playlist entry can be recognised. */
export type EntryIds = readonly string[];

/** The playlists that were imported under one name. */
export class SameNamePlaylists {
  readonly #sizes = new Map<PlaylistId, number>();
  /** The playlists that contain each entry id. */
  readonly #holders = new Map<string, Set<PlaylistId>>();
  readonly #empty = new Set<PlaylistId>();

  add(playlist: PlaylistId, entries: readonly EntryIds[]): void {
    const size = (this.#sizes.get(playlist) ?? 0) + entries.length;
    this.#sizes.set(playlist, size);
    if (size === 0) this.#empty.add(playlist);
    else this.#empty.delete(playlist);
    for (const id of entries.flat()) this.#holders.getOrInsertComputed(id, () => new Set()).add(playlist);
  }

  holds(playlist: PlaylistId, entry: EntryIds): boolean {
    return entry.some((id) => this.#holders.get(id)?.has(playlist));
  }

  /** Two lists are the same playlist if they share more than half of the shorter one. An empty list matches any. */
  find(entries: readonly EntryIds[], isAllowed: (playlist: PlaylistId) => boolean): PlaylistId | undefined {
    if (entries.length === 0) return this.#sizes.keys().next().value;
    const shared = new Map<PlaylistId, number>();
    for (const entry of entries)
      for (const playlist of new Set(entry.flatMap((id) => [...(this.#holders.get(id) ?? [])])))
        shared.set(playlist, (shared.get(playlist) ?? 0) + 1);
    const best = [...shared]
      .filter(([playlist, count]) => 2 * count > Math.min(entries.length, this.#sizes.get(playlist) ?? 0))
      .sort(([, a], [, b]) => b - a)
      .find(([playlist]) => isAllowed(playlist));
    return best?.[0] ?? [...this.#empty].find(isAllowed);
  }
}
