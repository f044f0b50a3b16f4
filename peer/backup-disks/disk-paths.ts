// Chooses the paths of new files on a backup disk, which every system must be able to read.
import { posix } from 'node:path';
import { foldedPath } from '../../storage/backup-disk/backup-index.ts';
import { MUSIC } from '../../storage/backup-disk/layout.ts';
import { portableName, portablePath } from '../recovery/file-names.ts';

export const inMusic = (name: string): string => (name === '.' ? MUSIC : `${MUSIC}/${name}`);

/** A key for comparing paths, which is the same for all spellings that any release or system gives a path. */
export const pathKey = (path: string): string => foldedPath(portablePath(path));

/** Makes new paths portable, but reuses the folders that the disk has. Release 0.6 wrote any name that the disk
 *  accepted, so this keeps its albums together, and avoids a second folder whose name differs only in how accents are
 *  encoded. */
export class DiskPaths {
  readonly #albums = new Set<string>();
  /** Each existing folder's path on the disk, by that path in Unicode's composed form (NFC). */
  readonly #byComposed = new Map([[MUSIC, MUSIC]]);

  addAlbum(folder: string): void {
    if (this.#albums.has(folder)) return;
    this.#albums.add(folder);
    for (let path = folder; path !== '.'; path = posix.dirname(path)) this.#byComposed.set(path.normalize('NFC'), path);
  }

  of(name: string): string {
    const wanted = inMusic(posix.dirname(name));
    const folder = this.#albums.has(wanted) ? wanted : this.#spelt(portablePath(wanted));
    return `${folder}/${portableName(posix.basename(name))}`;
  }

  #spelt(folder: string): string {
    return this.#byComposed.get(folder) ?? `${this.#spelt(posix.dirname(folder))}/${posix.basename(folder)}`;
  }
}
