// The music folders and everything below them, as last seen.
import { basename, dirname, resolve } from 'node:path';
import { pathFromBytes, pathOnDisk } from '../../../lib/path-bytes.ts';
import { realpath } from '../../gate/fs.ts';
import { ARTWORK_FOLDER } from '../covers/picture-names.ts';
import { DISC } from '../tags/path-words.ts';
import type { FileIndex } from './file-index.ts';
import { FolderLook, type FoundFolder, isBelow, type Look } from './folder-look.ts';
import { deviceOf, identityOf, isEmptyOfMusic, type StatOf, statOf } from './folder.ts';
import { KnownFolders } from './known-folders.ts';

export interface FolderTreeOptions {
  readonly roots: readonly string[];
  /** Music folders inside the roots. They are shared even where a rule would leave them out. */
  readonly nested?: readonly string[];
  readonly index: FileIndex;
  readonly stat?: StatOf;
  /** Skips files that seem to be stored only in the cloud. */
  readonly skipsPlaceholders?: boolean;
  /** Called before a new or returning folder is listed, so that a watcher started here misses nothing. */
  onFolder(folder: FoundFolder): void;
}

export class FolderTree {
  readonly #options: FolderTreeOptions;
  readonly #stat: StatOf;
  readonly #folders: KnownFolders;

  constructor(options: FolderTreeOptions) {
    this.#options = options;
    this.#stat = options.stat ?? statOf;
    this.#folders = new KnownFolders(this.#stat);
  }

  /**
   * Adds the folders whose songs may take their cover from these: the parent of an artwork folder, and disc folders.
   */
  withCoverUsers(folders: ReadonlySet<string>): Set<string> {
    const albums = new Set([...folders].map((path) => (ARTWORK_FOLDER.test(basename(path)) ? dirname(path) : path)));
    const discs = [...albums]
      .flatMap((album) => this.#options.index.subfoldersOf(album))
      .filter((path) => DISC.test(basename(path)));
    return new Set([...folders, ...albums, ...discs]);
  }

  foundAs(folder: string): Promise<string | undefined> {
    return this.#stat(folder).then(
      (stats) => this.#folders.ownerOf(identityOf(stats)),
      () => undefined,
    );
  }

  /** @param asked the folders to scan, without their known subfolders; undefined scans everything */
  look(asked?: ReadonlySet<string>): Promise<Look> {
    return new FolderLook({ ...this.#options, stat: this.#stat, folders: this.#folders, asked }).run();
  }

  /**
   * Checks only the music folders and the disks mounted below them. This is cheap, and changes no state.
   * @returns whether one is unreadable, or is an empty mount point; undefined if one has changed since the last scan,
   * so that only the next scan can tell
   */
  async isRootMissing(): Promise<boolean | undefined> {
    const { roots, index } = this.#options;
    const disks = index
      .disks()
      .map((disk) => resolve(disk))
      .filter((disk) => roots.some((root) => isBelow(disk, root)));
    let same = true;
    // Checked in sequence, so that hanging mounts block only one thread.
    for (const folder of new Set([...roots, ...disks])) {
      try {
        const identity = identityOf(await this.#stat(folder));
        const known = this.#folders.get(folder)?.identity;
        const emptied = (await isEmptyOfMusic(folder)) && index.isPopulated(folder);
        if (emptied && (known === undefined || deviceOf(known) !== deviceOf(identity))) return true;
        if (emptied || known !== identity) same = false;
      } catch {
        return true;
      }
    }
    return same ? false : undefined;
  }
}

/** Resolves folders to absolute real paths, and sets apart those inside another one. */
export async function rootsOf(folders: readonly string[]): Promise<{ roots: string[]; nested: string[] }> {
  const paths = new Set<string>();
  for (const folder of folders)
    paths.add(
      pathFromBytes(
        await realpath(pathOnDisk(folder), { encoding: 'buffer' }).catch(() =>
          Buffer.from(pathOnDisk(resolve(folder))),
        ),
      ),
    );
  const all = [...paths];
  const nested = all.filter((path) => all.some((other) => isBelow(path, other)));
  return { roots: all.filter((path) => !nested.includes(path)), nested };
}
