// Adds, moves and removes the files of a backup. A power cut at any point loses no file that the index lists, and no
// file is replaced, or removed unless it is still the one that was written. Removals are synced too, because FAT could
// otherwise keep a name whose blocks go to another file.
//
// A new file is first staged: written under a temporary name, and checked. A commit then renames a batch of them, syncs
// them, and only then lists them in the index.
import { join, posix } from 'node:path';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { randomHalfId } from '../../lib/ids.ts';
import { eachOf } from '../cache/folder.ts';
import { roomIn } from '../disks/room.ts';
import { appendToFile, CANNOT_SYNC, syncFile, syncFolder } from '../files/durable.ts';
import { blocksOf, lstat, mkdir, open, rename, rm, rmdir, unlink } from '../gate/fs.ts';
import { foldedPath } from './backup-index.ts';
import { type Backup, expectedOf, HASHES } from './backup.ts';
import type { IndexEntry } from './entry.ts';
import { noteRenames, undoHalfRenames } from './half-renames.ts';
import { DELETED, furnish, INCOMING, MUSIC, OURS } from './layout.ts';
import { SongHasher } from './song-hashes.ts';

/** For files whose own path the disk refuses. */
export const OTHER_FOLDER = `${MUSIC}/Other`;
const SET_ASIDE = `${OURS}/set-aside`;
/** The error codes with which a disk refuses a path. FAT reports a folder with too many names as a full disk. */
const BAD_PATH = ['EINVAL', 'EILSEQ', 'ENAMETOOLONG', 'ENOENT', 'ENOTDIR', 'ENOSPC'];

export type Pieces = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** A file that is on the disk, but has no name and doesn't count until it is committed. */
export interface Staged {
  readonly entry: IndexEntry;
  /** Undefined if the file was in its place already. */
  readonly temporary: string | undefined;
  readonly hashes: Buffer;
}

/** The fallback for a path that the disk refuses. It is made from the entry's key. */
const otherPathOf = ({ key, path }: IndexEntry, wanted: string): string =>
  `${wanted.startsWith(MUSIC) ? OTHER_FOLDER : `${DELETED}/Other`}/${key.slice(0, 2)}/${key}${posix.extname(path)}`;

export class BackupWriter {
  readonly #backup: Backup;
  /** The paths that staged and moving files will get. */
  readonly #reserved = new Set<string>();
  readonly #knownFolders = new Set(['.']);
  readonly #unsyncedFolders = new Set<string>();
  #hasNewFolders = false;

  /** Use a new writer after a failure. */
  constructor(backup: Backup) {
    this.#backup = backup;
  }

  /** Cleans up after interrupted writes and moves. Call this before the first write, and after a failure. */
  async prepare(): Promise<void> {
    const { root, check } = this.#backup;
    await check();
    await undoHalfRenames(this.#backup);
    await rm(join(root, INCOMING), { recursive: true, force: true }).catch(() => undefined);
    await furnish(root);
    for (const entry of [...this.#backup.index.entries.values()])
      if (entry.alsoAt !== undefined) await this.#replaceTwinNames({ ...entry, alsoAt: undefined }, entry.alsoAt);
  }

  /**
   * Writes a file under a temporary name, unless an unlisted file with the right contents is in its place already.
   * @param wanted has the path and time that the file should get
   * @throws PeerError SONG_UNAVAILABLE for wrong contents
   */
  async stage(wanted: IndexEntry, read: () => Pieces): Promise<Staged> {
    const { entry, hashes } = await this.#reservePath(wanted, { mayAdopt: true });
    if (hashes) return { entry, hashes, temporary: undefined };

    const temporary = `${INCOMING}/${randomHalfId()}`;
    try {
      return { entry, temporary, hashes: await this.#write(temporary, entry, read()) };
    } catch (error) {
      this.#reserved.delete(foldedPath(entry.path));
      await unlink(this.#backup.pathOf(temporary)).catch(() => undefined);
      throw error;
    }
  }

  /** Saves the hashes of staged files, gives the files their names, syncs them, and lists them in the index. */
  async commit(files: readonly Staged[]): Promise<void> {
    if (files.length === 0) return;
    const backup = this.#backup;
    await backup.check();

    let hashesAt = (await backup.statOf(HASHES))?.size ?? 0;
    const songs = files.filter(({ entry }) => entry.kind === 'song');
    await appendToFile(join(backup.root, HASHES), Buffer.concat(songs.map(({ hashes }) => hashes)));

    await noteRenames(
      backup,
      files.map(({ temporary, entry }) => [temporary, entry.path]),
    );
    const placed: IndexEntry[] = [];
    for (const { entry, temporary, hashes } of files) {
      const isPlaced = temporary === undefined || (await this.#rename(temporary, entry.path));
      const elsewhere = isPlaced ? undefined : { path: otherPathOf(entry, entry.path), wantedPath: undefined };
      if (temporary && elsewhere) await this.#rename(temporary, elsewhere.path, []);
      placed.push({ ...entry, ...elsewhere, ...(entry.kind === 'song' && { hashesAt }) });
      if (entry.kind === 'song') hashesAt += hashes.byteLength;
    }

    // On FAT, a temporary name that outlived a power cut would share its data with the real one.
    await syncFolder(backup.pathOf(INCOMING));

    const entries: IndexEntry[] = [];
    await eachOf(placed, async (entry) => {
      await syncFile(backup.pathOf(entry.path));
      const { size, mtimeMs } = await lstat(backup.pathOf(entry.path));
      entries.push({ ...entry, bytes: size, mtimeMs });
    });

    await this.#syncAndRecord(entries);
  }

  /**
   * Moves files. A file whose new path the disk refuses goes to its fallback path.
   * @param wanted entries as they should be, with new paths. Files that were edited meanwhile are left alone.
   * @param refusals the error codes that lead to the fallback. Any other error is thrown.
   */
  async move(wanted: readonly IndexEntry[], refusals = BAD_PATH): Promise<void> {
    const backup = this.#backup;
    const moves: { from: string; entry: IndexEntry }[] = [];
    for (const target of await this.#inspectAndDropEdited(wanted)) {
      const { path: from, mtimeMs } = backup.index.entries.get(target.key) as IndexEntry;
      moves.push({ from, ...(await this.#reservePath({ ...target, mtimeMs }, { mayAdopt: false })) });
    }

    // The index gets both paths first, so that a file is found wherever a power cut leaves it.
    await backup.save(moves.map(({ from, entry }) => ({ ...entry, path: from, movingTo: entry.path })));

    const moved: IndexEntry[] = [];
    const refused: IndexEntry[] = [];
    for (const { from, entry } of moves) {
      if (await this.#rename(from, entry.path, refusals)) {
        // FAT writes the new name with a size of 0, and corrects that only when the file itself is synced.
        await syncFile(backup.pathOf(entry.path));
        // FAT also keeps the old name, which shares the data, until its folder is synced.
        await syncFolder(backup.pathOf(posix.dirname(from)));
        moved.push(entry);
      } else refused.push({ ...entry, path: otherPathOf(entry, entry.path) });
    }

    await this.#syncAndRecord(moved);
    if (refused.length > 0) await this.move(refused, []);
    await this.#removeEmptyFolders(moves.map(({ from }) => from));
  }

  async remove(entries: readonly IndexEntry[]): Promise<void> {
    const ours = (await this.#inspectAndDropEdited(entries)).flatMap(
      ({ key }) => this.#backup.index.entries.get(key) ?? [],
    );

    for (const { path } of ours) {
      await this.#backup.check();
      await this.#ensureFolder(posix.dirname(path));
      await unlink(this.#backup.pathOf(path));
      await syncFolder(this.#backup.pathOf(posix.dirname(path)));
    }

    await this.#backup.record(ours.map(({ key }) => [key, null]));
    await this.#removeEmptyFolders(ours.map(({ path }) => path));
  }

  /**
   * On FAT, the two names that an interrupted move leaves share their blocks, and removing either would damage the
   * file. So a copy takes their place, and both are set aside for good.
   */
  async #replaceTwinNames(entry: IndexEntry, oldPath: string): Promise<void> {
    const backup = this.#backup;
    const newPath = entry.path;
    const hasTwin = !entry.fault && !backup.index.at(oldPath) && (await backup.isIntact({ ...entry, path: oldPath }));
    if (!hasTwin) return backup.save([entry]);
    // Without room for the copy, the entry keeps both names, and a later `prepare` tries again.
    if ((await roomIn(backup.root)) < entry.bytes) return;

    const temporary = `${INCOMING}/${randomHalfId()}`;
    const hashes = await this.#write(temporary, entry, blocksOf(backup.pathOf(oldPath)));

    await backup.save([{ ...entry, path: oldPath, movingTo: newPath }]);
    await this.#setAside(newPath);
    await this.commit([{ entry, temporary, hashes }]);

    await this.#setAside(oldPath);
    await this.#removeEmptyFolders([oldPath]);
  }

  async #setAside(path: string): Promise<void> {
    await this.#rename(path, `${SET_ASIDE}/${randomHalfId()}`, []);
    await syncFolder(this.#backup.pathOf(posix.dirname(path)));
  }

  /** Brings the index up to date for these files. @returns those that are still there, and that nobody has edited */
  async #inspectAndDropEdited(entries: readonly IndexEntry[]): Promise<IndexEntry[]> {
    const indexed = this.#backup.index.entries;
    await this.#backup.inspect(entries.flatMap(({ key }) => indexed.get(key) ?? []));
    return entries.filter(({ key }) => indexed.has(key) && indexed.get(key)?.fault !== 'edited');
  }

  /** Numbers a path until it is free. With `mayAdopt`, an unlisted file with the right contents is taken as it is.
   *  @returns the entry with its path, and with `hashes` only if a file was adopted */
  async #reservePath(
    wanted: IndexEntry,
    { mayAdopt }: { mayAdopt: boolean },
  ): Promise<{ entry: IndexEntry; hashes?: Buffer }> {
    const { dir, name, ext } = posix.parse(wanted.path);
    for (let number = 1; ; number++) {
      const path = number === 1 ? wanted.path : `${dir}/${name} (${number})${ext}`;
      const entry = { ...wanted, path, wantedPath: number === 1 ? undefined : wanted.path };
      const listed = this.#backup.index.at(path);
      const isTaken = this.#reserved.has(foldedPath(path)) || (listed && listed.key !== entry.key);
      if (isTaken) continue;
      this.#reserved.add(foldedPath(path));

      const stats = await this.#backup.statOf(path);
      // An empty file is what FAT leaves of an interrupted rename.
      if (!stats || (stats.isFile() && stats.size === 0)) return { entry };

      const isOwnUntouchedFile = listed && stats.size === listed.bytes && stats.mtimeMs === listed.mtimeMs;
      if (isOwnUntouchedFile) return { entry };

      const hashes = mayAdopt && (await this.#backup.hash(path, expectedOf(entry)));
      if (hashes) return { entry, hashes };

      this.#reserved.delete(foldedPath(path));
    }
  }

  /** Writes and syncs a new file, and checks a song or extra on the way. @returns its hashes; empty for a sidecar */
  async #write(path: string, entry: IndexEntry, pieces: Pieces): Promise<Buffer> {
    const expected = expectedOf(entry);
    const hasher = expected.kind === 'sidecar' ? undefined : new SongHasher(expected);
    await using file = await open(this.#backup.pathOf(path), 'wx');
    for await (const piece of pieces) {
      const writing = file.appendFile(piece);
      hasher?.update(piece);
      await writing;
    }

    const hashes = hasher ? hasher.finish() : Buffer.alloc(0);
    if (!hashes) throw new PeerError('SONG_UNAVAILABLE', 'the file has changed since it was scanned');

    await file.sync().catch((error: unknown) => CANNOT_SYNC.includes(codeOf(error) ?? '') || Promise.reject(error));
    // A disk that root has mounted refuses this.
    if (entry.mtimeMs > 0) await file.utimes(new Date(), new Date(entry.mtimeMs)).catch(() => undefined);
    return hashes;
  }

  /** @returns false if it fails with one of the `refusals` */
  async #rename(from: string, to: string, refusals = BAD_PATH): Promise<boolean> {
    try {
      for (const path of [from, to]) await this.#ensureFolder(posix.dirname(path));
      // FAT could save the removal of the old name before the folder that has the new one.
      if (this.#hasNewFolders && !from.startsWith(INCOMING)) await this.#syncFolders();
      await rename(this.#backup.pathOf(from), this.#backup.pathOf(to));
      this.#unsyncedFolders.add(posix.dirname(to));
      return true;
    } catch (error) {
      if (refusals.includes(codeOf(error) ?? '')) return false;
      throw error;
    }
  }

  /** Creates a folder, but never the backup's root, which would fill the mount point of a pulled disk. Refuses links. */
  async #ensureFolder(folder: string): Promise<void> {
    if (this.#knownFolders.has(folder)) return;
    await this.#ensureFolder(posix.dirname(folder));

    const stats = await this.#backup.statOf(folder);
    if (stats && !stats.isDirectory()) throw Object.assign(new Error('not a folder'), { code: 'ENOTDIR' });
    if (!stats) {
      await mkdir(this.#backup.pathOf(folder));
      this.#unsyncedFolders.add(posix.dirname(folder));
      this.#hasNewFolders = true;
    }

    this.#knownFolders.add(folder);
  }

  async #syncFolders(): Promise<void> {
    await eachOf([...this.#unsyncedFolders], (folder) => syncFolder(this.#backup.pathOf(folder)));
    this.#unsyncedFolders.clear();
    this.#hasNewFolders = false;
  }

  async #syncAndRecord(entries: readonly IndexEntry[]): Promise<void> {
    await this.#syncFolders();
    await this.#backup.save(entries);
    this.#reserved.clear();
  }

  async #removeEmptyFolders(paths: readonly string[]): Promise<void> {
    for (const start of new Set(paths.map((path) => posix.dirname(path)))) {
      try {
        for (let folder = start; ![MUSIC, OURS, '.'].includes(folder); folder = posix.dirname(folder)) {
          await rmdir(this.#backup.pathOf(folder));
          this.#knownFolders.delete(folder);
          await syncFolder(this.#backup.pathOf(posix.dirname(folder)));
        }
      } catch {
        // The folder holds other files.
      }
    }
  }
}
