// The files and folders that each computer has reported as unreadable (lib/protocol/unreadable.ts).
import type { PeerId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import {
  decodeUnreadable,
  type FileIds,
  type Losses,
  lossesIn,
  markOf,
  SUSPECT_KEY,
  UNREADABLE_FOLDERS_KEY,
  unreadableKey,
} from '../../../lib/protocol/unreadable.ts';
import type { Archive } from '../snapshot/archive.ts';

export class UnreadableTable {
  /** The marks in each register, by origin and key. A mark names a file by the starts of its song's id and its own. */
  #marks = new Map<string, readonly string[]>();
  #folders = new Map<PeerId, readonly string[]>();
  #losses = new Map<PeerId, Losses>();

  get hasFiles(): boolean {
    return this.#marks.size > 0;
  }

  /** The names of each computer's folders that can't be read, or have lost songs. */
  get folders(): ReadonlyMap<PeerId, readonly string[]> {
    return this.#folders;
  }

  lossesOf(peer: PeerId): Losses | undefined {
    return this.#losses.get(peer);
  }

  has(peer: PeerId, ids: FileIds): boolean {
    return this.#marks.get(peer + unreadableKey(ids.song))?.includes(markOf(ids)) ?? false;
  }

  /** Whether a computer has found damage, and has yet to check its other files. */
  isSuspect(peer: PeerId): boolean {
    return this.#marks.has(peer + SUSPECT_KEY);
  }

  /** Takes in one register. @returns the marks that were added or removed */
  set({ origin, key, value }: Operation): string[] {
    const after = decodeUnreadable(key, value);
    if (key === UNREADABLE_FOLDERS_KEY) {
      if (after.length > 0) this.#folders.set(origin, after);
      else this.#folders.delete(origin);

      const losses = value && after.length > 0 ? lossesIn(value) : undefined;
      if (losses) this.#losses.set(origin, losses);
      else this.#losses.delete(origin);
      return [];
    }
    const changed = new Set(this.#marks.get(origin + key));
    for (const mark of new Set(after)) if (!changed.delete(mark)) changed.add(mark);
    if (after.length > 0) this.#marks.set(origin + key, after);
    else this.#marks.delete(origin + key);
    return [...changed];
  }

  persist(archive: Archive): void {
    this.#marks = new Map(archive.value([...this.#marks]));
    this.#folders = new Map(archive.value([...this.#folders]));
    this.#losses = new Map(archive.value([...this.#losses]));
  }
}
