// Keeps the catalog's picture of the music folders true: looks at the folders, reads what is new or different in workers, the
// newest first, and tells its caller file by file. Watching only says where to look again; what is believed is always what a
// look saw, so a missed event costs time and never truth. What was read is kept (known-files.ts): a restart reads only changes.
import { stat } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { dirname, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { FILE_PROBLEMS_MAX } from '../../lib/limits.ts';
import { pathOnDisk, displayPath } from '../../lib/path-bytes.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { CodePage } from './tags/code-page.ts';
import { NO_SHEETS } from './cue/sheet-stamp.ts';
import { isUnchanged } from './folders/file-index.ts';
import type { SeenFile } from './folders/folder.ts';
import { isBelow, type Look, ONLINE_ONLY, type Problem } from './folders/folder-look.ts';
import { FolderTree, rootsOf } from './folders/folder-tree.ts';
import { FolderWatch } from './folders/folder-watch.ts';
import { LookPace } from './folders/look-pace.ts';
import { type Acceptance, type FileListener, type FileStore, type KnownFile, KnownFiles } from './known-files.ts';
import { ScanPool } from './pool.ts';
import { Rereader } from './rereader.ts';
import { RootLook } from './folders/root-look.ts';
import type { ScannedFile } from './scan-file.ts';
import { ScanQueue } from './scan-queue.ts';
import { Unrecorded } from './unrecorded.ts';

export interface ScanProgress {
  readonly scanning: boolean;
  /** Of the files to be read since the scanner was last idle. */
  readonly filesDone: number;
  readonly filesTotal: number;
  readonly bytesDone: number;
  readonly bytesTotal: number;
  /** Known now. */
  readonly songs: number;
  readonly problems: number;
  /** Known files whose tags are read again. */
  readonly rereading: number;
  readonly filesPerSecond: number;
  readonly secondsLeft: number | null;
}

export interface ScannerOptions extends FileListener {
  readonly folders: readonly string[];
  readonly files: FileStore;
  readonly clock: Clock;
  /** The code page of old tags, where their folder does not show it. */
  readonly tagEncoding?: CodePage | undefined;
  /** Read online-only files too, which downloads them. */
  readonly cloudFiles?: boolean;
  /** Default: this system. */
  readonly platform?: NodeJS.Platform;
  /** Called after the first look, and whenever `folderProblems` has changed. */
  onFolderProblems?(): void;
  onProgress?(progress: ScanProgress): void;
  /** One line for a person: a folder that is missing, watching that failed. */
  onTrouble?(line: string): void;
}

/** One more whenever more is read of tags, or they are read otherwise: known files are then read again in the background. */
const TAGS_VERSION = 4;

/** Events come in bursts: one copy of an album is a hundred. */
const GATHER_MS = 200;
/** A file that was written a moment ago is probably being written. */
const SETTLE_MS = 500;
/** Network and FUSE mounts send no events; a look costs a second per 20,000 files. */
const LOOK_EVERY_MS = 3_600_000;
/** While folders are missing or not watched, or the store takes nothing. */
const LOOK_SOON_MS = 60_000;
const PROGRESS_EVERY_MS = 250;
const WORKERS_MAX = 2;

/** No file is a song for ever because its disk hiccuped: these are tried again at the next full look. */
const isLasting = (error: unknown): boolean => ['NOT_AUDIO', 'BAD_FILE'].includes(codeOf(error) ?? '');

/** The store takes no file at all: to read on would be in vain. */
const isStoreShut = (error: unknown): boolean => ['DISK_FULL', 'DATA_FOLDER_UNUSABLE'].includes(codeOf(error) ?? '');

const WATCH_ADVICE: Record<string, string> = {
  ENOSPC: ' (raise fs.inotify.max_user_watches)',
  EMFILE: ' (raise fs.inotify.max_user_instances, or the number of open files with ulimit -n)',
};

const EMPTY = { filesDone: 0, filesTotal: 0, bytesDone: 0, bytesTotal: 0 };

/** These watch folders recursively, and have cloud drives that show placeholders. */
const isWindowsOrMac = (platform: NodeJS.Platform = process.platform): boolean => platform === 'win32' || platform === 'darwin';

export class Scanner {
  readonly #options: ScannerOptions;
  readonly #known: KnownFiles;
  readonly #queue = new ScanQueue();
  readonly #rereader = new Rereader({ whenIdle: () => this.#drained(), read: (file) => this.#reread(file) });
  readonly #pool = new ScanPool({ workersMax: Math.max(1, Math.min(WORKERS_MAX, availableParallelism() - 1)) });
  readonly #watch: FolderWatch;
  #folders: readonly string[];
  #roots: readonly string[] = [];
  #tree: FolderTree | undefined;

  #lookProblems: readonly Problem[] = [];
  /** Undefined before the first look. */
  #rootProblems: readonly Problem[] | undefined;

  readonly #running = new Map<string, SeenFile>();
  readonly #lanes = new Map<number, Promise<void>>();
  /** Folders to look at again. */
  readonly #dirty = new Set<string>();
  #looking: Promise<void> = Promise.resolve();
  #starting: Promise<unknown> = Promise.resolve();
  /** The look at all folders that was asked for and has not begun: whoever asks now is served by it. */
  #awaited: Promise<void> | undefined;
  readonly #pace: LookPace;
  readonly #rootLook: RootLook;
  #gather: NodeJS.Timeout | undefined;
  readonly #settling = new Map<string, NodeJS.Timeout>();
  #nextLook: NodeJS.Timeout | undefined;
  #progressTimer: NodeJS.Timeout | undefined;
  #watchFailed = false;
  #reportedPlaceholders = false;
  readonly #unrecorded: Unrecorded;
  /** Whether the store failed since the last look at all folders began. */
  #storeFailed = false;
  #isLoaded = false;
  #closed = false;

  #counts = { ...EMPTY };
  #since: Millis = 0;

  constructor(options: ScannerOptions) {
    this.#options = options;
    this.#folders = options.folders;
    this.#known = new KnownFiles({
      store: options.files,
      listener: options,
      readAs: `${TAGS_VERSION} ${options.tagEncoding ?? ''}`,
      onKept: (paths) => this.#unrecorded.delete(paths),
      onTakenBack: (paths, error) => this.#takenBack(paths, error),
    });
    this.#pace = new LookPace(options.clock);
    this.#rootLook = new RootLook({
      look: async () => this.#tree?.isRootMissing(),
      onDifferent: () => {
        if (!this.#closed) void this.rescan();
      },
      clock: options.clock,
    });
    this.#unrecorded = new Unrecorded({ clock: options.clock, onTrouble: (line) => this.#trouble(line) });
    this.#watch = new FolderWatch({
      recursive: isWindowsOrMac(options.platform),
      onEvent: (folder) => this.#lookAgain(folder),
      onOverflow: () => void this.rescan(),
      onFailure: (code) => {
        this.#watchFailed = true;
        this.#trouble(`cannot watch all music folders for changes: ${code}${WATCH_ADVICE[code] ?? ''}; checking them about once a minute instead`);
        this.#scheduleLook(LOOK_SOON_MS);
      },
    });
  }

  /**
   * @returns true when everything that is in the folders now has been read; what comes later is told by the callbacks. False when
   *   the scanner was closed before: the store does not know all files, and what it does not know is not gone
   */
  start(): Promise<boolean> {
    const starting = this.#start();
    this.#starting = starting.catch(() => undefined);
    return starting;
  }

  /**
   * Looks at all folders. However often it is called, one look runs and at most one waits, which begins when looking has had
   * its share of time: who finds a file changed may ask for every chunk of it.
   * @returns when what it found has been read, or on close
   */
  rescan(): Promise<void> {
    this.#awaited ??= this.#looking
      .then(() => this.#pace.rested())
      .then(() => this.#look(undefined))
      .then(() => this.#drained());
    return this.#awaited;
  }

  /** Switches to other folders, or with the same ones checks them without the pause that `rescan` takes.
   *  @returns when files outside them have been dropped and new ones are queued */
  async setFolders(folders: readonly string[]): Promise<void> {
    const isSame = isDeepStrictEqual(folders, this.#folders);
    this.#folders = folders;
    if (!this.#isLoaded) return;
    if (!isSame) this.#looking = this.#looking.then(() => this.#openTree());
    await this.#look(undefined);
    await this.#known.settled;
  }

  /** The path under which the last look found a folder, which may go through a link. */
  async foundAs(folder: string): Promise<string | undefined> {
    return this.#tree?.foundAs(folder);
  }

  /** Records the result of verifying a file. */
  setDamaged(file: KnownFile, isDamaged: boolean): Promise<void> {
    this.#known.setDamaged(file, isDamaged);
    return this.#known.settled;
  }

  /** Reads a known file again now, ahead of the queue. @throws if it can't be read */
  async scanAgain({ path, disk, sheetStamp }: KnownFile, how?: Acceptance): Promise<void> {
    const { size: sizeBytes, mtimeMs, ctimeMs, ino: inode, dev: device } = await stat(pathOnDisk(path));
    const stamp = { path, sizeBytes, mtimeMs, ctimeMs, inode, device, disk, isPlaceholder: false };
    const file = sheetStamp === undefined ? stamp : { ...stamp, sheetStamp };
    const result = await this.#read(file);
    if (this.#closed) throw new PeerError('CLOSED', 'spotify-peer is stopping');
    if (!('error' in result)) this.#known.learn(file, result, how);
    else if (isLasting(result.error)) this.#known.refuse(file, messageOf(result.error), how);
    else throw result.error;
    await this.#known.settled;
  }

  /** While music plays from this machine, reading takes a quarter of its time. */
  setYielding(yielding: boolean): void {
    this.#pool.setYielding(yielding);
  }

  get progress(): ScanProgress {
    const scanning = this.#queue.size + this.#running.size > 0;
    const seconds = (this.#options.clock.now() - this.#since) / 1000;
    const { filesDone, filesTotal, bytesDone, bytesTotal } = this.#counts;
    return {
      ...this.#counts,
      scanning,
      songs: this.#known.index.songs,
      problems: this.#known.problems.size + this.#known.cueProblems.length + this.#lookProblems.length,
      rereading: this.#rereader.left,
      filesPerSecond: scanning && seconds > 0 ? filesDone / seconds : 0,
      // Small files cost their opening, large ones their bytes: the mean of both is a fair guess.
      secondsLeft: scanning && filesDone > 0 ? ((filesTotal / filesDone + bytesTotal / Math.max(1, bytesDone)) / 2 - 1) * seconds : null,
    };
  }

  /** Music folders that cannot be read at the moment; songs that were known in them are kept. */
  get folderProblems(): readonly Problem[] {
    return this.#rootProblems ?? [];
  }

  /** Could a music folder not be read at the last look? @returns undefined before the first one */
  get isFolderMissing(): boolean | undefined {
    return this.#rootProblems && this.#rootProblems.length > 0;
  }

  /** As `isFolderMissing`, and as of a few seconds ago: the folders themselves are looked at, for a second at most. Where one is not what it was, a
   *  look at all begins. @returns true also where that takes longer, undefined as long as nobody can say */
  async lookAtRoots(): Promise<boolean | undefined> {
    const missing = this.isFolderMissing === false ? await this.#rootLook.latest() : undefined;
    return missing === false || this.isFolderMissing !== false ? this.isFolderMissing : missing;
  }

  /** Files that are not songs, broken cue sheets, broken links and unreadable folders, with the reason. */
  problems(): Problem[] {
    const files = [...this.#known.problems].map(([path, reason]) => ({ path, reason }));
    return [...files, ...this.#known.cueProblems, ...this.#lookProblems].slice(0, FILE_PROBLEMS_MAX);
  }

  /** @returns when no callback runs any more and all threads have ended */
  async close(): Promise<void> {
    this.#closed = true;
    this.#watch.close();
    for (const timer of [this.#gather, this.#nextLook, this.#progressTimer, ...this.#settling.values()]) clearTimeout(timer);
    this.#pace.close();
    this.#queue.clear();
    await this.#pool.close();
    await this.#starting;
    await this.#looking;
    await Promise.all(this.#lanes.values());
    await this.#rereader.close();
    await this.#known.settled;
    this.#unrecorded.close();
  }

  async #start(): Promise<boolean> {
    await this.#known.load(() => this.#closed);
    this.#isLoaded = true;
    this.#looking = this.#looking.then(() => this.#openTree());
    await this.rescan();
    return !this.#closed;
  }

  /** Starts over with the current folders. The next full look finds which known files are no longer in any of them. */
  async #openTree(): Promise<void> {
    this.#roots = await rootsOf(this.#folders);
    this.#watch.close();
    this.#dequeue();
    this.#tree = new FolderTree({
      roots: this.#roots,
      index: this.#known.index,
      skipsPlaceholders: isWindowsOrMac(this.#options.platform) && !this.#options.cloudFiles,
      onFolder: (folder) => {
        if (!this.#closed) this.#watch.add(folder);
      },
    });
  }

  // --- looking

  #lookAgain(folder: string): void {
    if (this.#closed) return;
    this.#dirty.add(folder);
    this.#gather ??= setTimeout(() => {
      this.#gather = undefined;
      const folders = this.#tree?.withCoverUsers(this.#dirty) ?? new Set(this.#dirty);
      this.#dirty.clear();
      void this.#look(folders);
    }, GATHER_MS).unref();
  }

  #settle(folder: string): void {
    if (this.#closed || this.#settling.has(folder)) return;
    const timer = setTimeout(() => {
      this.#settling.delete(folder);
      void this.#look(new Set([folder]));
    }, SETTLE_MS).unref();
    this.#settling.set(folder, timer);
  }

  #scheduleLook(ms: Millis): void {
    clearTimeout(this.#nextLook);
    if (!this.#closed) this.#nextLook = setTimeout(() => void this.rescan(), ms).unref();
  }

  /** Looks follow each other; one that finds nothing new costs only its stats. */
  #look(folders: ReadonlySet<string> | undefined): Promise<void> {
    const look = async (): Promise<void> => {
      if (folders === undefined) this.#awaited = undefined;
      if (this.#closed || this.#tree === undefined) return;
      const begun = this.#options.clock.now();
      if (folders === undefined) this.#storeFailed = false;
      const found = await this.#tree.look(folders);
      if (this.#closed) return;
      this.#takeIn(found, folders);
      if (folders !== undefined) return;
      this.#pace.ended(begun);
      const soon = this.#watchFailed || this.#storeFailed || found.rootProblems.length > 0;
      this.#scheduleLook(Math.max(soon ? LOOK_SOON_MS : LOOK_EVERY_MS, this.#pace.restMs));
    };
    this.#looking = this.#looking.then(look).catch((error: unknown) => {
      this.#trouble(`cannot scan the music folders, retrying in a minute: ${messageOf(error)}`);
      this.#scheduleLook(LOOK_SOON_MS);
    });
    return this.#looking;
  }

  #takeIn(look: Look, folders: ReadonlySet<string> | undefined): void {
    for (const folder of look.foldersGone) this.#watch.delete(folder);
    this.#takeRootProblems(look.rootProblems);
    const wasLookedAt = (path: string): boolean => folders === undefined || folders.has(path) || folders.has(dirname(path));
    this.#lookProblems = [...this.#lookProblems.filter(({ path }) => !wasLookedAt(path)), ...look.problems];
    this.#reportPlaceholders();
    // Files that could not be read are not in the index: nobody else would notice that they are gone.
    const there = new Set(look.changed.map(({ path }) => path));
    for (const path of this.#known.problems.keys()) {
      if (wasLookedAt(path) && this.#known.index.get(path) === undefined && !there.has(path)) this.#known.problems.delete(path);
    }

    for (const path of look.gone) {
      this.#queue.remove(path);
      this.#rereader.delete(path);
      this.#known.forget(path);
    }
    const files: SeenFile[] = [];
    const again: SeenFile[] = [];
    for (const { from, file } of look.renamed) {
      this.#queue.remove(from);
      this.#known.move(from, file);
      // Its name may be its title, and a tagger that renames a file may have put its time back.
      again.push(file);
    }
    for (const file of look.changed) {
      if (this.#running.has(file.path) || (folders !== undefined && this.#isYoung(file))) this.#settle(dirname(file.path));
      else if (this.#isKnownSound(file)) again.push(file);
      else if (!this.#isQueued(file)) files.push(file);
    }
    this.#enqueue(files);
    this.#rereader.add(again);
  }

  #isQueued({ path, mtimeMs, sheetStamp }: SeenFile): boolean {
    const queued = this.#queue.get(path);
    return queued?.mtimeMs === mtimeMs && queued.sheetStamp === sheetStamp;
  }

  /** Only the status of a song's file has changed, or what is read of its tags. */
  #isKnownSound({ path, sizeBytes, mtimeMs }: SeenFile): boolean {
    const known = this.#known.index.get(path);
    return known !== undefined && known.song && known.sizeBytes === sizeBytes && known.mtimeMs === mtimeMs;
  }

  /** A time in the future (a server's clock) is no sign of youth; a file that changes under its reader is refused anyway. */
  #isYoung({ mtimeMs }: SeenFile): boolean {
    const age = this.#options.clock.wall() - mtimeMs;
    return age >= 0 && age < SETTLE_MS;
  }

  #takeRootProblems(problems: readonly Problem[]): void {
    for (const { path, reason } of problems) {
      const known = this.#rootProblems?.find((each) => each.path === path);
      if (known?.reason !== reason) this.#trouble(`the music folder ${displayPath(path)} ${reason} (checking again about once a minute)`);
    }
    if (problems.length > 0 && !this.isFolderMissing) this.#scheduleLook(LOOK_SOON_MS);
    const isSame = isDeepStrictEqual(problems, this.#rootProblems);
    this.#rootProblems = problems;
    if (!isSame) this.#options.onFolderProblems?.();
  }

  #reportPlaceholders(): void {
    if (this.#reportedPlaceholders) return;
    const count = this.#lookProblems.filter(({ reason }) => reason === ONLINE_ONLY).length;
    if (count === 0) return;
    this.#reportedPlaceholders = true;
    const files = count === 1 ? '1 online-only file' : `${count.toLocaleString('en')} online-only files`;
    this.#trouble(`skipped ${files} (OneDrive, iCloud); to download and share them, start with --cloud-files`);
  }

  #trouble(line: string): void {
    this.#options.onTrouble?.(line);
  }

  // --- reading

  #enqueue(files: readonly SeenFile[]): void {
    if (files.length === 0 || this.#closed) return;
    if (this.#queue.size + this.#running.size === 0) {
      this.#counts = { ...EMPTY };
      this.#since = this.#options.clock.now();
    }
    for (const { path, sizeBytes } of files) {
      this.#rereader.delete(path);
      if (this.#queue.get(path) !== undefined) continue;
      this.#counts.filesTotal += 1;
      this.#counts.bytesTotal += sizeBytes;
    }
    this.#queue.add(files);
    this.#startLanes();
    this.#reportProgress();
  }

  /** Empties the queue. @returns the files that were waiting */
  #dequeue(): SeenFile[] {
    const dropped = this.#queue.clear();
    for (const { sizeBytes } of dropped) {
      this.#counts.filesTotal -= 1;
      this.#counts.bytesTotal -= sizeBytes;
    }
    return dropped;
  }

  #startLanes(): void {
    for (const device of this.#queue.devices()) {
      if (this.#lanes.has(device)) continue;
      const lane = this.#drain(device).then(() => {
        this.#lanes.delete(device);
        // A file may have come between the last take and now.
        this.#startLanes();
        this.#reportProgress();
      });
      this.#lanes.set(device, lane);
    }
  }

  /** Reads one device's files; while one is read, the one before it is told. */
  async #drain(device: number): Promise<void> {
    for (let file = this.#queue.take(device); file !== undefined && !this.#closed; file = this.#queue.take(device)) {
      this.#running.set(file.path, file);
      const result = await this.#read(file);
      this.#running.delete(file.path);
      if (this.#closed) return;
      this.#counts.filesDone += 1;
      this.#counts.bytesDone += file.sizeBytes;
      const told = this.#known.settled;
      this.#takeResult(file, result);
      // One result may wait to be told, not thousands.
      await told;
    }
  }

  #read(file: SeenFile, known?: FileDescription): Promise<ScannedFile | { readonly error: unknown }> {
    const { path, sheetStamp = NO_SHEETS } = file;
    const isUntouched = isUnchanged(this.#known.index.get(path), file);
    const root = this.#roots.find((each) => isBelow(path, each)) ?? dirname(path);
    const name = displayPath(relative(root, path));
    const request = { path, name, tagEncoding: this.#options.tagEncoding, known, isUntouched, sheetStamp };
    return this.#pool.run(request).catch((error: unknown) => ({ error }));
  }

  #takeResult(file: SeenFile, result: ScannedFile | { readonly error: unknown }): void {
    const { path } = file;
    // Its folder may have been removed while the file was being read.
    if (!this.#roots.some((root) => isBelow(path, root))) return;
    if (!('error' in result)) return this.#known.learn(file, result);
    const { error } = result;
    if (isLasting(error)) return this.#known.refuse(file, messageOf(error));
    if (codeOf(error) === 'FILE_CHANGED') {
      this.#settle(dirname(path));
      // A known song stays, so that the next scan can tell an edit from damage.
      if (this.#known.index.get(path)?.song) return;
    }
    this.#known.forget(path, codeOf(error) === 'NOT_FOUND' ? undefined : messageOf(error));
  }

  /** A song that is known stays one, whatever its tags are now: a disk that fails for a moment takes nothing away. */
  async #reread(file: SeenFile): Promise<void> {
    const { path } = file;
    const before = await this.#known.get(path).catch(() => undefined);
    if (this.#closed || !before?.description) return;
    // The audio of a damaged file is read too, because it may have been replaced from a backup with the same time.
    const result = await this.#read(file, before.isDamaged ? undefined : before.description);
    if (this.#closed || this.#known.index.get(path) === undefined) return;
    if (!('error' in result)) this.#known.learn(file, result);
    else if (isLasting(result.error)) this.#known.leave(before, file);
    else if (codeOf(result.error) === 'FILE_CHANGED') this.#settle(dirname(path));
    await this.#known.settled;
  }

  /** The store did not take a change: the next look sees it once more. */
  #takenBack(paths: readonly string[], error: unknown): void {
    const dropped = isStoreShut(error) ? this.#dequeue() : [];
    this.#storeFailed = true;
    this.#scheduleLook(LOOK_SOON_MS);
    // a file that was renamed counts once, as what it is called now
    this.#unrecorded.add([...paths.slice(-1), ...dropped.map(({ path }) => path)], messageOf(error));
  }

  async #drained(): Promise<void> {
    do {
      await this.#known.settled;
      await Promise.all(this.#lanes.values());
    } while (this.#lanes.size > 0 && !this.#closed);
    await this.#known.settled;
  }

  #reportProgress(): void {
    const { onProgress } = this.#options;
    if (onProgress === undefined || this.#closed) return;
    onProgress(this.progress);
    clearTimeout(this.#progressTimer);
    if (this.#queue.size + this.#running.size > 0) this.#progressTimer = setTimeout(() => this.#reportProgress(), PROGRESS_EVERY_MS).unref();
  }
}
