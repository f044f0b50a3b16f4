// Tells the network which of this computer's files can't be read, because they are damaged, lost, in a missing folder
// or in iCloud. Their songs stay in the library, but no computer counts on these files until they are back.
import { basename, dirname } from 'node:path';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { FileId, SongId } from '../../../lib/ids.ts';
import type { Trouble } from '../../../lib/log.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import {
  type FileIds,
  markOf,
  SUSPECT_KEY,
  SUSPECT_VALUE,
  UNREADABLE_FOLDERS,
  UNREADABLE_FOLDERS_KEY,
  UNREADABLE_GROUP,
  UNREADABLE_PREFIX,
  unreadableKey,
} from '../../../lib/protocol/unreadable.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import type { Millis } from '../../../lib/time.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { isWithin } from '../../../storage/scanner/folders/is-below.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Originals } from '../../verification/originals.ts';
import type { Suspicion } from '../../verification/suspicion.ts';

/** Registers in one write: some 100 kB for a disk with 200,000 songs. */
const CHANGES_MAX = 256;
const FILES_PER_READ = 512;
/** A scan reports each file, and an update takes longer the more files are unreadable. So it rests between updates. */
const REST_MS_PER_FILE: Millis = 0.05;
/** The pause after a failure, such as a full disk. */
const RETRY_MS: Millis = 60_000;

/** Identifies a set of folders, to tell whether it has changed. */
const keyOfFolders = (folders: Iterable<string>): string => JSON.stringify([...folders].sort());
/** No set of folders has this key, so the next update looks at all files again. */
const UNKNOWN_FOLDERS = '';

const nameOf = (folder: string): string => displayPath(basename(folder) || folder);

export interface UnreadableFilesOptions {
  readonly tasks: Tasks;
  readonly replica: Pick<Replica, 'listen' | 'self' | 'write'>;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly files: Pick<FileStore, 'all' | 'getMany' | 'pathsOfFile'>;
  readonly originals: Pick<Originals, 'damaged' | 'onChange'>;
  readonly suspicion: Suspicion;
  /** The paths of the folders that can't be read; undefined before the first look. */
  readonly folders: () => readonly string[] | undefined;
  /** The paths of single files that aren't there: those that iCloud has replaced with stubs, and lost ones. */
  readonly absent: () => readonly ReadonlySet<string>[];
  readonly lostPlaces: () => readonly { readonly path: string; readonly songs: number }[];
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
}

function isInside(path: string, folders: ReadonlySet<string>): boolean {
  for (let at = path; at !== dirname(at); at = dirname(at)) if (folders.has(dirname(at))) return true;
  return false;
}

export class UnreadableFiles {
  readonly #options: UnreadableFilesOptions;
  /** The files that are away: each of their paths is absent or in an unreadable folder. `folders` is the key of the
   *  unreadable folders for which this was worked out. */
  #away = { folders: keyOfFolders([]), files: new Map<FileId, SongId>() };
  /** The absent paths for which `#away` was worked out. */
  #absent: readonly ReadonlySet<string>[] = [];
  /** The absent paths that the written registers take into account. */
  #announcedAbsent: readonly ReadonlySet<string>[] = [];
  /** Files that have gained or lost a path since the last update. */
  #moved = new Map<FileId, SongId>();
  /** This computer's registers; undefined until they have been read. */
  #announced: Map<string, Value> | undefined;
  readonly #task: Task;
  #restMs: Millis = 0;

  constructor(options: UnreadableFilesOptions) {
    this.#options = options;
    const { replica, originals, suspicion, shutdown, tasks } = options;
    const onError = (error: unknown): void => this.#failed(error);
    this.#task = tasks.add('unreadable files', { retryMs: RETRY_MS, onError }, () => this.#update());

    replica.listen({
      prefix: UNREADABLE_PREFIX,
      changed: (_, winners) => {
        // A restored data folder gets its later registers back from other computers, and they may no longer be true.
        if (winners.some(({ origin, key, value }) => origin === replica.self && !this.#isAnnounced(key, value)))
          this.#announceAgain();
      },
    });

    const changed = (): void => this.changed();
    shutdown.addFirst(originals.onChange(changed));
    suspicion.on('change', changed);
    shutdown.addFirst(() => void suspicion.off('change', changed));
  }

  /** These files have gained or lost a path. */
  scanned(files: readonly FileIds[]): void {
    for (const { file, song } of files) this.#moved.set(file, song);
    this.#task.request(this.#restMs);
  }

  /** A folder has gone or returned, or damage was found or repaired. */
  changed(): void {
    this.#task.request();
  }

  /** Whether this computer's log already tells the others not to count on these absent paths. */
  hasAnnounced(paths: ReadonlySet<string>): boolean {
    const announced = this.#announcedAbsent;
    return announced.includes(paths) || [...paths].every((path) => announced.some((absent) => absent.has(path)));
  }

  #announceAgain(): void {
    this.#announcedAbsent = [];
    this.#announced = undefined;
    this.changed();
  }

  async #update(): Promise<void> {
    const folders = this.#options.folders();
    // Until the first look, the registers of the previous run are the best that is known.
    if (!folders || this.#task.isStopped) return;

    // The registers as they should be. `#announce` writes them in the order in which they are added here.
    const truth = new Map<string, Value>();
    // Paths never leave a computer, so only the folders' names are announced. They go first, because they start the
    // grace period for making new copies.
    const unreadable = new Set(folders);
    const places = this.#options.lostPlaces().filter(({ path }) => !isWithin(path, unreadable));
    const lost = {
      names: places.map(({ path }) => nameOf(path)),
      songs: places.reduce((sum, { songs }) => sum + songs, 0),
    };
    const names = [...folders.map(nameOf), ...lost.names];
    const record = UNREADABLE_FOLDERS.withLater({ names, rest: [] }, { lost });
    if (names.length > 0) truth.set(UNREADABLE_FOLDERS_KEY, UNREADABLE_FOLDERS.encode(record));

    const groups = new Map<string, string[]>();
    const wasSuspect = this.#options.suspicion.pending;
    const found = await this.#find(unreadable);
    // After new damage, this computer is suspect until it has checked all of its files (verification/suspicion.ts).
    // The suspicion must be announced before the first damaged file, and withdrawn only after the last. The check may
    // begin or end during `#find`, so the state is read on both sides of it.
    if (wasSuspect || this.#options.suspicion.pending) truth.set(SUSPECT_KEY, SUSPECT_VALUE);
    this.#restMs = Math.floor(found.size * REST_MS_PER_FILE);

    for (const [file, song] of found) {
      const key = unreadableKey(song);
      groups.getOrInsert(key, []).push(markOf({ song, file }));
    }
    for (const [key, marks] of groups) truth.set(key, UNREADABLE_GROUP.encode({ marks }));

    if (!this.#task.isStopped) await this.#announce(truth);
    if (!this.#task.isStopped && this.#announced) this.#announcedAbsent = this.#absent;
  }

  /** A file is readable as long as one of its paths is. */
  async #find(folders: ReadonlySet<string>): Promise<ReadonlyMap<FileId, SongId>> {
    const { files, originals } = this.#options;

    const isEvery = async (file: FileId, isBad: (path: string) => boolean): Promise<boolean> => {
      const paths = await files.pathsOfFile(file);
      return paths.length > 0 && paths.every(({ path }) => isBad(path));
    };

    const moved = this.#moved;
    this.#moved = new Map();
    const key = keyOfFolders(folders);
    if (key !== this.#away.folders) {
      this.#away = { folders: key, files: await this.#filesOnlyIn(folders) };
      this.#absent = [];
    }

    for await (const { file, song } of this.#updateAbsent()) moved.set(file, song);
    const isAway = (path: string): boolean => this.#absent.some((paths) => paths.has(path)) || isInside(path, folders);
    // Usually nothing is away and nothing was, so a scan's files needn't be looked up.
    const isOrWasAnyAway = folders.size + this.#away.files.size > 0 || this.#absent.some(({ size }) => size > 0);
    const toCheck = isOrWasAnyAway ? moved : [];
    for (const [file, song] of toCheck) {
      if (this.#task.isStopped) break;
      if (await isEvery(file, isAway)) this.#away.files.set(file, song);
      else this.#away.files.delete(file);
    }

    const found = new Map(this.#away.files);
    const damaged = (await originals.damaged(Infinity)).files;
    const damagedPaths = new Set(damaged.map(({ path }) => path));
    for (const { file, song } of damaged.map(({ description }) => description))
      if (await isEvery(file, (path) => damagedPaths.has(path) || isAway(path))) found.set(file, song);
    return found;
  }

  /** Yields the files that have become absent, or stopped being so. */
  async *#updateAbsent(): AsyncGenerator<FileIds> {
    const earlier = this.#absent;
    this.#absent = this.#options.absent();
    const paths = this.#absent.flatMap((now, i) => {
      const before = earlier[i] ?? new Set<string>();
      return before === now ? [] : [...before, ...now].filter((path) => before.has(path) !== now.has(path));
    });
    while (paths.length > 0 && !this.#task.isStopped)
      for (const file of await this.#options.files.getMany(paths.splice(-FILES_PER_READ)))
        if (file?.description) yield file.description;
  }

  async #filesOnlyIn(folders: ReadonlySet<string>): Promise<Map<FileId, SongId>> {
    const inside = new Map<FileId, SongId>();
    if (folders.size === 0) return inside;

    const outside: FileId[] = [];
    for await (const { path, description } of this.#options.files.all()) {
      if (this.#task.isStopped) break;
      if (description && isInside(path, folders)) inside.set(description.file, description.song);
      else if (description) outside.push(description.file);
    }

    for (const file of outside) inside.delete(file);
    return inside;
  }

  /** Writes the registers that differ from `truth`, and then removes those that it lacks. */
  async #announce(truth: ReadonlyMap<string, Value>): Promise<void> {
    const { replica, store } = this.#options;
    if (!this.#announced) {
      const own = new Map<string, Value>();
      for await (const operations of store.registers(UNREADABLE_PREFIX))
        for (const { origin, key, value } of operations) if (origin === replica.self && value) own.set(key, value);
      this.#announced = own;
    }

    const changes: Change[] = [...new Set([...truth.keys(), ...this.#announced.keys()])]
      .map((key) => ({ key, value: truth.get(key) ?? null }))
      .filter(({ key, value }) => !this.#isAnnounced(key, value));
    this.#announced = new Map(truth);
    for (let i = 0; i < changes.length && !this.#task.isStopped; i += CHANGES_MAX)
      await replica.write(changes.slice(i, i + CHANGES_MAX));
  }

  #isAnnounced(key: string, value: Value | null): boolean {
    const announced = this.#announced?.get(key);
    return announced && value ? Buffer.compare(announced, value) === 0 : !announced && !value;
  }

  #failed(error: unknown): void {
    this.#options.trouble("cannot tell the other computers which files can't be read")(error);
    this.#announced = undefined;
    this.#away = { folders: UNKNOWN_FOLDERS, files: new Map() };
  }
}
