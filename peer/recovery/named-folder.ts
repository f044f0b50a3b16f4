// Writes every restored file. Paths are untrusted, and nothing is replaced: a file or folder whose name is taken by
// something else gets a number. If the folder refuses a file, that is reported and the result is undefined.
import { dirname, join, posix } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { KeyedQueue } from '../../lib/async/keyed-queue.ts';
import { groupBy } from '../../lib/collections/group-by.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { displayPath, pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { ignoreUnlessAway } from '../../storage/disks/away.ts';
import { syncFolder } from '../../storage/files/durable.ts';
import { entriesOf } from '../../storage/gate/entries.ts';
import { lstat, mkdir, stat } from '../../storage/gate/fs.ts';
import { isAudioName } from '../../storage/scanner/folders/folder.ts';
import { isWindowsName, portablePath, safeName, type SongPath } from './file-names.ts';
import type { PartialNotes } from './partial-notes.ts';
import type { Problems } from './problems.ts';
import type { Sidecar } from './sidecars.ts';
import { type Contents, hasContentsOf, type Place, removePartial, sizeAt, writeNewFile } from './target-folder.ts';

/** How file systems refuse a name. Some FAT drivers report a missing file. */
const BAD_NAME = ['EINVAL', 'EILSEQ', 'ENAMETOOLONG', 'ENOENT'];

/** The system's limit for a path, less room for numbers and a shortened file name. */
const FOLDER_BYTES_MAX = (process.platform === 'darwin' ? 1_024 : 4_096) - 160;

const numbered = (name: string, number: number): string => (number === 1 ? name : `${name} (${number})`);

/** Equal for paths that may compete for one file, whatever their case, accents, number and extension. */
const keyOf = (path: string): string =>
  path
    .normalize('NFC')
    .toLowerCase()
    .replace(/\.\w+$| \(\d+\)|[^\p{L}\p{N}]/gu, '');

/** Tries a name as it is, and then in a form that every file system takes. */
async function withName<T>(name: string, extension: string, use: (name: string) => Promise<T>): Promise<T> {
  try {
    if (process.platform !== 'win32' || isWindowsName(name + extension)) return await use(name);
  } catch (error) {
    if (!BAD_NAME.includes(codeOf(error) ?? '')) throw error;
  }
  return use(safeName(displayPath(name), '_'));
}

interface FolderOptions {
  /** A folder that nothing may be written into, even if it is below the root. */
  readonly forbidden?: string;
  /** Only paths from tags may lead through linked folders. */
  readonly followsLinks?: boolean;
  readonly notes?: PartialNotes;
}

interface Numbering {
  /** Leaves the name without a number free for another file. */
  readonly isNumbered?: boolean | undefined;
}

interface NameChoice extends Numbering {
  /** Paths that other files will get, in lower case. */
  readonly taken?: ReadonlySet<string>;
}

export class NamedFolder {
  readonly #root: string;
  readonly #problems: Problems;
  readonly #options: FolderOptions;
  readonly #turns = new KeyedQueue();
  /** Names that differ only in case are the same on Windows and macOS, so the first spelling of a folder is kept. */
  readonly #spellings = new Map<string, string>();
  /** The reserved paths, in lower case. */
  readonly #reserved = new Set<string>();
  readonly #listings = new Map<string, ReadonlyMap<string, readonly string[]>>();

  constructor(root: string, problems: Problems, options: FolderOptions = {}) {
    this.#root = root;
    this.#problems = problems;
    this.#options = options;
  }

  /** Chooses a path from tags. Call this for one song at a time, in the same order in every run.
   *  @param others the paths that an earlier restore may have given the file instead */
  async reserve(path: SongPath, file: StoredLayout, others: readonly SongPath[] = []): Promise<Place | undefined> {
    const wanted = this.#stemOf(path);
    const earlier = await this.findEarlier(others, file);
    const place =
      earlier ??
      (await this.#attempt(
        `${wanted}.${path.extension}`,
        this.#choose(wanted, `.${path.extension}`, file, { taken: this.#reserved }),
      ));

    if (place) this.#reserved.add(place.path.toLowerCase());
    return place;
  }

  /** Finds a file that an earlier restore wrote under one of these paths, with any number after its name. */
  async findEarlier(paths: readonly SongPath[], file: StoredLayout): Promise<Place | undefined> {
    for (const path of paths) {
      const { dir, base } = posix.parse(`${this.#stemOf(path)}.${path.extension}`);
      for (const name of (await this.#namesBefore(dir)).get(keyOf(base)) ?? []) {
        const found = `${dir}/${name}`;
        if (this.#reserved.has(found.toLowerCase())) continue;
        if (await this.#hasFile(found, file).catch(ignoreUnlessAway)) return { path: found, exists: true };
      }
    }
    return undefined;
  }

  async #hasFile(path: string, file: StoredLayout): Promise<boolean> {
    return (await this.#sizeAt(path)) === sizeOf(file) && hasContentsOf(join(this.#root, path), file);
  }

  /** The names that a folder had when it was first asked for, by `keyOf`. */
  async #namesBefore(folder: string): Promise<ReadonlyMap<string, readonly string[]>> {
    const known = this.#listings.get(folder);
    if (known) return known;

    const entries = await entriesOf(join(this.#root, folder)).catch(ignoreUnlessAway);
    const names = groupBy(entries?.map(({ name }) => name) ?? [], keyOf);
    this.#listings.set(folder, names);
    return names;
  }

  #stemOf({ shelf, folders: [artist, album, ...disc], stem }: SongPath): string {
    return [this.#spelled(`${this.#spelled(posix.join(shelf ?? '', artist))}/${album}`), ...disc, stem].join('/');
  }

  /** Writes a file, unless it is there already. @throws whatever `open` throws, and the failure of the whole disk */
  put(
    wanted: string,
    file: StoredLayout,
    from: Numbering & { open: () => Contents; changedMs: number; whenWritten?: (path: string) => Promise<void> },
  ): Promise<Place | undefined> {
    const writing = this.#at(wanted, async (stem, extension) => {
      const place = await this.#choose(stem, extension, file, { isNumbered: from.isNumbered });
      if (place.exists) return place;

      const path = join(this.#root, place.path);
      const { notes } = this.#options;
      await writeNewFile(path, from.open(), from.changedMs, async () => {
        await from.whenWritten?.(place.path);
        await notes?.add(path);
      });
      await notes?.remove(path);
      return place;
    });
    return this.#attempt(wanted, writing);
  }

  /** Finds a file that someone has copied back from a backup disk, whose spelling of the path may differ. */
  async findCopied(wanted: string, file: StoredLayout): Promise<Place | undefined> {
    const onDisk = portablePath(wanted);
    const path = onDisk === wanted ? undefined : await this.find(onDisk, sizeOf(file));
    const exists = path !== undefined && (await hasContentsOf(join(this.#root, path), file).catch(ignoreUnlessAway));
    return exists ? { path, exists } : undefined;
  }

  /** Finds where an earlier restore put a file of this size, without reading it or creating folders. */
  find(wanted: string, bytes: number, { isNumbered }: Numbering = {}): Promise<string | undefined> {
    const search = async (stem: string, extension: string): Promise<string> => {
      for (let number = isNumbered ? 2 : 1; ; number++) {
        const path = numbered(stem, number) + extension;
        await removePartial(join(this.#root, path));
        if ((await lstat(pathOnDisk(join(this.#root, path)))).size === bytes) return path;
      }
    };
    return this.#at(wanted, search, { creates: false }).catch(ignoreUnlessAway);
  }

  isFree(path: string): Promise<boolean | undefined> {
    const check = this.#at(path, async (stem, extension) => (await this.#sizeAt(stem + extension)) === undefined);
    return this.#attempt(path, check);
  }

  /** Keeps existing sidecars, in any format. @param reason is reported for one that can't be read */
  async putSidecars(sidecars: readonly Sidecar[], reason: 'damaged' | 'no-copy'): Promise<void> {
    for (const { stem, extensions, read, extensionOf } of sidecars) {
      const path = `${stem}.${extensions[0]}`;
      const writing = this.#at(path, async (usable) => {
        for (const each of extensions) if ((await this.#sizeAt(`${usable}.${each}`)) !== undefined) return;
        const bytes = await read();
        await writeNewFile(join(this.#root, `${usable}.${extensionOf?.(bytes) ?? extensions[0]}`), [bytes]);
        // An earlier song of the album may have failed to bring this cover.
        this.#problems.delete(path, reason);
      });
      await this.#attempt(path, writing).catch((error: unknown) => {
        if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
        this.#problems.add(path, reason);
      });
    }
  }

  /** Resolves to undefined, and reports the file, if the folder refuses it. */
  #attempt<T>(path: string, work: Promise<T>): Promise<T | undefined> {
    return work.catch((error: unknown) => this.#problems.addUnwritable(path, error, this.#root));
  }

  /** Numbers a name until it is free or already has this file. */
  async #choose(
    stem: string,
    extension: string,
    file: StoredLayout,
    { taken, isNumbered }: NameChoice,
  ): Promise<Place> {
    for (let number = 1; ; number++) {
      const path = numbered(stem, number) + extension;
      if (taken?.has(path.toLowerCase())) continue;
      const size = await this.#sizeAt(path);
      const exists = size === sizeOf(file) && (await hasContentsOf(join(this.#root, path), file));
      // A numbered file is still looked for under the plain name, which release 0.7 may have given it.
      const isAvailable = size === undefined && (number > 1 || !isNumbered);
      if (exists || isAvailable) return { path, exists };
    }
  }

  /** Also removes the partial file that a killed restore may have left beside a complete one. */
  async #sizeAt(path: string): Promise<number | undefined> {
    const size = await sizeAt(join(this.#root, path));
    if (size !== undefined) await removePartial(join(this.#root, path));
    return size;
  }

  #spelled(path: string): string {
    return this.#spellings.getOrInsert(path.toLowerCase(), path);
  }

  /** Calls `use` with the path in a spelling that the disk accepts, after creating its folders if `creates` is set.
   *  Paths that may compete for one file take turns. A song's sidecars are written during its turn. */
  #at<T>(path: string, use: (stem: string, extension: string) => Promise<T>, { creates = true } = {}): Promise<T> {
    return this.#turns.run(`${isAudioName(path)} ${keyOf(path)}`, async () => {
      const { name, ext } = posix.parse(path);
      let folder = '';
      const parts = path.split('/').slice(0, -1);
      // The album's own folder is the last to be left out of a path that is too long.
      while (parts.length > 0 && Buffer.byteLength(join(this.#root, ...parts)) > FOLDER_BYTES_MAX) parts.splice(-2, 1);
      for (const part of parts)
        folder = await withName(part, '', (usable) => this.#enter(posix.join(folder, usable), creates));
      return withName(name, ext, (usable) => use(folder === '' ? usable : `${folder}/${usable}`, ext));
    });
  }

  /** Finds or creates a folder. It gets a number if its name is forbidden, or taken by something that is no folder. */
  async #enter(wanted: string, creates: boolean): Promise<string> {
    const inspect = this.#options.followsLinks ? stat : lstat;
    for (let number = 1; ; number++) {
      const folder = numbered(wanted, number);
      const whole = join(this.#root, folder);
      if (whole.toLowerCase() === this.#options.forbidden?.toLowerCase()) continue;
      const stats = await inspect(pathOnDisk(whole)).catch(async (absence: unknown) => {
        if (!creates) throw absence;
        await mkdir(pathOnDisk(whole)).catch((error: unknown) => codeOf(error) === 'EEXIST' || Promise.reject(error));
        await syncFolder(pathOnDisk(dirname(whole)));
        return inspect(pathOnDisk(whole));
      });
      if (stats.isDirectory()) return folder;
    }
  }
}
