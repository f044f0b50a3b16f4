// Brings back the extras of albums that are restored from the library's copies, if a backup disk that is connected to
// this computer has them. An extra keeps any file that has its name already.
import { join, posix } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import { codeOf } from '../../lib/errors.ts';
import type { Backup } from '../../storage/backup-disk/backup.ts';
import { type IndexedExtra, isInMusic } from '../../storage/backup-disk/entry.ts';
import type { ExtraOrigin } from '../../storage/backup-disk/extra-entry.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { DiskAway } from '../../storage/disks/away.ts';
import { readAsItIs } from '../../storage/files/read-verified.ts';
import { statfs } from '../../storage/gate/fs.ts';
import { albumKeyOf, albumsOf, pathInAlbum } from './album-places.ts';
import type { NamedFolder } from './named-folder.ts';
import type { Problems } from './problems.ts';
import type { RestoreFile } from './restore-job.ts';
import type { Contents } from './target-folder.ts';

interface StoredExtra {
  readonly albumKey: string;
  readonly entry: IndexedExtra;
  readonly origin: ExtraOrigin;
  readonly backupRoot: string;
}

export interface ConnectedExtrasOptions {
  readonly backups: readonly Pick<Backup, 'index' | 'root'>[];
  /** The size of all songs in the restore. */
  readonly songBytes: number;
  readonly problems: Problems;
  readonly signal: AbortSignal;
}

/** An extra that left with its album returns with it. A restore may put the music folder's name before its paths. */
function extrasIn({ index, root }: Pick<Backup, 'index' | 'root'>): StoredExtra[] {
  return index.extras.flatMap((entry) =>
    entry.origins
      .filter(({ songs }) => isInMusic(entry) || songs.length > 0)
      .flatMap((origin) =>
        [...new Set([origin.album, posix.join(origin.folder, origin.album)])].map((album) => {
          return { albumKey: albumKeyOf({ ...origin, album }), entry, origin, backupRoot: root };
        }),
      ),
  );
}

export class ConnectedExtras {
  /** The extras for which space may be short. Restore them after the songs. */
  readonly postponed: RestoreFile[] = [];
  readonly #options: ConnectedExtrasOptions;
  readonly #byAlbum: ReadonlyMap<string, readonly StoredExtra[]>;
  readonly #started = new Map<string, Promise<void>>();

  constructor(options: ConnectedExtrasOptions) {
    this.#options = options;
    // Of several versions, as on disks that take turns, the latest gets the name.
    const extras = options.backups.flatMap(extrasIn).sort((a, b) => b.origin.changedMs - a.origin.changedMs);
    this.#byAlbum = groupBy(extras, ({ albumKey }) => albumKey);
  }

  /** Call this before writing a song, because the next run of an interrupted restore skips the songs that are back. */
  async putBeside(song: FileName, root: string, target: NamedFolder): Promise<void> {
    for (const [key, folder] of albumsOf(song, song.path)) {
      const extras = this.#byAlbum.get(key);
      if (extras) await this.#started.getOrInsertComputed(key, () => this.#putAlbum(extras, { root, folder, target }));
    }
  }

  async #putAlbum(
    extras: readonly StoredExtra[],
    { root, folder, target }: { readonly root: string; readonly folder: string; readonly target: NamedFolder },
  ): Promise<void> {
    const restore = async (): Promise<'restored'> => {
      for (const extra of extras) await this.#put(extra, pathInAlbum(extra.origin, folder), target);
      return 'restored';
    };

    const { bavail, bsize } = await statfs(root);
    const neededBytes = extras.reduce((sum, { entry }) => sum + entry.bytes, this.#options.songBytes);
    if (neededBytes < bavail * bsize) await restore();
    else this.postponed.push({ song: folder, bytes: 0, isSong: false, restore });
  }

  async #put({ entry, origin, backupRoot }: StoredExtra, path: string, target: NamedFolder): Promise<void> {
    const { problems, signal } = this.#options;
    if (!(await target.isFree(path))) return;

    try {
      const open = (): Contents => readAsItIs(join(backupRoot, entry.path), entry, signal);
      await target.put(path, entry, { open, changedMs: origin.changedMs });
      // Another disk's copy may have failed before.
      problems.delete(path, 'no-copy');
    } catch (error) {
      // The songs may have other copies, so a backup disk that is pulled doesn't end the restore.
      if (codeOf(error) !== 'SONG_UNAVAILABLE' && !(error instanceof DiskAway)) throw error;
      problems.add(path, 'no-copy');
    }
  }
}
