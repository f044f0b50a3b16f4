// Recognises the files that release 0.6 nested. While a backup was shared as music, that release backed it up into
// itself again and again, until its files were too deep to be scanned and passed for deleted.
import { basename, dirname, join, posix, sep } from 'node:path';
import type { IndexedSong } from '../../storage/backup-disk/entry.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { DELETED } from '../../storage/backup-disk/layout.ts';
import { hasBackupName, MUSIC } from '../../storage/disks/backup-root.ts';
import { realpath } from '../../storage/gate/fs.ts';
import { folderIdOf } from '../copies/names/own-names.ts';
import { withFolder, withPaths } from './destinations.ts';

/** A music folder, an artist and an album may share a name, so repetition alone counts from the fifth time. */
const REPEATED = /^((?:[^/]+\/){1,6}?)\1{4}/;
/** A prefix that ends in a backup's Music folder counts from the second time. */
const REPEATED_BACKUP = /^(.*?spotify-peer backup(?: \(\d+\))?\/Music\/)\1/;
/** Sharing a backup's root also brought back its deleted files. */
const IN_DELETED = /^(?:.*spotify-peer backup(?: \(\d+\))?\/)?Deleted\/\d{4}-\d\d-\d\d\//;

/** The path that a file had before it was nested.
 *  @param step the prefix that each round of nesting added to the path */
export function unnest(path: string, step: string | undefined): string {
  if (!step) return path;
  const rest = path.startsWith(step) ? path.slice(step.length) : path.replace(IN_DELETED, '');
  return rest === path ? path : unnest(rest, step);
}

export const repeatedStepIn = (path: string): string | undefined =>
  (REPEATED_BACKUP.exec(path) ?? REPEATED.exec(path))?.[1];

/** Whether a path leads into a backup's Music folder, or into the Deleted folder beside it. */
const isInBackup = (path: string, pathToMusic: string): boolean =>
  path.startsWith(pathToMusic) || path.startsWith(`${posix.join(pathToMusic, '..', DELETED)}/`);

export class Nesting {
  /** The path to a backup's Music from each folder that contains it, by the id that such a music folder has. */
  readonly #pathsToMusic: [folderId: string, path: string][] = [];

  /** @param roots the real paths of backups */
  constructor(roots: readonly string[]) {
    for (const root of roots) {
      let path = '';
      for (let folder = join(root, MUSIC); folder !== dirname(folder); folder = dirname(folder)) {
        this.#pathsToMusic.push([folderIdOf(folder), path]);
        path = `${basename(folder)}/${path}`;
      }
    }
  }

  static async on(...roots: string[]): Promise<Nesting> {
    return new Nesting(await Promise.all(roots.map((root) => realpath(root).catch(() => root))));
  }

  /** Whether the original of a backed-up file was itself in the backup. */
  includes({ names, sharedFolder }: Pick<IndexedSong, 'names' | 'sharedFolder'>): boolean {
    return names.some((name) => name.folderId === sharedFolder || this.stepOf(name) !== undefined);
  }

  /** The prefix that each round added. @param twins the file's names, of which a deeper one may reveal the prefix */
  stepOf(name: FileName, twins: readonly FileName[] = [name]): string | undefined {
    const known = this.#pathsToMusic.find(([id, path]) => id === name.folderId && isInBackup(name.path, path));
    if (known) return withFolder({ ...name, path: known[1] }).path;
    // The disk may have been mounted elsewhere when it was nested, which gave the folder another id.
    return twins
      .filter(({ folderId }) => folderId === name.folderId)
      .map((twin) => repeatedStepIn(withFolder(twin).path))
      .find((step) => step && withFolder(name).path.startsWith(step));
  }

  /** One file's names for a restore: those that weren't nested, or else the one that it had before.
   *  @param roots for a restore in place, the music folders */
  trueNames(names: readonly FileName[], roots: readonly string[] = []): readonly FileName[] {
    const plain = names.filter((name) => this.stepOf(name, names) === undefined);
    if (plain.length > 0) return plain;
    const [name] = names
      .map((each) => withPaths(withFolder(each), (path) => unnest(path, this.stepOf(each, names))))
      .sort((a, b) => a.path.length - b.path.length);
    return name ? [inMusicFolder(name, roots)] : [];
  }
}

/** A song returns to the music folder that its path starts with, or else to the first, but never into a backup. */
function inMusicFolder(name: FileName, roots: readonly string[]): FileName {
  const outside = roots.filter((root) => folderIdOf(root) !== name.folderId && !root.split(sep).some(hasBackupName));
  const named = outside.find((root) => name.path.startsWith(`${basename(root)}/`));
  const root = named ?? outside[0];
  const below = named ? withPaths(name, (path) => path.slice(path.indexOf('/') + 1)) : name;
  return { ...below, folder: '', folderId: root ? folderIdOf(root) : '' };
}
