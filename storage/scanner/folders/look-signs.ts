// Remembers the watcher's events and the confirmed removals, until a look has taken them into account.
import { dirname } from 'node:path';
import { isWithin } from './is-below.ts';
import type { Signs } from './missing-files.ts';

export class LookSigns {
  /** Each holds the value of `#count` at which a path was last added. */
  readonly #events = new Map<string, number>();
  readonly #moved = new Map<string, number>();
  readonly #removed = new Map<string, number>();
  readonly #givenUp = new Map<string, number>();
  #count = 0;

  /** @param moved the entry of the folder that has gone or come, if that is what happened */
  addEvent(folder: string, moved?: string): void {
    this.#events.set(folder, ++this.#count);
    if (moved !== undefined) this.#moved.set(moved, this.#count);
  }

  /** @param path a file, or a folder with everything in it */
  addRemoval(path: string): void {
    this.#removed.set(path, ++this.#count);
  }

  /** Unlike a removal, this doesn't cover the mounts and links inside the place. */
  addGivenUp(place: string): void {
    this.#givenUp.set(place, ++this.#count);
  }

  /** Ask after the folders have been listed, because an event may arrive while they are. */
  current(): Signs {
    const removed = new Set(this.#removed.keys());
    return {
      events: new Set(this.#events.keys()),
      moved: new Set(this.#moved.keys()),
      isConfirmed: (path, place) => this.#givenUp.has(place) || isWithin(path, removed),
    };
  }

  /** Call this before a look. @returns what to call after it, with the folders that it was asked for */
  begin(): (asked: ReadonlySet<string> | undefined) => void {
    const begun = this.#count;
    const drop = (signs: Map<string, number>, isUsed: (path: string) => boolean): void => {
      for (const [path, at] of signs) if (at <= begun && isUsed(path)) signs.delete(path);
    };

    return (asked) => {
      drop(this.#events, (folder) => asked?.has(folder) ?? true);
      drop(this.#moved, (path) => asked?.has(dirname(path)) ?? true);
      drop(this.#removed, (path) => asked?.has(dirname(path)) ?? true);
      drop(this.#givenUp, () => asked === undefined);
    };
  }
}
