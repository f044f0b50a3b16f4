// The music folders of this machine: reads and watches them, and tells the network which songs are here. It also holds
// the rest of the playback and sharing state that outlives a change of networks.
import { join } from 'node:path';
import type { Background } from '../../../lib/async/background.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { sentenceOf } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { REQUESTED_FILES_MAX, SCAN_WAIT_MS } from '../../../lib/limits.ts';
import type { Log } from '../../../lib/log.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { eachStep } from '../../../lib/async/shutdown.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import type { NetworkCacheOptions } from '../../../storage/cache/network-cache.ts';
import { type Database, diskStateOf } from '../../../storage/database.ts';
import type { DiskOf } from '../../../storage/disks/disk.ts';
import type { ListDrives } from '../../../storage/disks/drives.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { isOriginal } from '../../../storage/files/verify-original.ts';
import { LinkedFiles } from '../../../storage/linked-files.ts';
import { type FileChange, LocalFiles } from '../../../storage/local-files.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import type { Problem } from '../../../storage/scanner/folders/folder.ts';
import type { PlaylistPaths } from '../../../storage/scanner/folders/playlist-paths.ts';
import type { ScanWait } from '../../../storage/scanner/scan-lanes.ts';
import { isWindowsOrMac, type LostPlace, Scanner, type ScanProgress } from '../../../storage/scanner/scanner.ts';
import { OwnExtras } from '../../backup-disks/own-extras.ts';
import { FoldersInBackups } from '../../backup-disks/folders-in-backups.ts';
import { OwnDisks } from '../../copies/protection/own-disks.ts';
import type { Layout } from '../../copies/protection/rule.ts';
import { scanProgressJson, type ScanState } from '../../library/scan-states.ts';
import { FileAnnouncer, type ScanChange } from '../../replication/file-announcer.ts';
import { SentBytes } from '../../sharing/sent-bytes.ts';
import { Originals } from '../../verification/originals.ts';
import { Suspicion } from '../../verification/suspicion.ts';
import type { MachineMusic } from '../session/options.ts';
import { PlaybackGuard } from '../../streaming/playback-guard.ts';
import { Sample } from '../../streaming/sample.ts';
import type { Session } from '../session/session.ts';
import { ExchangeStats } from '../../sharing/exchange-stats.ts';
import type { CacheLocation } from '../settings/cache-location.ts';
import { DatesAdded } from './date-added.ts';
import { type IgnoreNotice, IgnoreNotices } from './ignore-notices.ts';
import { ScanCompletion } from './scan-completion.ts';

/** A rescan with no more files than a few albums is over before a notice would be of use. */
const FEW_FILES = 50;

export interface OwnMusicOptions {
  readonly folders: readonly string[];
  /** The real paths of the last run's music folders. */
  readonly formerFolders: readonly string[];
  /** Data folder of this machine. */
  readonly data: string;
  readonly database: Database;
  readonly cacheLocation: CacheLocation;
  readonly diskOf: DiskOf;
  readonly listDrives: ListDrives;
  /** The code page of old tags whose folder doesn't reveal one. */
  readonly tagEncoding: string | undefined;
  /** Whether online-only files are read, which downloads them. */
  readonly cloudFiles: boolean;
  /** The time before the songs of a machine that went offline are copied elsewhere. Tests shorten it. */
  readonly graceMs: Millis | undefined;
  readonly vanishedSongsMax: number | undefined;
  readonly clock: Clock;
  readonly background: Background;
  readonly tasks: Tasks;
  readonly log: Log;
  /** Returns the session, and waits for it if it is still starting. */
  readonly session: () => Promise<Session>;
  /** The latest session that has started, if there was one. */
  readonly latest: () => Session | undefined;
  readonly onChange: (what: 'scan' | 'catalog') => void;
}

/** Is called after a look, which is a check of the music folders for changes.
 *  @param folders those in which files may have changed; undefined means any folder */
type LookListener = (folders: ReadonlySet<string> | undefined) => void;

/** @param isNewSong whether the house has never had the audio that the path now holds */
type FileListener = (change: ScanChange, isNewSong: boolean) => Promise<void> | void;

export class OwnMusic implements MachineMusic {
  readonly files: FileStore;
  readonly linkedFiles: LinkedFiles;
  readonly local: LocalFiles;
  readonly originals: Originals;
  readonly foldersInBackups: FoldersInBackups;
  readonly extras: OwnExtras;
  /** Remembers that a damaged file was found, until this computer's other files have been checked. */
  readonly suspicion: Suspicion;
  readonly caches: NetworkCacheOptions;
  readonly guard: PlaybackGuard;
  readonly background: Background;
  readonly stats = new ExchangeStats();
  readonly sent = new SentBytes();
  readonly graceMs: Millis | undefined;
  /** Music for a house that has none yet. */
  readonly sample: Sample;
  readonly #options: OwnMusicOptions;
  readonly #openFiles = new OpenFiles();
  readonly #scanner: Scanner;
  readonly #announcer: FileAnnouncer;
  readonly #lookListeners: LookListener[] = [];
  readonly #fileListeners: FileListener[] = [];
  readonly #pathsBeingChecked = new Set<string>();
  readonly #completion: ScanCompletion;
  readonly #announcements = new SerialQueue();
  /** The scan state that was last announced, and the session in which it was. */
  #announced: { readonly session: Session; readonly isUnfinished: boolean } | undefined;
  /** Whether the unfinished scan began without any songs. */
  #hadNoSongs = false;
  /** When the last scan ended; infinite while one is running. */
  #scanEndedAt: Millis = -Infinity;
  #hasReportedLosses = false;
  readonly #firstScan = Promise.withResolvers<void>();
  /** Resolves when the first pass over the folders has ended, whether or not it succeeded. */
  readonly firstScan: Promise<void> = this.#firstScan.promise;
  readonly #disks: OwnDisks;
  readonly #ignoreNotices: IgnoreNotices;

  constructor(options: OwnMusicOptions) {
    this.#options = options;
    const { folders, data, database, cacheLocation, clock, log, latest, onChange } = options;

    this.#disks = new OwnDisks(options.diskOf, folders);
    this.graceMs = options.graceMs;
    this.guard = new PlaybackGuard(clock);
    this.background = options.background;

    this.files = new FileStore(database, clock);
    this.linkedFiles = new LinkedFiles(database, this.files);
    this.#announcer = new FileAnnouncer(this.files, clock);
    this.local = new LocalFiles(this.files, this.#openFiles, (path, change) => this.#fileChanged(path, change));
    this.caches = {
      data,
      get folder() {
        return cacheLocation.folder;
      },
      get bytesMax() {
        return cacheLocation.bytesMax;
      },
      get isDefaultLimit() {
        return cacheLocation.isDefaultLimit;
      },
      database,
      files: this.#openFiles,
      log,
    };

    this.#ignoreNotices = new IgnoreNotices(data, clock);
    this.#scanner = this.#createScanner();

    this.#completion = new ScanCompletion({
      tasks: options.tasks,
      pass: () => this.#readFolders(),
      canSave: () => diskStateOf(database) === 'ok',
      onChange: () => this.#completionChanged(),
      onError: (error) => this.#logReadError(error),
    });

    this.foldersInBackups = new FoldersInBackups({
      database,
      scanner: this.#scanner,
      onChange: () => latest()?.backupDisks.shared.announce(),
      onError: (error) => this.#logReadError(error),
    });

    this.extras = new OwnExtras({
      scanner: this.#scanner,
      files: this.files,
      isScanBusy: this.isScanBusy,
      skipsPlaceholders: isWindowsOrMac() && !options.cloudFiles,
    });

    this.suspicion = new Suspicion(database, this.files);
    this.originals = new Originals(this.files, this.#scanner);
    this.originals.onChange(() => onChange('scan'));

    this.sample = this.#createSample();
    this.guard.onChange((playing) => this.#scanner.setYielding(playing));
  }

  #createScanner(): Scanner {
    const { folders, data, background, tagEncoding, cloudFiles, clock, log, latest, onChange } = this.#options;
    const dates = new DatesAdded({
      data,
      clock,
      files: this.files,
      roots: () => this.#scanner.roots(),
    });

    return new Scanner({
      folders,
      formerFolders: this.#options.formerFolders,
      diskOf: this.#options.diskOf,
      vanishedSongsMax: this.#options.vanishedSongsMax,
      isInBackup: (path) => this.foldersInBackups.stillHas(path, { isLeftOut: true }),
      files: this.files,
      savedIndex: { path: join(data, 'files.snapshot'), store: this.files },
      clock,
      background,
      tagEncoding,
      cloudFiles,
      songInLibrary: (payload) => latest()?.catalog.audiosOf(payload)[0],
      knownInHouse: async ({ song, payload }) => {
        const catalog = latest()?.catalog;
        const holdings = catalog?.audiosOf(payload).length ? await catalog.holdingsOf(song) : [];
        return holdings.map(({ description }) => description);
      },
      dateAdded: (path, file, inHouse) => dates.of(path, file, inHouse),
      flawOf: (file) => this.foldersInBackups.flawOf(file, latest()?.catalog.current),
      onFound: (file) => this.#announceChange({ after: file }),
      onChanged: (before, after, _manifest, cause) => this.#announceChange({ before, after, ...cause }),
      onLost: (file, cause) =>
        this.#announceChange({
          before: file,
          ...(this.foldersInBackups.stillHas(file.path, cause) ? { isKept: true } : cause),
        }),
      onEntrance: (folder) => this.foldersInBackups.check(folder),
      onExcluded: ({ path, reason }) => log('left-out', { path: displayPath(path), reason }),
      // The songs are withdrawn even if their notice can't be saved.
      onIgnoredAtStart: (songs) =>
        this.#ignoreNotices.add(songs).catch((error: unknown) => {
          log('trouble', { what: 'the notice about an ignore file could not be saved', why: sentenceOf(error) });
        }),
      onFolderProblems: () => {
        this.#reportUnreadableFolders();
        this.#emitLook(undefined);
      },
      onLook: (looked) => {
        void this.foldersInBackups.prune();
        if (this.#disks.setLinkedFiles(this.#scanner.filesOnOtherDisks)) void latest()?.places.refresh();
        this.#emitLook(looked);
        this.#reportLosses().catch((error: unknown) => this.#logReadError(error));
      },
      onOtherPaths: (found) => this.linkedFiles.update(found).catch(this.scanFailed),
      onSongsLost: () => void (this.#hasReportedLosses = false),
      onLostPaths: () => {
        latest()?.unreadable.scanned([]);
        onChange('scan');
      },
      onOtherFiles: () => {
        this.extras.changed();
        onChange('scan');
      },
      onProgress: (progress) => {
        this.#scanEndedAt = progress.scanning ? Infinity : Math.min(this.#scanEndedAt, clock.now());
        this.#announcer.setScanning(progress.scanning);
        if (!progress.scanning) this.extras.changed();
        this.#announceScanState();
        log('scan', { ...progress });
        onChange('scan');
      },
      onUnfinished: this.scanFailed,
      onTrouble: (line) => log('trouble', { what: line }),
    });
  }

  #createSample(): Sample {
    const { clock, latest, onChange } = this.#options;
    return new Sample({
      clock,
      songs: () => latest()?.catalog.counts.songs ?? 0,
      // A computer that is online but not yet in sync may still bring songs.
      expectsSongs: () => {
        const members = latest()?.members.all();
        return (
          !members || members.some(({ state, inSync, apart }) => state === 'alive' && !inSync && apart === undefined)
        );
      },
      onChange: () => onChange('catalog'),
    });
  }

  /** Starts or resumes the scan. Until it ends, searches find the songs that are known from the last run. */
  start(): void {
    this.#completion.resume();
  }

  async stop(): Promise<void> {
    await eachStep([() => this.#scanner.close(), () => this.#completion.stop(), () => this.sample.stop()]);
  }

  /** Closes files that were open for listeners, after the last session has ended. */
  close(): Promise<void> {
    return this.#openFiles.close();
  }

  /** Calls the listener whenever the scanner checks the music folders, or one becomes readable or unreadable. */
  onLook(listener: LookListener): void {
    this.#lookListeners.push(listener);
  }

  /** Calls the listener for each song's file that the scanner finds, changes, moves or loses. The house learns of
   *  the change when the listener has finished. */
  onFileChange(listener: FileListener): void {
    this.#fileListeners.push(listener);
  }

  #emitLook(folders: ReadonlySet<string> | undefined): void {
    this.extras.looked(folders);
    for (const listener of this.#lookListeners) listener(folders);
  }

  get progress(): ScanProgress {
    return this.#scanner.progress;
  }

  /** How far the scan is, for the notice that the library is incomplete and for other computers' searches. */
  get scanState(): ScanState {
    const { scanning, filesTotal } = this.#scanner.progress;
    const disk = diskStateOf(this.#options.database);

    // Before any file is counted, only a computer without songs is known to have a scan ahead of it.
    const isFirstScan = this.#hadNoSongs && this.#scanner.folders.length > 0;
    const isLarge = scanning && filesTotal > FEW_FILES;
    // The last songs of a scan take a moment to be stored, announced and received.
    const hasJustEnded = this.#options.clock.now() < this.#scanEndedAt + SCAN_WAIT_MS;
    return {
      hasWaitingFiles: scanning || hasJustEnded,
      isIncomplete: this.scanning() && (isFirstScan || isLarge || disk !== 'ok'),
      progress: scanProgressJson(this.#scanner.progress),
      disk,
    };
  }

  /** Moves the files that match a search to the front of the scan.
   *  @param wait whether to wait for nothing, for the best match, or for its whole folder
   *  @returns the songs of the files that it waited for, and its own matching songs that were read before */
  async scanFirst(words: string, wait: ScanWait): Promise<readonly SongId[]> {
    const late = new AbortController();
    const cancel = this.#options.clock.after(SCAN_WAIT_MS, () => late.abort());
    const files = await this.#scanner.readFirst(words, wait, late.signal).finally(cancel);
    if (wait === 'nothing') return [];

    // A file that has just been read is no longer waiting, but not in any library yet. This also ends the pause in which
    // a long scan gathers its announcements.
    const { ownRegisters, catalog } = await this.#options.session();
    await ownRegisters.flush();

    // The caller would wait in vain for another computer's song that it already knows to be deleted.
    const library = await catalog.soFar();
    const matches = library.index
      .search(words, { limit: REQUESTED_FILES_MAX })
      .filter((id) => library.entry(id)?.is('own'));
    return [...new Set([...files.flatMap((file) => file?.description?.song ?? []), ...matches])];
  }

  get hasChangesToScan(): boolean {
    return this.isScanBusy() || this.#scanner.hasPendingLooks;
  }

  scanSettled(): Promise<void> {
    return this.#scanner.settled();
  }

  /** Everything that the scanner couldn't share, and why. */
  get problems(): readonly Problem[] {
    return [...this.#scanner.folderProblems, ...this.#scanner.unreached, ...this.#scanner.problems()];
  }

  /** The unreadable folders and problem files that are shown to people. */
  get reportedProblems(): readonly Problem[] {
    return [...this.folderWarnings, ...this.#scanner.problems()];
  }

  /** Every folder that can't be read, whether or not its songs are known. It is only for reports. */
  get folderWarnings(): readonly Problem[] {
    return this.#scanner.unreadableFolders;
  }

  /** Looks for changes in the music folders now. */
  rescan(): void {
    if (this.#completion.hasPassed) this.#scanner.rescan().catch((error: unknown) => this.#logReadError(error));
  }

  /** The music folders that cannot be read at the moment, by their real paths. */
  get folderProblems(): readonly Problem[] {
    return this.#scanner.folderProblems;
  }

  /** The folders inside the music folders that are left out, and why. */
  get excludedFolders(): readonly Problem[] {
    return this.#scanner.excludedFolders;
  }

  /** The ignore files that recently withdrew songs at a start, and still leave something out. */
  get ignoreNotices(): readonly IgnoreNotice[] {
    const { recent } = this.#ignoreNotices;
    if (recent.length === 0) return recent;

    const { ignoreFiles } = this.#scanner;
    return recent.filter(({ path }) => ignoreFiles.has(path));
  }

  /** Tells the scanner that a file or folder goes on purpose, so that its songs count as deleted. */
  confirmRemoval(path: string): void {
    this.#scanner.confirmRemoval(path);
  }

  /** Moves the lost songs of one of `lostPlaces` to the trash. */
  giveUp(place: string): Promise<void> {
    return this.#scanner.giveUp(place);
  }

  /** The path under which a folder is being shared, if it is. */
  sharedAs(folder: string): Promise<string | undefined> {
    return this.#scanner.foundAs(folder);
  }

  /** Scans these folders from now on, and withdraws the songs of any others. */
  setFolders(folders: readonly string[]): Promise<void> {
    this.#disks.musicFolders = folders;
    void this.#options.latest()?.places.refresh();
    return this.#scanner.setFolders(folders);
  }

  /** Logs the number of shared songs once every file that has been found is read. An unfinished scan logs it when it ends. */
  async reportScan(): Promise<void> {
    await this.firstScan;
    await this.#scanner.allRead();
    const session = await this.#options.session();
    await session.ownRegisters.settled();
    await session.catalog.settled();
    if (this.#completion.isFinished) this.#logScan(session);
  }

  /** Players read ahead, so music may be playing although nothing is being read. */
  isPlaying(): boolean {
    return this.#options.latest()?.isPlaying ?? false;
  }

  readonly layout = (): Promise<Layout> => this.#disks.layout(this.#options.cacheLocation.folder);

  readonly diskOf: DiskOf = (path) => this.#options.diskOf(path);

  readonly listDrives: ListDrives = () => this.#options.listDrives();

  readonly fullCopy = (): boolean => this.#options.cacheLocation.fullCopy;

  readonly offsiteRate = (): number | undefined => this.#options.cacheLocation.offsiteRate;

  /** Whether a scan is running, or has failed and is waiting for a retry. */
  readonly scanning = (): boolean => this.#scanner.progress.scanning || !this.#completion.isFinished;
  /** Like `scanning`, but false while a failed scan is waiting for its retry. */
  readonly isScanBusy = (): boolean => this.#scanner.progress.scanning || !this.#completion.hasPassed;

  readonly scanFailed = (): void => this.#completion.failed();
  readonly folderMissing = (): boolean | undefined => this.#scanner.isFolderMissing;
  readonly unreadableFolders = (): readonly string[] | undefined =>
    this.folderMissing() === undefined ? undefined : this.folderProblems.map(({ path }) => path);
  readonly roots = (): Promise<readonly string[]> => this.#scanner.roots();
  readonly playlistPaths = (folder?: string): Promise<PlaylistPaths> => this.#scanner.playlistPaths(folder);
  readonly givenPathsOf = (real: string): string[] => this.#scanner.givenPathsOf(real);
  /** Checks the music folders again, and returns those that can be read. */
  readonly presentRoots = async (): Promise<readonly string[]> => {
    await this.lookForFolders();
    return (await this.roots()).filter((root) => !this.unreadableFolders()?.includes(root));
  };
  readonly stubs = (): ReadonlySet<string> => this.#scanner.stubs;
  readonly lostPaths = (): ReadonlySet<string> => this.#scanner.lostPaths;
  readonly lostPlaces = (): readonly LostPlace[] => this.#scanner.lostPlaces;
  readonly lookForFolders = (): Promise<boolean | undefined> => this.#scanner.lookAtRoots();

  /** @returns false if this computer is stopping */
  async #readFolders(): Promise<boolean> {
    const { session } = this.#options;
    const { catalog, replica } = await session();
    if (replica.salvaged && !this.#completion.hasPassed) await this.files.renewRevision();
    await catalog.loaded;
    if (!this.#completion.hasPassed) await this.#ignoreNotices.load();
    if (!this.#completion.hasPassed) this.#hadNoSongs = catalog.counts.ownSongs === 0;
    if (!(await this.#scanner.start())) return false;

    // The scanner doesn't report a file again that was stored but not announced, so the announcements are reconciled
    // with the stored files. This is repeated if the session has changed meanwhile.
    let current: Session;
    do {
      current = await session();
      await current.ownRegisters.reconcile();
      await current.catalog.settled();
    } while (current !== (await session()));
    return true;
  }

  /** Lets the others know that songs are missing, should this computer be switched off before a large scan ends. */
  #announceScanState(): void {
    const session = this.#options.latest();
    const { scanning, filesTotal } = this.#scanner.progress;
    const isUnfinished = scanning && filesTotal > FEW_FILES;
    if (!session) return;
    // A small scan isn't worth announcing, and an earlier announcement stands until the scan has finished.
    if (!isUnfinished && this.scanning()) return;
    const isAnnounced = this.#announced?.session === session && this.#announced.isUnfinished === isUnfinished;
    if (isAnnounced) return;

    this.#announced = { session, isUnfinished };
    const { ownRegisters, unfinishedScans } = session;
    const announce = async (): Promise<void> => {
      if (isUnfinished) return unfinishedScans.announce();
      await ownRegisters.settled();
      // The last songs may have failed to be saved.
      if (this.scanning()) this.#announced = undefined;
      else await unfinishedScans.withdraw();
    };
    this.#announcements.run(announce).catch(() => (this.#announced = undefined));
  }

  #completionChanged(): void {
    const { latest, onChange } = this.#options;
    const session = latest();
    if (this.#completion.isFinished && session) {
      this.#hadNoSongs = false;
      this.sample.start();
      this.#logScan(session);
    }

    this.#firstScan.resolve();
    this.extras.changed();
    this.#announceScanState();
    onChange('catalog');
    onChange('scan');
  }

  #logScan({ catalog }: Session): void {
    this.#options.log('scanned', {
      songs: catalog.counts.ownSongs,
      problems: this.#scanner.progress.problems,
      unreadableFolders: this.folderWarnings.length,
    });
  }

  /** Logs the lost songs once the waiting files have been read, since the songs may only have been moved. */
  async #reportLosses(): Promise<void> {
    if (this.#hasReportedLosses) return;
    this.#hasReportedLosses = true;
    await this.#scanner.allRead();

    const computer = { id: (await this.#options.session()).replica.self };
    for (const { path, songs, isAway } of this.lostPlaces())
      if (!isAway) this.#options.log('lost-songs', { path: displayPath(path), songs, computer });
  }

  async #announceChange(change: ScanChange): Promise<void> {
    const { catalog, ownRegisters, unreadable } = await this.#options.session();
    const found = change.before ? undefined : change.after?.description;
    const isNewSong = found ? catalog.audiosOf(found.payload).length === 0 : false;
    for (const listener of this.#fileListeners) await listener(change, isNewSong);

    await this.#announcer.announce(change, ownRegisters);
    unreadable.scanned([change.before, change.after].flatMap((file) => file?.description ?? []));
  }

  /** Errors are ignored: if the session fails to start, the next one checks for unreadable folders by itself. */
  #reportUnreadableFolders(): void {
    const telling = this.#options.session().then(({ unreadable }) => unreadable.changed());
    telling.catch(() => undefined);
    void this.#options.latest()?.places.refresh();
  }

  /** Handles a file that turned out, while it was being read, to differ from the last scan. A missing folder (`away`)
   *  or a visible change (`seen`) leads to a new look. Other bytes with the same size and time, or a read error, may be
   *  damage. */
  #fileChanged(path: string, change: FileChange): void {
    if (change === 'away') return void this.lookForFolders().catch((error: unknown) => this.#logReadError(error));
    this.#options.log('file-changed', { path });
    const looked = change === 'seen' ? this.#scanner.rescan() : this.#checkForDamage(path, change);
    looked.catch((error: unknown) => this.#logReadError(error));
  }

  /** A player may hit many damaged chunks of one file, which is read only once for them. */
  async #checkForDamage(path: string, change: FileChange): Promise<void> {
    if (this.#pathsBeingChecked.has(path)) return;
    this.#pathsBeingChecked.add(path);
    try {
      const file = await this.files.get(path);
      if (!isOriginal(file) || file.isDamaged) return;
      if (change === 'read-error') await this.originals.verify(file, () => undefined);
      else await this.#scanner.scanAgain(file).catch(() => this.rescan());
    } finally {
      this.#pathsBeingChecked.delete(path);
    }
  }

  #logReadError(error: unknown): void {
    this.#options.log('trouble', { what: 'the music folders could not be read', why: sentenceOf(error) });
  }
}
