// Works through the new and changed files, and counts the progress. A lane is a loop that reads one batch at a time
// from one device (a file system). Each device starts with one lane, and gets more only while the CPU is the
// bottleneck, since two readers slow a spinning disk down. Files that a search has asked for are read first.
import { SCAN_SEARCHES_AT_ONCE } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { SeenFile } from './folders/folder.ts';
import { BATCH_BYTES_MAX, BATCH_FILES_MAX, ScanQueue } from './scan-queue.ts';
import { findWaiting } from './search/find-waiting.ts';
import { RequestedFiles } from './search/requested-files.ts';
import { WaitingNames } from './search/waiting-names.ts';

/** Batches start this small and then double, so that the first songs show quickly. */
const FIRST_BATCH_FILES = 8;
const FIRST_BATCH_BYTES = 8 * 2 ** 20;
/** A requested file waits for the batch that is being read, so a slow disk gets batches that take about this long. */
const BATCH_MS: Millis = 400;
/** The lowest limit for a batch's size, because a batch of tiny files says nothing about the disk's speed. */
const BATCH_BYTES_MIN = 64 * 2 ** 10;
/** With more than this left to hash, the tags of waiting files are read ahead, so that searches can find them. */
const LONG_SCAN_BYTES = 256 * 2 ** 20;
const READ_AHEAD_FILES = 16;
/** Reading ahead takes this many turns for each batch that is hashed. */
const READ_AHEAD_TURNS = 3;
const EMPTY = { filesDone: 0, filesTotal: 0, bytesDone: 0, bytesTotal: 0 };

/** A search can wait for nothing, for the best matching file, or for its whole folder. */
export const SCAN_WAITS = ['nothing', 'file', 'folder'] as const;
export type ScanWait = (typeof SCAN_WAITS)[number];

export interface ReadProgress {
  readonly scanning: boolean;
  /** These four counts cover the files that were added since the scanner was last idle. */
  readonly filesDone: number;
  readonly filesTotal: number;
  readonly bytesDone: number;
  readonly bytesTotal: number;
  readonly filesPerSecond: number;
  readonly secondsLeft: number | null;
}

export interface ScanLanesOptions {
  readonly clock: Pick<Clock, 'now'>;
  /** The most lanes that one device may have at the moment. */
  readonly lanesMax: () => number;
  /** Scans a batch, and says whether the disk was the bottleneck. Never rejects. */
  readonly read: (files: readonly SeenFile[]) => Promise<{ readonly isDiskBound: boolean }>;
  /** The names in each file's tags. Never rejects. */
  readonly readNames: (files: readonly SeenFile[]) => Promise<readonly (readonly string[])[]>;
  /** A file's path below its music folder. */
  readonly nameOf: (path: string) => string;
  /** Called when `isUrgent` may have changed. */
  readonly onUrgency: () => void;
  /** Called when files have been added, and when a lane has ended. */
  readonly onChange: () => void;
}

export class ScanLanes {
  readonly #options: ScanLanesOptions;
  readonly #queue = new ScanQueue();
  readonly #running = new Set<Promise<void>>();
  readonly #lanesByDevice = new Map<number, number>();
  #counts = { ...EMPTY };
  #since: Millis = 0;
  readonly #reading = new Set<SeenFile>();
  readonly #isWaiting = (file: SeenFile): boolean => this.#queue.get(file.path) === file;
  readonly #isUnread = (file: SeenFile): boolean => this.#isWaiting(file) || this.#reading.has(file);
  readonly #names: WaitingNames;
  readonly #requested = new RequestedFiles(this.#isUnread);
  /** Called after each batch, for the searches that are waiting. */
  readonly #waiters = new Set<() => void>();
  #searches = 0;

  constructor(options: ScanLanesOptions) {
    this.#options = options;
    this.#names = new WaitingNames({ nameOf: options.nameOf, isWaiting: this.#isWaiting });
  }

  /** Whether somebody is waiting for the first result of a search. */
  get isUrgent(): boolean {
    return this.#requested.isUrgent;
  }

  get isBusy(): boolean {
    return this.#running.size > 0;
  }

  get progress(): ReadProgress {
    const scanning = this.isBusy;
    const seconds = (this.#options.clock.now() - this.#since) / 1000;
    const { filesDone, filesTotal, bytesDone, bytesTotal } = this.#counts;
    // Small files take time to open and large ones to read, so this averages the estimates by files and by bytes.
    const totalPerDone = (filesTotal / filesDone + bytesTotal / Math.max(1, bytesDone)) / 2;
    return {
      ...this.#counts,
      scanning,
      filesPerSecond: scanning && seconds > 0 ? filesDone / seconds : 0,
      secondsLeft: scanning && filesDone > 0 ? (totalPerDone - 1) * seconds : null,
    };
  }

  isQueued({ path, mtimeMs, sheetStamp, companionStamp }: SeenFile): boolean {
    const queued = this.#queue.get(path);
    return queued?.mtimeMs === mtimeMs && queued.sheetStamp === sheetStamp && queued.companionStamp === companionStamp;
  }

  add(files: readonly SeenFile[]): void {
    if (files.length === 0) return;
    if (!this.isBusy) {
      this.#counts = { ...EMPTY };
      this.#since = this.#options.clock.now();
    }
    for (const { path, sizeBytes } of files) {
      if (this.#queue.get(path) !== undefined) continue;
      this.#counts.filesTotal += 1;
      this.#counts.bytesTotal += sizeBytes;
    }
    this.#queue.add(files);
    this.#names.add(files);
    for (const device of this.#queue.devices()) if (this.#lanesOf(device) === 0) this.#startLane(device);
    this.#options.onChange();
  }

  /** Reads the files that match a search next. @returns the awaited files, once they are read or `signal` aborts */
  async readFirst(query: string, wait: ScanWait, signal: AbortSignal): Promise<readonly SeenFile[]> {
    if (!this.isBusy || this.#searches >= SCAN_SEARCHES_AT_ONCE) return [];

    // An open page repeats its search whenever songs arrive, which must not push a later search back.
    if (wait === 'nothing' && this.#requested.has(query)) return [];

    this.#searches += 1;
    try {
      const folders = await findWaiting(query, this.#names, this.#isUnread);
      const [best] = folders;
      if (!best) return [];
      this.#requested.add(query, folders);
      this.#options.onUrgency();

      const awaited = { nothing: [], file: best.slice(0, 1), folder: best }[wait];
      await this.#untilRead(awaited, signal);
      return awaited.filter((file) => !this.#isUnread(file));
    } finally {
      this.#searches -= 1;
    }
  }

  #untilRead(files: readonly SeenFile[], signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!signal.aborted && files.some(this.#isUnread)) return;
        this.#waiters.delete(check);
        signal.removeEventListener('abort', check);
        resolve();
      };
      this.#waiters.add(check);
      signal.addEventListener('abort', check);
      check();
    });
  }

  remove(path: string): void {
    this.#queue.remove(path);
  }

  /** Empties the queue. @returns the files that were waiting */
  clear(): SeenFile[] {
    const dropped = this.#queue.clear();
    for (const { sizeBytes } of dropped) {
      this.#counts.filesTotal -= 1;
      this.#counts.bytesTotal -= sizeBytes;
    }
    return dropped;
  }

  async idle(): Promise<void> {
    while (this.isBusy) await Promise.all(this.#running);
  }

  #lanesOf(device: number): number {
    return this.#lanesByDevice.get(device) ?? 0;
  }

  #startLane(device: number): void {
    const lane = this.#runLane(device).then(() => {
      this.#running.delete(lane);
      if (!this.isBusy) this.#names.clear();
      this.#batchEnded();
      this.#options.onChange();
    });
    this.#running.add(lane);
  }

  async #runLane(device: number): Promise<void> {
    const { clock, lanesMax } = this.#options;
    this.#lanesByDevice.set(device, this.#lanesOf(device) + 1);

    for (let bytesMax = FIRST_BATCH_BYTES; ;) {
      const files = this.#takeBatch(device, bytesMax);
      if (files.length === 0) break;

      const begun = clock.now();
      const { isDiskBound } = await this.#read(files);
      const bytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      this.#counts.filesDone += files.length;
      this.#counts.bytesDone += bytes;
      bytesMax = batchBytesAfter(bytes, clock.now() - begun);

      const wanted = isDiskBound ? 1 : lanesMax();
      if (this.#lanesOf(device) > wanted) break;
      if (this.#lanesOf(device) < wanted) this.#startLane(device);
      await this.#readAhead(device);
    }

    this.#lanesByDevice.set(device, this.#lanesOf(device) - 1);
  }

  #nextRequested(device: number): SeenFile | undefined {
    return this.#requested.next((file) => file.device === device && this.#isWaiting(file));
  }

  /** A requested file is read alone, so that it is listed at once and a later search can overtake its album. */
  #takeBatch(device: number, bytesMax: number): SeenFile[] {
    const requested = this.#nextRequested(device);
    if (requested) {
      this.#queue.remove(requested.path);
      return [requested];
    }
    return this.#queue.take(device, Math.min(BATCH_FILES_MAX, FIRST_BATCH_FILES + this.#counts.filesDone), bytesMax);
  }

  async #read(files: readonly SeenFile[]): Promise<{ readonly isDiskBound: boolean }> {
    for (const file of files) this.#reading.add(file);
    const result = await this.#options.read(files);
    for (const file of files) this.#reading.delete(file);

    this.#batchEnded();
    return result;
  }

  #batchEnded(): void {
    this.#options.onUrgency();
    for (const check of this.#waiters) check();
  }

  async #readAhead(device: number): Promise<void> {
    for (let turn = 0; turn < READ_AHEAD_TURNS; turn++) {
      const isLong = this.#counts.bytesTotal - this.#counts.bytesDone > LONG_SCAN_BYTES;
      const files =
        isLong && !this.#nextRequested(device) ? this.#names.takeForReadAhead(device, READ_AHEAD_FILES) : [];
      if (files.length === 0) return;

      const names = await this.#options.readNames(files);
      for (const [i, file] of files.entries()) this.#names.setTags(file, names[i] ?? []);
    }
  }
}

/** The size limit for the next batch, which takes about BATCH_MS at the speed of the last one. */
const batchBytesAfter = (bytes: number, tookMs: Millis): number =>
  Math.min(BATCH_BYTES_MAX, Math.max(BATCH_BYTES_MIN, (bytes * BATCH_MS) / Math.max(1, tookMs)));
