// Verifies all files slowly in the background, about once a month. It gives way to anything that people are doing,
// and continues with the same file later, also after a restart.
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { type Clock, type Millis, sleep } from '../../lib/time.ts';
import { unlessAborted } from '../sharing/waiting.ts';
import type { Progress, ProgressStore } from './progress-store.ts';
import type { Item, StoredAudio } from './stored-audio.ts';

export const PERIOD_MS: Millis = 30 * 86_400_000;
/** The check waits this long after the program starts, which has work of its own then, and after a pause. */
export const DELAY_MS: Millis = 20 * 60_000;
/** Timers pause while a computer sleeps, so the date is checked this often. */
export const IDLE_MS: Millis = 6 * 3_600_000;
/** 8 MB/s is a small part of what a hard disk can read, and covers a terabyte in 35 hours. */
export const BYTES_PER_MS = 8_000;
/** Asking for the power source starts a program on some systems. */
const BATTERY_MS: Millis = 60_000;
/** A disk that is away gets an hour to return. Then its files are skipped, so that the others are still checked. */
const AWAY_WAITS_MAX = 3;
/** For this long, a first scan counts as the check of the originals. Copies are still checked, because nothing else
 *  reads them back. */
export const FIRST_SCAN_COUNTS_MS: Millis = 7 * 86_400_000;

export type PauseReason = 'music' | 'scan' | 'battery';
/** `waiting` is for a disk that is away or busy with copying, and is reported as idle. */
type Pause = PauseReason | 'waiting';

export interface MonthlyCheckOptions {
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly audio: Pick<StoredAudio, 'after' | 'hasOriginals' | 'verify'>;
  readonly store: Pick<ProgressStore, 'load' | 'save'>;
  readonly isOn: () => boolean;
  /** Asked before each file and after each block. */
  readonly busyWith: () => Exclude<PauseReason, 'battery'> | undefined;
  /** Whether songs are being backed up or copied. Asked before each file. */
  readonly isCopying: () => Promise<boolean>;
  readonly isOnBattery: () => Promise<boolean>;
  readonly onError: (error: unknown) => void;
}

export class MonthlyCheck {
  readonly #options: MonthlyCheckOptions;
  readonly #task: Task;
  #progress: Progress = {};
  #state: 'idle' | 'running' | PauseReason = 'idle';
  #awayWaits = 0;
  #batteryCheckedAt: Millis = -Infinity;

  constructor(options: MonthlyCheckOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('verification', { kind: 'verification', repeatMs: IDLE_MS, onError }, (signal) =>
      this.#run(signal),
    );
  }

  get state(): 'idle' | 'running' | PauseReason {
    return this.#state;
  }

  get finished(): Progress['finished'] {
    return this.#progress.finished;
  }

  /** Call this before the scanner starts. */
  async load(): Promise<void> {
    const { audio, clock, store } = this.#options;
    this.#progress = await store.load();
    if (!this.finished && !(await audio.hasOriginals()))
      await this.#save({ ...this.#progress, firstScanAtMs: Math.round(clock.wall()) });
  }

  /** Does nothing while the check is turned off. */
  start(): void {
    if (this.#options.isOn()) this.#task.runWithin(DELAY_MS);
  }

  async stop(): Promise<void> {
    this.#state = 'idle';
    await this.#task.cancel();
  }

  /** All files have just been verified, so the next pass is due in a month. */
  finish(skipped: number): Promise<void> {
    if (this.#state !== 'running') this.#state = 'idle';
    this.#awayWaits = 0;
    return this.#save({ finished: { atMs: Math.round(this.#options.clock.wall()), skipped } });
  }

  async #run(signal: AbortSignal): Promise<void> {
    let pause: Pause | undefined;
    try {
      if (!this.#isDue) return;
      this.#state = 'running';
      pause = await this.#pass(signal);
      if (pause && !signal.aborted) this.#task.runWithin(DELAY_MS);
    } finally {
      this.#state = pause === undefined || pause === 'waiting' || signal.aborted ? 'idle' : pause;
    }
  }

  /** A time far in the future was recorded by a wrong clock, and must not put the check off. */
  get #isDue(): boolean {
    const { finished, current } = this.#progress;
    if (current || !finished) return true;
    return Math.abs(this.#options.clock.wall() - finished.atMs) >= PERIOD_MS;
  }

  /** @returns why it was paused; undefined if it has reached the end */
  async #pass(signal: AbortSignal): Promise<Pause | undefined> {
    const { audio, busyWith, clock, isCopying } = this.#options;
    const { firstScanAtMs = -Infinity } = this.#progress;
    const isJustScanned = Math.abs(clock.wall() - firstScanAtMs) < FIRST_SCAN_COUNTS_MS;
    let skipped = this.#progress.current?.skipped ?? 0;

    // During a scan or a backup, the list of files may still be incomplete.
    const busy = busyWith();
    if (busy) return busy;
    if (await isCopying()) return 'waiting';

    for await (const item of audio.after(this.#progress.current?.last)) {
      signal.throwIfAborted();
      if (isJustScanned && item.kind === 'original') continue;
      if (await isCopying()) return 'waiting';

      const verdict = (await this.#pauseReason()) ?? (await this.#verify(item, signal));
      if (verdict === 'music' || verdict === 'scan' || verdict === 'battery') return verdict;
      if (verdict === 'away' && this.#awayWaits++ < AWAY_WAITS_MAX) return 'waiting';

      if (verdict !== 'read') skipped += 1;
      await this.#save({ ...this.#progress, current: { last: item, skipped } });
    }

    await this.finish(skipped);
    return undefined;
  }

  async #pauseReason(): Promise<PauseReason | undefined> {
    const { clock, busyWith, isOnBattery } = this.#options;
    if (clock.now() - this.#batteryCheckedAt >= BATTERY_MS) {
      if (await isOnBattery()) return 'battery';
      this.#batteryCheckedAt = clock.now();
    }
    return busyWith();
  }

  /** A pause closes the file, so that its disk can be ejected. It is read from its start next time. */
  async #verify(item: Item, signal: AbortSignal): Promise<'read' | 'skipped' | 'away' | PauseReason> {
    const { clock, audio, busyWith } = this.#options;
    let pause: PauseReason | undefined;
    try {
      const verifying = audio.verify(item, async (bytes) => {
        await sleep(clock, bytes / BYTES_PER_MS, signal);
        pause = busyWith();
        if (pause) throw new Error('paused');
      });
      const verdict = await unlessAborted(verifying, signal);
      if (verdict === 'away') return verdict;
      if (verdict === 'intact') this.#awayWaits = 0;
      return verdict === 'intact' || verdict === 'damaged' || verdict === 'absent' ? 'read' : 'skipped';
    } catch (error) {
      if (pause) return pause;
      throw error;
    }
  }

  #save(progress: Progress): Promise<void> {
    this.#progress = progress;
    return this.#options.store.save(progress);
  }
}
