// A connected backup: its index, and checks of its files against that. Only writer.ts changes the files.
import type { Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { eachOf } from '../cache/folder.ts';
import type { StoredLayout } from '../cache/stored-copies.ts';
import { ignoreUnlessAway, readFromDisk, throwIfAway } from '../disks/away.ts';
import { appendToFile, syncFolder } from '../files/durable.ts';
import { isFileError, type Pace } from '../files/read-hashes.ts';
import { blocksOf, lstat, readFile, rm } from '../gate/fs.ts';
import { isShortage } from '../open-files.ts';
import { BackupIndex, foldedPath } from './backup-index.ts';
import { type IndexedSidecar, type IndexEntry, isTagsOnly } from './entry.ts';
import { type IndexChange, IndexFile, readExtras } from './index-file.ts';
import { ignoreMissing, OURS } from './layout.ts';
import { Locator } from './locator.ts';
import { parseHashes, SongHasher } from './song-hashes.ts';

export const HASHES = `${OURS}/hashes`;
/** Exists while a lost index is being rebuilt, so that this continues after an interruption. */
const REBUILDING = `${OURS}/rebuilding`;

/** What a file should contain. */
export type Expected = (StoredLayout & { readonly kind: 'song' | 'extra' }) | Pick<IndexedSidecar, 'kind' | 'content'>;

export const expectedOf = (entry: IndexEntry): Expected =>
  entry.kind === 'song' && isTagsOnly(entry) ? { ...entry, payloadBytes: 0 } : entry;

/** The entry under the path as this system spells it, which may differ in case or in its Unicode form. */
function respelt(entry: IndexEntry, path: string): IndexEntry {
  const wantedPath = entry.wantedPath?.replace(`${posix.dirname(entry.path)}/`, () => `${posix.dirname(path)}/`);
  return { ...entry, path, wantedPath };
}

export class Backup {
  readonly root: string;
  readonly index = new BackupIndex();
  /** Throws unless this very disk is there, and this computer may write to it. */
  readonly check: () => Promise<void>;
  readonly #file: IndexFile;
  readonly #extrasFile: IndexFile;
  #isIndexLost = false;

  constructor(root: string, check: () => Promise<void>) {
    this.root = root;
    this.check = check;
    this.#file = new IndexFile(root);
    this.#extrasFile = new IndexFile(root, 'extras');
  }

  async load(): Promise<void> {
    const listed = await this.#file.read();
    for (const entry of [...listed, ...(await readExtras(this.#extrasFile, listed))])
      this.index.apply([entry.key, entry]);
    this.#isIndexLost = this.#file.isLost || (await this.statOf(REBUILDING)) !== undefined;
  }

  /** Whether files of ours may be unlisted. A new backup starts like this too. */
  get isIndexLost(): boolean {
    return this.#isIndexLost;
  }

  async markRebuilt(): Promise<void> {
    await this.check();
    await rm(this.pathOf(REBUILDING), { force: true });
    await syncFolder(this.pathOf(OURS));
    this.#isIndexLost = false;
  }

  pathOf(path: string): string | Buffer {
    return pathOnDisk(join(this.root, path));
  }

  statOf(path: string): Promise<Stats | undefined> {
    return lstat(this.pathOf(path)).catch((error: unknown) =>
      ['EINVAL', 'EILSEQ', 'ENAMETOOLONG'].includes(codeOf(error) ?? '') ? undefined : ignoreMissing(error),
    );
  }

  /** The changes count once they are on the disk. */
  async record(changes: readonly IndexChange[]): Promise<void> {
    if (changes.length === 0) return;
    await this.check();
    if (this.#isIndexLost) await appendToFile(join(this.root, REBUILDING), '');

    const isOfExtra = ([key, entry]: IndexChange): boolean => (entry ?? this.index.entries.get(key))?.kind === 'extra';
    await this.#file.append(changes.filter((change) => !isOfExtra(change)));
    await this.#extrasFile.append(changes.filter(isOfExtra));
    for (const change of changes) this.index.apply(change);
  }

  save(entries: readonly IndexEntry[]): Promise<void> {
    return this.record(entries.map((entry) => [entry.key, entry]));
  }

  async compact(): Promise<void> {
    await this.check();
    const entries = [...this.index.entries];
    await this.#file.compact(new Map(entries.filter(([, { kind }]) => kind !== 'extra')));
    await this.#extrasFile.compact(new Map(entries.filter(([, { kind }]) => kind === 'extra')));
  }

  /** Reads a whole file. @returns a song's hashes, or undefined if it has other contents @throws DiskAway */
  async hash(path: string, expected: Expected, pace?: Pace): Promise<Buffer | undefined> {
    if (expected.kind !== 'sidecar') {
      const hashes = await this.hashAs(path, expected, pace);
      return hashes && parseHashes(hashes, expected) ? hashes : undefined;
    }
    return this.#read(path, async (size) => {
      const bytes = size <= PICTURE_BYTES_MAX && (await readFile(this.pathOf(path)));
      return bytes && isCompanion(expected.content, bytes) ? Buffer.alloc(0) : undefined;
    });
  }

  /** Hashes any file of this size as if it had this layout. @throws DiskAway */
  hashAs(path: string, layout: StoredLayout, pace?: Pace): Promise<Buffer | undefined> {
    return this.#read(path, async (size) => {
      if (size !== sizeOf(layout)) return undefined;
      const hasher = new SongHasher(layout);
      for await (const block of blocksOf(this.pathOf(path))) {
        hasher.update(block);
        await pace?.(block.byteLength);
      }
      return hasher.digest();
    });
  }

  #read(path: string, work: (size: number) => Promise<Buffer | undefined>): Promise<Buffer | undefined> {
    const read = async (): Promise<Buffer | undefined> => {
      const stats = await lstat(this.pathOf(path));
      return stats.isFile() && (await new Locator(this).isFolder(posix.dirname(path))) ? work(stats.size) : undefined;
    };
    return readFromDisk(join(this.root, path), read).catch((error: unknown) =>
      isFileError(error) && !isShortage(error) ? ignoreUnlessAway(error) : Promise.reject(error),
    );
  }

  async isIntact(entry: IndexEntry, pace?: Pace): Promise<boolean> {
    return (await this.hash(entry.path, expectedOf(entry), pace)) !== undefined;
  }

  /**
   * Brings the index in line with what has become of these files. Only those with another time are read, unless
   * `isThorough`. @returns whether anything has changed
   */
  async inspect(entries: readonly IndexEntry[], { isThorough = false } = {}): Promise<boolean> {
    const changes: IndexChange[] = [];
    const locator = new Locator(this);
    await eachOf(entries, async (entry) => {
      const found = await this.#find(entry, locator, isThorough);
      if (found !== entry) changes.push([entry.key, found]);
    });

    await this.record(changes).catch((error: unknown) => {
      // A loss counts even if the disk is too full, or too broken, to record it.
      ignoreUnlessAway(error);
      for (const change of changes) this.index.apply(change);
    });
    return changes.length > 0;
  }

  /** Checks one entry against the disk. @returns its corrected form, the same object if it is right, or null if its
   *  file is gone */
  async #find(listed: IndexEntry, locator: Locator, isThorough: boolean): Promise<IndexEntry | null> {
    const locate = (path: string) => locator.find(path).catch((error: unknown) => throwIfAway(this.root, error));
    const { path = listed.path, stats } = (await locate(listed.path)) ?? {};
    const entry = path === listed.path ? listed : respelt(listed, path);

    // A move was interrupted, so the file may be at its old path, its new one, or both.
    if (entry.movingTo !== undefined) {
      const moved = { ...entry, path: (await locate(entry.movingTo))?.path ?? entry.movingTo, movingTo: undefined };
      const unmoved = { ...entry, movingTo: undefined, wantedPath: entry.wantedPath ?? entry.movingTo };
      if (!(await this.isIntact(moved))) return this.#find(unmoved, locator, isThorough);
      const hasBothNames = foldedPath(entry.path) !== foldedPath(moved.path) && (await this.isIntact(unmoved));
      return this.#find(hasBothNames ? { ...moved, alsoAt: entry.path } : moved, locator, isThorough);
    }

    if (!stats?.isFile() || (stats.size === 0 && entry.bytes > 0)) return null;
    if (entry.fault) return entry;
    const isUntouched = stats.size === entry.bytes && stats.mtimeMs === entry.mtimeMs;
    if (isUntouched && !isThorough) return entry;

    // A new time alone is no edit, because FAT's times change with the time zone.
    if (await this.isIntact(entry)) return isUntouched ? entry : { ...entry, mtimeMs: stats.mtimeMs };
    return { ...entry, fault: isUntouched ? 'damaged' : 'edited' };
  }
}
