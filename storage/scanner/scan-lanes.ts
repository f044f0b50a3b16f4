// Works through the new and changed files, and counts the progress. Each device starts with one lane, which reads one
// batch at a time. It gets more lanes only while the CPU is the bottleneck, since two readers slow a spinning disk down.
import type { Clock, Millis } from '../../lib/time.ts';
import type { SeenFile } from './folders/folder.ts';
import { BATCH_FILES_MAX, ScanQueue } from './scan-queue.ts';

/** Batches start this small and then double, so that the first songs show quickly. */
const FIRST_BATCH_FILES = 8;
const EMPTY = { filesDone: 0, filesTotal: 0, bytesDone: 0, bytesTotal: 0 };

export interface ReadProgress {
  readonly scanning: boolean;
  /** Of the files to be read since the scanner was last idle. */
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
  /** Never rejects. */
  readonly read: (files: readonly SeenFile[]) => Promise<{ readonly isDiskBound: boolean }>;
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

  constructor(options: ScanLanesOptions) {
    this.#options = options;
  }

  get isBusy(): boolean {
    return this.#running.size > 0;
  }

  get progress(): ReadProgress {
    const scanning = this.isBusy;
    const seconds = (this.#options.clock.now() - this.#since) / 1000;
    const { filesDone, filesTotal, bytesDone, bytesTotal } = this.#counts;
    // Small files cost their opening, large ones their bytes: the mean of both is a fair guess.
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
    for (const device of this.#queue.devices()) if (this.#lanesOf(device) === 0) this.#startLane(device);
    this.#options.onChange();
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
      this.#options.onChange();
    });
    this.#running.add(lane);
  }

  async #runLane(device: number): Promise<void> {
    this.#lanesByDevice.set(device, this.#lanesOf(device) + 1);
    for (;;) {
      const files = this.#queue.take(device, Math.min(BATCH_FILES_MAX, FIRST_BATCH_FILES + this.#counts.filesDone));
      if (files.length === 0) break;
      const { isDiskBound } = await this.#options.read(files);
      this.#counts.filesDone += files.length;
      for (const { sizeBytes } of files) this.#counts.bytesDone += sizeBytes;
      const wanted = isDiskBound ? 1 : this.#options.lanesMax();
      if (this.#lanesOf(device) > wanted) break;
      if (this.#lanesOf(device) < wanted) this.#startLane(device);
    }
    this.#lanesByDevice.set(device, this.#lanesOf(device) - 1);
  }
}
