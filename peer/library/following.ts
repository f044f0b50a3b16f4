// Caches for values that take a pass over the library to build. When the library has changed, a value catches up with
// the changes on its next use.
import { LRUCache } from 'lru-cache';
import type { Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';

type Changes = NonNullable<ReturnType<Library['changesSince']>>;

export interface Follower<T> {
  readonly build: (library: Library) => T;
  /** Returns the updated value, which may be the same object. */
  readonly update: (value: T, changes: Changes, library: Library) => T;
}

/** Keeps one value for each library. */
export function following<T>(follower: Follower<T>): (library: Library) => T {
  const cached = followingByKey<T>(1);
  return (library) => cached(library, '', follower);
}

/** Keeps a value for each library and key. Keys come from requests, so only the most recently used values are kept. */
export function followingByKey<T>(keysMax: number): (library: Library, key: string, follower: Follower<T>) => T {
  const all = new WeakMap<Library, LRUCache<string, { readonly version: number; readonly value: T }>>();
  return (library, key, { build, update }) => {
    let values = all.get(library);
    if (values === undefined) all.set(library, (values = new LRUCache({ max: keysMax })));
    let known = values.get(key);
    values.delete(key);
    if (known?.version !== library.version) {
      const changes = known && library.changesSince(known.version);
      const value = known && changes ? update(known.value, changes, library) : build(library);
      known = { version: library.version, value };
    }
    values.set(key, known);
    return known.value;
  };
}

/** An artist shows the cover of an album, so a change to the album may change the artist. */
export const changedArtists = ({ artists, albums }: Changes): readonly Artist[] => [
  ...artists,
  ...[...albums].flatMap(({ totals }) => [...totals.artists]),
];
