// A backup disk while it is connected: checks that it is still the same one, and keeps it up to date.
//
// An inspection compares the disk's files with its index. A catch-up compares the index with the library, and writes
// the differences. One task, `#run`, does both.
import { isDeepStrictEqual } from 'node:util';
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { DISK_FAILURES } from '../../lib/disk-failures.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Log } from '../../lib/log.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { Backup } from '../../storage/backup-disk/backup.ts';
import {
  birthOf,
  type DiskIdentity,
  type DiskWriter,
  readIdentity,
  readWriter,
} from '../../storage/backup-disk/layout.ts';
import { BackupReader } from '../../storage/backup-disk/reader.ts';
import { BackupWriter } from '../../storage/backup-disk/writer.ts';
import { DiskAway, ignoreUnlessAway } from '../../storage/disks/away.ts';
import { diskProblem, reasonOf } from '../../storage/disks/disk-error.ts';
import type { Disk } from '../../storage/disks/disk.ts';
import { isDiskFull, roomIn } from '../../storage/disks/room.ts';
import { isStalled, skipIfSlow } from '../../storage/files/first-to-read.ts';
import { type HeldGate, holdGate } from '../../storage/gate/gates.ts';
import { probe } from '../../storage/gate/presence.ts';
import type { Library } from '../../storage/library/library.ts';
import { catchUp, type CatchUpOptions } from './catch-up.ts';
import { type ExtrasOptions, ExtrasRound } from './extras-round.ts';
import type { KnownDisks } from './known-disks.ts';
import type { OldFormat } from './old-format.ts';
import type { Workbench } from './placer.ts';
import { markedAsShared, returningAmong } from './returning-files.ts';
import type { SharedBackups } from './shared-backups.ts';

const DELAY_MS: Millis = 200;
/** Nothing announces that a disk has space again. */
const RETRY_MS: Millis = 60_000;
/** A large backlog is retried less often. */
const RETRY_MS_PER_SONG: Millis = 50;
/** Nothing announces that somebody has changed a disk's files, so they are inspected daily. */
const INSPECT_MS: Millis = 86_400_000;
/** The least time between inspections that a person asks for: ten minutes for 20,000 files. */
const RECHECK_MS = { min: 10_000, perFile: 30 };

export interface ConnectedDiskOptions extends CatchUpOptions, ExtrasOptions {
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly known: KnownDisks;
  readonly shared: SharedBackups;
  readonly machine: ExtrasOptions['machine'] & { readonly isScanBusy: () => boolean };
  /** Called when its files have been checked, and after each catch-up. */
  readonly onProgress: (disk: ConnectedDisk) => void;
  readonly oldFormat: OldFormat;
  /** Called after a failure, which may mean that it was pulled. */
  readonly onAway: () => void;
}

export interface Connection extends DiskIdentity {
  readonly root: string;
  /** The drive is looked up again for as long as it is unknown. */
  drive: Disk;
  /** The writer that the disk named when it was connected. */
  readonly writer: DiskWriter | undefined;
  /** Why this computer couldn't become its writer. Its songs play all the same. */
  readonly claimError: unknown;
  /** Whether it wasn't claimed because of a music folder inside it. Writing to it then takes a new connection. */
  readonly wasShared: boolean;
}

export class ConnectedDisk {
  readonly id: string;
  readonly library: string;
  readonly root: string;
  readonly connection: Connection;
  readonly backup: Backup;
  readonly reader: BackupReader;
  /** The free space beyond the reserve, which can be negative. */
  roomBytes = 0;
  /** The further space that the disk needs; 0 unless it is full. */
  neededBytes = 0;
  error: string | null = null;
  /** Whether the last catch-up left the extras out, because the scanner didn't know them yet. */
  areExtrasPostponed = false;
  readonly #options: ConnectedDiskOptions;
  readonly #task: Task;
  readonly #gate: HeldGate;
  readonly #changedSongs = new Set<SongId>();
  /** The index keys of files that did not seem to be what the index says. The next run reads them in full. */
  readonly #suspectKeys = new Set<string>();
  /** Songs with a file that isn't on the disk yet, and the size of those files that didn't fit. */
  readonly #lacking = new Map<SongId, number>();
  /** Songs that lack only a cover or lyrics. */
  readonly #incomplete = new Set<SongId>();
  /** The computers whose music folder turned out to be inside this backup (see returning-files.ts), each with one
   *  song that shows it. */
  readonly #returning = new Map<PeerId, SongId>();
  #firstInspection: Promise<void> | undefined;
  #inspectedAt: Millis = -Infinity;
  #recheckedAt: Millis = 0;
  #mustCompareAll = true;
  #haveExtrasChanged = false;
  /** The number of this computer's extras that the disk still lacks. */
  #lackingExtras = 0;
  /** Whether nothing is left to convert from the old format. */
  #isConverted = false;
  /** Whether the leftovers of interrupted writes have been cleaned up. */
  #isPrepared = false;
  /** The time at which lacking and incomplete songs are tried again; Infinity while no retry is scheduled. */
  #retryAt: Millis = 0;
  #isWorking = false;
  /** The number of writes under way besides the catch-up, such as saves of user data. */
  #otherWriters = 0;

  constructor(connection: Connection, options: ConnectedDiskOptions) {
    ({ id: this.id, library: this.library, root: this.root } = connection);
    this.connection = connection;
    this.#options = options;
    this.#gate = holdGate(this.root);
    this.backup = new Backup(this.root, () => this.check());
    this.reader = new BackupReader(this.backup, ({ key }) => {
      this.#suspectKeys.add(key);
      this.#task.request();
    });
    const onError = (error: unknown): void => this.#handleFailure(error);
    this.#task = options.tasks.add(
      'backup disk',
      { kind: 'copies', delayMs: DELAY_MS, retryMs: RETRY_MS, mayHang: true, onError },
      (signal) => this.#run(signal),
    );
  }

  get withData(): boolean {
    return this.#options.known.get(this.id)?.withData === true;
  }

  /** Whether user data may be saved on it now. */
  get savesData(): boolean {
    return this.#options.known.modeOf(this.id)?.savesData === true;
  }

  get isPaused(): boolean {
    return this.#options.known.modeOf(this.id)?.state !== 'active';
  }

  /** The computers that have a music folder inside this backup. */
  get sharers(): PeerId[] {
    const { shared, known } = this.#options;
    return [...new Set([...shared.sharersOf(this.id, known.here(this.id)?.birthMs), ...this.#returning.keys()])];
  }

  get isShared(): boolean {
    return this.connection.wasShared || this.sharers.length > 0;
  }

  get state(): DiskJson['state'] {
    if (this.isPaused || this.isShared) return 'paused';
    if (this.error !== null) return 'failing';
    if (this.neededBytes > 0) return 'full';
    const hasChanges = this.#haveExtrasChanged || this.#changedSongs.size + this.#suspectKeys.size > 0;
    if (this.#isWorking || this.#mustCompareAll || hasChanges) return 'copying';
    return this.#lacking.size > 0 ? 'waiting' : 'complete';
  }

  get canUnplug(): boolean {
    return this.state !== 'copying' && !this.#isWorking && this.#otherWriters === 0;
  }

  /** Whether this very disk is there, and no other computer has taken it over. The system answers from its cache. */
  async isThere(): Promise<boolean> {
    try {
      await probe(this.root);
      const identity = await readIdentity(this.root);
      const writer = await readWriter(this.root);
      return (
        identity?.id === this.id &&
        isDeepStrictEqual(writer, this.connection.writer) &&
        !this.#options.known.isCopy(this.id, await birthOf(this.root))
      );
    } catch {
      return false;
    }
  }

  /** Reads the disk's id for somebody who is about to rely on it. A slow disk fails this check, but stays connected. */
  async showsId(): Promise<boolean> {
    if (isStalled(this.root)) return false;

    const hasId = probe(this.root)
      .then(() => readIdentity(this.root))
      .then(
        (identity) => identity?.id === this.id,
        () => false,
      );
    const answer = await skipIfSlow(this.root, hasId);
    if (answer === false) this.#options.onAway();
    return answer === true;
  }

  /** Call this before writing. @throws DiskAway, or the reason why the disk can't be written to */
  async check(): Promise<void> {
    if (!(await this.isThere()) || this.#task.isStopped) throw new DiskAway(this.root);
    if (this.isShared) throw new PeerError('BAD_USAGE', 'the backup is paused, because a music folder is inside it');
    if (this.connection.claimError) throw this.connection.claimError;
  }

  async whileWriting<T>(work: () => Promise<T>): Promise<T> {
    this.#otherWriters += 1;
    try {
      return await work();
    } finally {
      this.#otherWriters -= 1;
      this.#options.onProgress(this);
    }
  }

  /** Runs the first inspection once, and waits for it. The disk's files only count as copies after that. */
  #ensureInspected(): Promise<void> {
    return (this.#firstInspection ??= this.#inspect().catch((error: unknown) => this.#handleFailure(error)));
  }

  /** Makes sure that a disk that is reported as complete still has its files. */
  async recheck(): Promise<void> {
    await this.#ensureInspected();

    const { clock } = this.#options;
    const { entries } = this.backup.index;
    if (this.state !== 'complete') return;
    const intervalMs = RECHECK_MS.min + entries.size * RECHECK_MS.perFile;
    if (clock.now() - this.#recheckedAt < intervalMs) return;

    this.#recheckedAt = clock.now();
    const inspecting = this.#task.exclusive(() => this.backup.inspect([...entries.values()]));
    const mayHaveChanged = await inspecting.catch(() => true);
    if (!mayHaveChanged) return;

    this.review();
    this.#options.onProgress(this);
  }

  songsChanged(songs: Iterable<SongId>): void {
    for (const song of songs) this.#changedSongs.add(song);
    this.#task.request();
  }

  extrasChanged(): void {
    this.#haveExtrasChanged = true;
    this.#task.request();
  }

  /** Compares everything again. */
  review(): void {
    this.#mustCompareAll = true;
    this.#isConverted = false;
    this.#inspectedAt = -Infinity;
    this.#task.request(0);
  }

  /** Retries the songs that were out of reach or didn't fit, including those that a running catch-up may leave. */
  retry(): void {
    if (this.#lacking.size + this.#incomplete.size === 0 && !this.#isWorking) return;
    this.#retryAt = 0;
    this.#task.request();
  }

  catchUpNow(): Promise<void> {
    return this.#task.runNow();
  }

  /** Ends a catch-up that is under way. */
  interrupt(): Promise<void> {
    return this.#task.cancel();
  }

  /** Doesn't wait for a disk that hangs. */
  async close(): Promise<void> {
    const stopping = this.#options.tasks.remove(this.#task).then(() => this.reader.close());
    void stopping.then(this.#gate.release);
    if (this.#isWorking) await skipIfSlow(this.root, stopping);
  }

  async #inspect(): Promise<void> {
    await this.backup.inspect([...this.backup.index.entries.values()]);
    this.roomBytes = await roomIn(this.root);
    await this.#options.catalog.complete();
    this.#inspectedAt = this.#recheckedAt = this.#options.clock.now();
    this.#mustCompareAll = true;
    this.#options.onProgress(this);
  }

  /** Inspects the files that are due or suspect, and then catches up unless the disk is paused. */
  async #run(signal: AbortSignal): Promise<void> {
    const { clock, machine, onProgress } = this.#options;
    await this.#ensureInspected();
    if (clock.now() - this.#inspectedAt >= INSPECT_MS) await this.#inspect();

    const suspects = [...this.#suspectKeys].flatMap((key) => this.backup.index.entries.get(key) ?? []);
    this.#suspectKeys.clear();
    if (await this.backup.inspect(suspects, { isThorough: true })) this.#mustCompareAll = true;

    // In the middle of a scan, a moved file looks like a second one.
    if (machine.isScanBusy()) return this.#task.request();

    // The pause for a music folder inside the backup ends when its files have stopped returning.
    if (this.#returning.size > 0) {
      const { backup } = this;
      const { placements } = await this.#options.source.compare([...this.#returning.values()], { backup, signal });
      if (returningAmong(placements, backup).size === 0) {
        this.#returning.clear();
        this.#mustCompareAll = true;
      }
    }

    if (this.state !== 'paused') {
      this.#isWorking = true;
      await this.#catchUp(signal).finally(() => (this.#isWorking = false));
    }

    this.#task.runWithin(INSPECT_MS);
    const startedAt = performance.now();
    onProgress(this);
    this.#task.restAfter(performance.now() - startedAt);
  }

  /** Converts what is left of the old format, copies the changed songs and extras, and records what is still lacking. */
  async #catchUp(signal: AbortSignal): Promise<void> {
    const { catalog, clock } = this.#options;
    const writer = new BackupWriter(this.backup);
    if (!this.#isPrepared) await writer.prepare();
    this.#isPrepared = true;
    const bench = { backup: this.backup, writer, clock, signal };

    await catalog.complete();
    const library = await catalog.library();
    // Waiting songs are tried again in a full comparison, when their time has come, or when the disk has gained space.
    const isRetry = this.#mustCompareAll || clock.now() >= this.#retryAt || (await roomIn(this.root)) > this.roomBytes;
    const unconverted = this.#isConverted ? { neededBytes: 0 } : await this.#options.oldFormat.convert(bench);
    this.#isConverted = unconverted.neededBytes === 0 && !unconverted.error;

    const differences = await this.#options.source.compare(this.#takeSongsToCompare(library, isRetry), bench);

    // Files that return from the backup as originals would be copied into it without end, so they pause the disk.
    const returning = returningAmong(differences.placements, this.backup);
    if (returning.size > 0) await this.backup.save(markedAsShared(this.backup.index.songs, returning.values()));
    for (const [song, { computer }] of returning) this.#returning.set(computer, song);
    if (this.isShared) return this.review();

    const { lacking, incomplete, error: songError } = await catchUp(differences, bench, this.#options);
    for (const [song, bytes] of lacking) this.#lacking.set(song, bytes);
    for (const song of incomplete) this.#incomplete.add(song);

    const extrasError = await this.#catchUpExtras(bench, unconverted.neededBytes);
    const error = songError ?? unconverted.error ?? extrasError;
    // Once no song is waiting, no retry follows that could clear an earlier error.
    if (error) this.#reportError(error);
    else if (isRetry || this.#lacking.size === 0) this.error = null;

    // The index works as it is, so a lack of space for rewriting it does no harm.
    await this.backup.compact().catch(ignoreUnlessAway);

    this.roomBytes = await roomIn(this.root);
    this.neededBytes = this.#shortfallBytes(unconverted.neededBytes);
    this.#scheduleRetry();
  }

  /** @returns an error of the disk that kept an extra from being written */
  async #catchUpExtras(bench: Workbench, unconvertedBytes: number): Promise<unknown> {
    this.#haveExtrasChanged = false;
    this.areExtrasPostponed = !this.#options.machine.extras.isKnown;
    if (this.areExtrasPostponed) return undefined;

    const songBytes = [unconvertedBytes, ...this.#lacking.values()].filter((bytes) => bytes > 0);
    const { lacking, hasMadeRoom, error } = await new ExtrasRound(bench, this.#options).run(songBytes);
    this.#lackingExtras = lacking;
    if (hasMadeRoom) this.retry();
    return error;
  }

  /** The further space that the skipped files need. It is at least 1 if there are any, so the disk counts as full. */
  #shortfallBytes(unconvertedBytes: number): number {
    const lackingBytes = [...this.#lacking.values()].reduce((sum, bytes) => sum + bytes, 0);
    const skippedBytes = Math.max(unconvertedBytes, lackingBytes);
    return skippedBytes > 0 ? Math.max(1, skippedBytes - this.roomBytes) : 0;
  }

  #scheduleRetry(): void {
    const waiting = this.#lacking.size + this.#incomplete.size + this.#lackingExtras;
    if (waiting === 0 && this.#isConverted) return;
    const waitMs = Math.max(RETRY_MS, waiting * RETRY_MS_PER_SONG);
    if (this.#retryAt === Infinity) this.#retryAt = this.#options.clock.now() + waitMs;
    this.#task.runWithin(waitMs);
  }

  /** Removes the songs for this catch-up from the lists of pending work. The catch-up puts back those that fail. */
  #takeSongsToCompare(library: Library, isRetry: boolean): SongId[] {
    const songs = new Set(this.#changedSongs);
    if (this.#mustCompareAll || this.backup.isIndexLost)
      for (const { id } of library.encodings(() => true)) songs.add(id);

    this.#changedSongs.clear();
    this.#mustCompareAll = false;
    if (isRetry) this.#retryAt = Infinity;

    for (const waiting of [this.#lacking, this.#incomplete]) {
      if (isRetry) for (const song of waiting.keys()) songs.add(song);
      for (const song of songs) waiting.delete(song);
    }
    return [...songs];
  }

  /** Makes the next run inspect, clean up and compare everything, so that it starts from what is on the disk. */
  #handleFailure(error: unknown): void {
    this.#inspectedAt = -Infinity;
    this.#isPrepared = false;
    this.#mustCompareAll = true;

    if (isDiskFull(error)) this.neededBytes ||= Math.max(1, -this.roomBytes);
    else if (!this.#isInterruption(error)) this.#reportError(error);
    this.#options.onAway();
  }

  /** A disk is not failing just because it was pulled, closed, or paused for a music folder inside it. */
  #isInterruption(error: unknown): boolean {
    return error instanceof DiskAway || codeOf(error) === 'CLOSED' || this.isShared;
  }

  #reportError(error: unknown): void {
    // The reason is shown to the whole house, so it names no path.
    const reason = reasonOf(error) ?? DISK_FAILURES.unknown;
    if (reason !== this.error) this.#options.log('trouble', { what: diskProblem('back up to', this.root, error) });
    this.error = reason;
  }
}
