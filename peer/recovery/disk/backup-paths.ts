// Lists the files that are really in a backup's folders, and finds those that its index speaks of.
import { join } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { codeOf } from '../../../lib/errors.ts';
import { foldedPath } from '../../../storage/backup-disk/backup-index.ts';
import type { IndexEntry } from '../../../storage/backup-disk/entry.ts';
import { DELETED, MUSIC, OLD_TAGS, OURS } from '../../../storage/backup-disk/layout.ts';
import { ignoreUnlessAway, readFromDisk } from '../../../storage/disks/away.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';

/** The files that accompany songs: pictures, lyrics and cue sheets. */
export const SIDECAR = /\.(?:jpe?g|png|webp|gif|avif|bmp|lrc|txt|cue)$/i;
/** What a backup puts before a file's own path: `Music/`, `Deleted/` or `Deleted/<date>/`. */
export const TOP_FOLDER = new RegExp(`^(?:${MUSIC}|${DELETED}(?:/[^/]+)?)/(?=.)`);

/** Songs are in Music and Deleted. Their earlier tags are in a subfolder of our hidden folder. */
function mayLeadToSongs(path: string): boolean {
  return path === OURS || [MUSIC, DELETED, OLD_TAGS].some((top) => `${path}/`.startsWith(`${top}/`));
}

/** Yields regular files, relative to the root. A folder that can't be read is yielded with its slash. @throws DiskAway */
export async function* pathsIn(root: string, folder = ''): AsyncGenerator<string> {
  const fullPath = join(root, folder, '.');
  const entries = await readFromDisk(fullPath, () => entriesOf(fullPath)).catch((error: unknown) => {
    ignoreUnlessAway(error);
    // Something that is neither a file nor a folder, such as a pipe, holds nothing to restore.
    return codeOf(error) === 'ENOTDIR' ? [] : undefined;
  });
  if (!entries) {
    yield folder;
    return;
  }
  for (const entry of entries) {
    const path = folder + entry.name;
    // A disk may come from anywhere, and a link could lead out of the backup.
    if (!mayLeadToSongs(path) || entry.isSymbolicLink()) continue;
    if (entry.isFile()) yield path;
    else yield* pathsIn(root, `${path}/`);
  }
}

export class BackupPaths {
  readonly root: string;
  /** A disk may list a name in another case or Unicode form than it was given. All spellings have one folded path. */
  readonly #byFoldedPath: ReadonlyMap<string, string[]>;

  private constructor(root: string, paths: readonly string[]) {
    this.root = root;
    this.#byFoldedPath = groupBy(paths, foldedPath);
  }

  /** @throws DiskAway */
  static async of(root: string): Promise<BackupPaths> {
    const paths: string[] = [];
    for await (const path of pathsIn(root)) paths.push(path);
    return new BackupPaths(root, paths);
  }

  /** Everything that `pathsIn` has found. */
  all(): string[] {
    return [...this.#byFoldedPath.values()].flat();
  }

  /** The full paths at which the disk may have an entry's file. After an interrupted move, it may be at either end. */
  placesOf({ path, movingTo }: IndexEntry): string[] {
    const recorded = movingTo ? [path, movingTo] : [path];
    return recorded.flatMap((wanted) => this.#spellingsOf(wanted)).map((found) => join(this.root, found));
  }

  /** If the exact spelling is there, any others are different files on a disk that tells them apart. */
  #spellingsOf(path: string): string[] {
    const spellings = this.#byFoldedPath.get(foldedPath(path)) ?? [];
    return spellings.includes(path) ? [path] : spellings;
  }
}
