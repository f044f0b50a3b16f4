// Finds this computer's extras among the files that are neither songs nor their sidecars. It reads no file, and asks a
// disk for sizes and times again only after the scanner has looked at their folder.
import { basename, dirname, join, relative, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { codeOf } from '../../lib/errors.ts';
import { contentId, type SongId } from '../../lib/ids.ts';
import { fold } from '../../lib/music/fold.ts';
import { splitDisc } from '../../lib/music/names.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { birthTimeOf } from '../../storage/backup-disk/birth-time.ts';
import { type ExtraOrigin, isExtraName } from '../../storage/backup-disk/extra-entry.ts';
import { isPath } from '../../storage/cache/file-name.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { lstat } from '../../storage/gate/fs.ts';
import { isAudioName, isPlaceholderFile } from '../../storage/scanner/folders/folder.ts';
import { isBelow, isWithin } from '../../storage/scanner/folders/is-below.ts';
import { PROTECTED } from '../../storage/scanner/formats/refusals.ts';
import type { Scanner } from '../../storage/scanner/scanner.ts';
import { DISC } from '../../storage/scanner/tags/path-words.ts';
import { folderIdOf, folderNameOf } from '../copies/names/own-names.ts';

/** Reaches Scans/Booklet, but not far into a folder of documents that happens to have a recording at its top. */
const SUBFOLDERS_MAX = 2;
/** Every extra's entry names this many songs, which is enough to tell a deleted album from a deleted song. */
const SONGS_MAX = 4;

/** Work on known extras waits for nothing, so it lets the heartbeats through after this many. */
export const EXTRAS_PER_TURN = 500;

export interface Extra {
  /** Its full path. */
  readonly source: string;
  readonly bytes: number;
  readonly origin: Omit<ExtraOrigin, 'computer'>;
}

interface Album {
  readonly songs: readonly SongId[];
  /** The full paths of its protected purchases. */
  readonly purchases: readonly string[];
}

export interface OwnExtrasOptions {
  readonly scanner: Pick<
    Scanner,
    'areOtherFilesKnown' | 'folderProblems' | 'index' | 'otherFiles' | 'roots' | 'unreached'
  >;
  readonly files: Pick<FileStore, 'getMany' | 'onChange'>;
  readonly isScanBusy: () => boolean;
  /** Whether files that are stored only in the cloud are left out, because reading one downloads it. */
  readonly skipsPlaceholders: boolean;
}

const below = (root: string, path: string): string => relative(root, path).replaceAll(sep, '/');

/** The folder's creation time, or its inode on a disk that records none. A link is taken for the folder itself. */
async function markOf(folder: string): Promise<string> {
  const birthMs = await birthTimeOf(folder);
  return birthMs > 0 ? `born ${birthMs}` : `inode ${(await lstat(pathOnDisk(folder))).ino}`;
}

const ignoreAbsence = (error: unknown): Promise<never> | undefined =>
  ['ENOENT', 'ENAMETOOLONG'].includes(codeOf(error) ?? '') ? undefined : Promise.reject(error);

export class OwnExtras {
  readonly #options: OwnExtrasOptions;
  /** Undefined for a folder whose songs aren't one album. */
  readonly #albums = new Map<string, Promise<Album | undefined>>();
  /** What has been found out about the files in and below each album's folder, by their full paths. */
  readonly #found = new Map<string, Map<string, Extra | undefined>>();
  readonly #listeners = new Set<() => void>();

  constructor(options: OwnExtrasOptions) {
    this.#options = options;
    options.files.onChange((_, paths) => {
      for (const folder of new Set(paths.map((path) => dirname(path)))) {
        for (const album of DISC.test(basename(folder)) ? [folder, dirname(folder)] : [folder]) {
          this.#albums.delete(album);
          this.#found.delete(album);
        }
      }
    });
  }

  /** False while songs are waiting to be read, because their albums and sidecars are unknown until then. */
  get isKnown(): boolean {
    return !this.#options.isScanBusy() && this.#options.scanner.areOtherFilesKnown;
  }

  /** @returns a function that removes the listener */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Call this when the scanner's other files may have changed, and when a scan has ended. */
  changed(): void {
    for (const listener of this.#listeners) listener();
  }

  /** @param folders those that the scanner has looked at; undefined for all */
  looked(folders: ReadonlySet<string> | undefined): void {
    if (!folders) return this.#found.clear();
    for (let folder of folders)
      for (let level = 0; level <= SUBFOLDERS_MAX; level++, folder = dirname(folder)) this.#found.delete(folder);
  }

  /** Leaves out the files that can't be reached at the moment. */
  async *all(): AsyncGenerator<Extra> {
    const { scanner } = this.#options;
    const roots = await scanner.roots();
    const unreadable = this.#unreadableFolders();

    for (const [i, path] of scanner.otherFiles.entries()) {
      if (i % EXTRAS_PER_TURN === 0) await setImmediate();
      const root = isExtraName(path) && roots.find((each) => isBelow(path, each));
      const folder = root && !isWithin(path, unreadable) && this.#songFolderOf(path, root);
      if (!root || !folder) continue;

      const found = this.#found.getOrInsertComputed(folder, () => new Map());
      if (!found.has(path)) found.set(path, await this.#describe(path, { folder, root, roots }));
      const extra = found.get(path);
      if (extra) yield extra;
    }
  }

  /** Whether someone has deleted or ignored an extra, or a song now uses it. That is only known while its album's
   *  folder is still the same one and has its songs, because a restored album may merely lack its extras so far.
   *  @param otherFiles the scanner's list */
  async wasWithdrawn(origin: ExtraOrigin, otherFiles: ReadonlySet<string>): Promise<boolean> {
    const { scanner } = this.#options;
    const { index } = scanner;
    const root = (await scanner.roots()).find((each) => folderIdOf(each) === origin.folderId);
    if (root === undefined) return false;

    const folder = join(root, origin.album);
    const path = join(root, origin.path);
    if (otherFiles.has(path) || isWithin(path, this.#unreadableFolders())) return false;

    const hasSongs = this.#filesOf(folder).some((file) => index.get(file)?.song && !index.get(file)?.lostFrom);
    if (!hasSongs && origin.songs.length > 0) return false;

    try {
      // This fails if the file's folder can't be read. iCloud leaves a stub in the place of a file that it has evicted.
      const stub = join(dirname(path), `.${basename(path)}.icloud`);
      if (await lstat(pathOnDisk(stub)).catch(ignoreAbsence)) return false;
      return (await markOf(folder)) === origin.albumMark;
    } catch {
      return false;
    }
  }

  get otherFiles(): readonly string[] {
    return this.#options.scanner.otherFiles;
  }

  #unreadableFolders(): Set<string> {
    const { folderProblems, unreached } = this.#options.scanner;
    return new Set([...folderProblems, ...unreached].map(({ path }) => path));
  }

  /** The nearest folder around a file that has audio in or below it, unless that is the music folder. */
  #songFolderOf(path: string, root: string): string | undefined {
    let folder = dirname(path);
    for (let level = 0; level <= SUBFOLDERS_MAX && folder !== root; level++, folder = dirname(folder))
      if (this.#options.scanner.index.isPopulated(folder)) return folder;
    return undefined;
  }

  /** The audio files in a folder, and in its subfolders such as CD1. */
  #filesOf(folder: string): string[] {
    const { index } = this.#options.scanner;
    const discs = index.subfoldersOf(folder).filter((each) => DISC.test(basename(each)));
    return [folder, ...discs].flatMap((each) => index.filesIn(each)).sort();
  }

  async #albumIn(folder: string): Promise<Album | undefined> {
    const files = (await this.#options.files.getMany(this.#filesOf(folder))).filter((file) => file !== undefined);
    const purchases = files.flatMap(({ path, problem }) => (problem === PROTECTED ? path : []));
    const songs = files.flatMap(({ description }) => description ?? []);

    const tracks = files.flatMap(({ description, cue }) => (cue?.tracks.length ? cue.tracks : (description ?? [])));
    const names = new Set(tracks.map(({ tags }) => fold(splitDisc(tags.album).album)));
    const isOneAlbum = songs.length === 0 ? purchases.length > 0 : names.size === 1 && !names.has('');
    return isOneAlbum ? { songs: songs.slice(0, SONGS_MAX).map(({ song }) => song), purchases } : undefined;
  }

  async #describe(
    source: string,
    { folder, root, roots }: { readonly folder: string; readonly root: string; readonly roots: readonly string[] },
  ): Promise<Extra | undefined> {
    const album = await this.#albums.getOrInsertComputed(folder, () => this.#albumIn(folder));
    const path = below(root, source);
    if (!album || !isPath(path) || (isAudioName(source) && !album.purchases.includes(source))) return undefined;

    try {
      // A link may lead to a private file, or to a folder of them.
      for (let each = dirname(source); each !== folder; each = dirname(each))
        if (!(await lstat(pathOnDisk(each))).isDirectory()) return undefined;
      const stats = await lstat(pathOnDisk(source));
      if (!stats.isFile() || (this.#options.skipsPlaceholders && isPlaceholderFile(stats))) return undefined;

      const folderId = folderIdOf(root);
      const changedMs = Math.round(stats.mtimeMs);
      const origin = {
        folderId,
        folder: folderNameOf(root, roots),
        changedMs,
        path,
        album: below(root, folder),
        albumMark: await markOf(folder),
        songs: album.songs,
        stamp: contentId<string>('extra', JSON.stringify([folderId, path, stats.size, changedMs])),
      };
      return { source, bytes: stats.size, origin };
    } catch {
      // The scanner reports a folder that fails, and looks at it again when it returns.
      return undefined;
    }
  }
}
