// Sees a scan through until every file that it found is stored and announced. A failure on the way, as on a full data
// disk, leaves the scan unfinished until a whole pass over the music folders has succeeded.
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { Millis } from '../../../lib/time.ts';

/** A pass lists every folder, so a failure that persists is retried less and less often. */
export const RETRY_MS = { first: 1_000, max: 600_000 };

export interface ScanCompletionOptions {
  readonly tasks: Tasks;
  /** Reads, stores and announces whatever is missing. @returns false if this computer is stopping */
  readonly pass: () => Promise<boolean>;
  /** Whether the database accepts writes. */
  readonly canSave: () => boolean;
  /** Called when a pass has ended, whether or not it has finished the scan, and when a finished scan is reopened. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

export class ScanCompletion {
  readonly #options: ScanCompletionOptions;
  readonly #task: Task;
  #isFinished = false;
  #hasPassed = false;
  #failures = 0;
  #retryMs: Millis = RETRY_MS.first;

  constructor(options: ScanCompletionOptions) {
    this.#options = options;
    this.#task = options.tasks.add('scan', { mayHang: true, onError: options.onError }, () => this.#run());
  }

  get isFinished(): boolean {
    return this.#isFinished;
  }

  /** Whether the first pass has ended, however it went. */
  get hasPassed(): boolean {
    return this.#hasPassed;
  }

  /** Starts a pass now, unless the scan is finished. */
  resume(): void {
    if (!this.#isFinished) void this.#task.runNow();
  }

  /** Call this when a file could not be stored or announced. */
  failed(): void {
    this.#failures += 1;
    this.#task.runWithin(this.#retryMs);
    if (!this.#isFinished) return;

    this.#isFinished = false;
    this.#options.onChange();
  }

  stop(): Promise<void> {
    return this.#task.stop();
  }

  async #run(): Promise<void> {
    const { pass, canSave, onChange, onError } = this.#options;
    if (this.#isFinished) return;
    // Reading would be in vain. The first pass is made anyway, because it also finds which folders are there.
    if (this.#hasPassed && !canSave()) return this.#task.runWithin(RETRY_MS.max);
    if (this.#hasPassed) this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS.max);

    const failuresBefore = this.#failures;
    try {
      if (!(await pass())) return;
    } catch (error) {
      this.failed();
      onError(error);
    }

    this.#hasPassed = true;
    this.#isFinished = this.#failures === failuresBefore;
    if (this.#isFinished) this.#retryMs = RETRY_MS.first;
    onChange();
  }
}
