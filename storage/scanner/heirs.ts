// Finds the files that take over from deleted ones. Taggers such as beets write a corrected copy of an album, and the
// old files are deleted later. The copy then inherits their history, as if they had been retagged in place.
// A file's history is its date added and its former album and artist ids.
import { dirname } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { isOriginal, type Original } from '../files/verify-original.ts';
import type { FileStore } from './known-file.ts';

export interface Inheritance {
  readonly deleted: Original;
  readonly heir: Original;
}

const albumOf = ({ path, description }: Original): string => description.tags.album || path;

function hasSamePlace({ deleted, heir }: Inheritance): boolean {
  const before = deleted.description.tags;
  const after = heir.description.tags;
  return before.track === 0 || before.track === after.track || before.album === after.album;
}

/** A compilation that shares a few songs with the deleted album is not a copy of it. */
function isCopy(pairs: readonly Inheritance[], deletedFiles: number): boolean {
  const copied = new Set(pairs.map(({ deleted }) => deleted)).size;
  return 2 * copied > deletedFiles && (copied > 1 || pairs.every(hasSamePlace));
}

/** Yields the heirs of one album at a time, each of them once. @param paths deleted files that are still in the store */
export async function* inheritancesFrom(paths: readonly string[], store: FileStore): AsyncGenerator<Inheritance[]> {
  const gone = new Set(paths);
  for (const folder of groupBy(paths, dirname).values()) {
    for (const album of groupBy((await store.getMany(folder)).filter(isOriginal), albumOf).values()) {
      const pairs: Inheritance[] = [];
      const bySong = new Map(album.map((file) => [file.description.song, file]));
      for (const [song, deleted] of bySong) {
        const others = (await store.pathsOfSong(song)).filter((path) => !gone.has(path));
        for (const heir of others.length > 0 ? await store.getMany(others) : [])
          if (isOriginal(heir) && heir.description.song === song) pairs.push({ deleted, heir });
      }
      yield* [...groupBy(pairs, ({ heir }) => albumOf(heir)).values()].filter((copy) => isCopy(copy, bySong.size));
    }
  }
}

/** A deleted file's description, with the history that its heir has already. */
export function withHistoryOfHeir(deleted: FileDescription, { details: own }: FileDescription): FileDescription {
  const { details } = deleted;
  return {
    ...deleted,
    details: {
      ...details,
      addedMs: Math.min(details.addedMs, own.addedMs || Infinity),
      formerAlbums: [...own.formerAlbums, ...details.formerAlbums],
      formerArtists: [...own.formerArtists, ...details.formerArtists],
    },
  };
}
