// Caches for values that take a pass over the library to build. When the library has changed, a value catches up with
// the changes on its next use.
import { LRUCache } from 'lru-cache';
import { atOnce, inTurns, type Steps } from '../../lib/async/in-turns.ts';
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
  const all = new WeakMap<Library, Known<T>>();
  return (library) => upToDate(all, library, library, follower);
}

interface Known<T> {
  readonly version: number;
  readonly value: T;
}

interface Store<Key, T> {
  get(key: Key): Known<T> | undefined;
  set(key: Key, known: Known<T>): unknown;
  delete(key: Key): unknown;
}

function upToDate<Key, T>(values: Store<Key, T>, key: Key, library: Library, follower: Follower<T>): T {
  const known = values.get(key);
  if (known?.version === library.version) return known.value;

  // An update that throws must not leave a value that is half changed.
  values.delete(key);
  const changes = known && library.changesSince(known.version);
  const value = known && changes ? follower.update(known.value, changes, library) : follower.build(library);
  values.set(key, { version: library.version, value });
  return value;
}

/** Like `following`, for a value that takes too long to build without a pause. Await `prepare` before calling `of`. */
export function followingInSteps<T>({
  build,
  update,
}: Pick<Follower<T>, 'update'> & { readonly build: (library: Library) => Steps<T> }): {
  readonly prepare: (library: Library) => Promise<void>;
  readonly of: (library: Library) => T;
} {
  const values = new WeakMap<Library, Known<T>>();
  const builds = new WeakMap<Library, Promise<void>>();

  async function rebuild(library: Library): Promise<void> {
    // What changes between the steps is caught up with afterwards.
    const { version } = library;
    values.set(library, { version, value: await inTurns(build(library)) });
  }

  return {
    async prepare(library) {
      const known = values.get(library);
      if (known && library.changesSince(known.version)) return;
      const building = builds.getOrInsertComputed(library, () =>
        rebuild(library).finally(() => builds.delete(library)),
      );
      await building;
    },
    of(library) {
      const known = values.get(library);
      if (known?.version === library.version) return known.value;
      const changes = known && library.changesSince(known.version);
      const value = known && changes ? update(known.value, changes, library) : atOnce(build(library));
      values.set(library, { version: library.version, value });
      return value;
    },
  };
}

/** Keeps a value for each library and key. Keys come from requests, so only the most recently used values are kept. */
export function followingByKey<T>(keysMax: number): (library: Library, key: string, follower: Follower<T>) => T {
  const all = new WeakMap<Library, LRUCache<string, Known<T>>>();
  return (library, key, follower) => {
    const values = all.getOrInsertComputed(library, () => new LRUCache({ max: keysMax }));
    return upToDate(values, key, library, follower);
  };
}

/** An artist shows the cover of an album, so a change to the album may change the artist. */
export const changedArtists = ({ artists, albums }: Changes): readonly Artist[] => [
  ...artists,
  ...[...albums].flatMap(({ totals }) => [...totals.artists]),
];
