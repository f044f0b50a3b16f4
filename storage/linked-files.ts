// This computer's songs under every path that leads to them. The file store knows a folder by one path, and this adds
// the others, which the scanner finds. They are stored, so that a linked album stays in its folders and libraries
// during the first scan after a start, and while its disk is unplugged.
//   other-paths  path -> [the folder's path in the file store, name of a file that is ignored at this path, ...]
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { checker } from '../lib/check.ts';
import { decode, encode } from '../lib/codec.ts';
import { groupBy } from '../lib/collections/group-by.ts';
import { contentId, type SongId } from '../lib/ids.ts';
import { type Database, type Section, section, written } from './database.ts';
import type { FileStore, SongFile } from './file-store.ts';
import { FolderMap } from './scanner/folders/folder-map.ts';
import type { OtherPath } from './scanner/folders/other-paths.ts';
import { ifReadable } from './stores/file-rows.ts';

type Files = Pick<FileStore, 'onChange' | 'pathsOfSong' | 'revision' | 'songsIn'>;
type ChangeListener = Parameters<Files['onChange']>[0];

/** The other paths of folders, as a scan has found them. */
export interface FoundPaths {
  readonly paths: ReadonlyMap<string, OtherPath>;
  /** Whether the scan couldn't check a path that isn't among `paths`. */
  isUnknown(path: string, folder: string): boolean;
}

/** Stands for every file of a folder in a list of changed paths. */
const ALL_FILES = '*';

const check = checker('BAD_OPERATION');

const encodeRow = ({ folder, ignored }: OtherPath): Uint8Array => encode([folder, ...ignored]);

function decodeRow(row: Uint8Array): OtherPath {
  const texts = check.list(decode(row, { bytesMax: row.byteLength, code: 'BAD_OPERATION' }), 1);
  const [folder = '', ...ignored] = texts.map(String);
  return { folder, ignored };
}

export class LinkedFiles implements Files {
  readonly #database: Database;
  readonly #rows: Section;
  readonly #files: Files;
  readonly #listeners = new Set<ChangeListener>();
  readonly #paths = new FolderMap<OtherPath>();
  #pathsByFolder: ReadonlyMap<string, readonly string[]> = new Map();
  #isLoaded = false;

  constructor(database: Database, files: Files) {
    this.#database = database;
    this.#rows = section(database, 'other-paths');
    this.#files = files;
    files.onChange((payloads, paths) => {
      const all = this.#pathsByFolder.size > 0 ? paths.flatMap((path) => [path, ...this.#otherPathsOf(path)]) : paths;
      for (const listener of this.#listeners) listener(payloads, all);
    });
  }

  /** Replaces the stored paths. One call at a time. */
  async update({ paths, isUnknown }: FoundPaths): Promise<void> {
    await this.#load();
    const isGone = (path: string): boolean => !paths.has(path) && !isUnknown(path, this.#paths.get(path)!.folder);
    const gone = this.#paths.keys().filter(isGone);
    const changed = [...paths].filter(([path, other]) => !isDeepStrictEqual(other, this.#paths.get(path)));
    if (gone.length + changed.length === 0) return;

    await written(this.#database, () => {
      const batch = this.#database.batch();
      for (const path of gone) batch.del(this.#rows.prefix + path);
      for (const [path, other] of changed) batch.put(this.#rows.prefix + path, encodeRow(other));
      return batch.write();
    });

    for (const path of gone) this.#paths.delete(path);
    this.#add(changed);
    const files = [...gone, ...changed.map(([path]) => path)].map((path) => join(path, ALL_FILES));
    for (const listener of this.#listeners) listener([], files);
  }

  /** Like `FileStore.onChange`, with every path of the files. */
  onChange(listener: ChangeListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Stays the same for as long as no file and no path changes, also across restarts. */
  async revision(): Promise<string> {
    await this.#load();
    const paths = this.#paths.keys().sort();
    const digest = contentId<string>(JSON.stringify(paths.map((path) => [path, this.#paths.get(path)])));
    return (await this.#files.revision()) + (paths.length > 0 ? digest : '');
  }

  async pathsOfSong(song: SongId): Promise<string[]> {
    await this.#load();
    const isListed = (path: string): boolean => !this.#paths.get(dirname(path))?.ignored.includes(basename(path));
    return (await this.#files.pathsOfSong(song)).flatMap((path) => [
      path,
      ...this.#otherPathsOf(path).filter(isListed),
    ]);
  }

  /** Like `FileStore.songsIn`, with the folders that are stored under another path. */
  async *songsIn(folder: string, { isDeep }: { readonly isDeep: boolean }): AsyncGenerator<[string, SongFile[]]> {
    await this.#load();
    const linked = new Set(isDeep ? this.#paths.within(folder) : [folder]);

    for await (const [path, stored] of this.#files.songsIn(folder, { isDeep })) {
      // The songs that were lost from a folder are still stored at its path when a link has taken its place.
      const songs = linked.delete(path) ? await this.#songsLinkedAt(path) : [];
      const names = new Set(songs.map(({ name }) => name));
      yield [path, [...songs, ...stored.filter(({ name }) => !names.has(name))]];
    }

    for (const path of linked) {
      const songs = await this.#songsLinkedAt(path);
      if (songs.length > 0) yield [path, songs];
    }
  }

  async #songsLinkedAt(path: string): Promise<SongFile[]> {
    const other = this.#paths.get(path);
    if (!other) return [];
    const ignored = new Set(other.ignored);
    for await (const [, songs] of this.#files.songsIn(other.folder, { isDeep: false }))
      return songs.filter(({ name }) => !ignored.has(name));
    return [];
  }

  #otherPathsOf(file: string): string[] {
    return (this.#pathsByFolder.get(dirname(file)) ?? []).map((path) => join(path, basename(file)));
  }

  #add(paths: readonly (readonly [string, OtherPath])[]): void {
    for (const [path, other] of paths) this.#paths.set(path, other);
    this.#pathsByFolder = groupBy(this.#paths.keys(), (path) => this.#paths.get(path)!.folder);
  }

  /** A row that can't be read is skipped, and the next scan writes it again. */
  async #load(): Promise<void> {
    if (this.#isLoaded) return;
    const rows = await this.#rows.iterator().all();
    // Another call may have loaded and changed the paths meanwhile.
    if (this.#isLoaded) return;
    this.#isLoaded = true;
    this.#add(rows.flatMap(([path, row]) => ifReadable(() => [[path, decodeRow(row)] as const]) ?? []));
  }
}
