// Logs when many songs have been deleted at once, and when there isn't enough space for copies.
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { Log, Trouble } from '../../lib/log.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { CopiesApi } from './copies-api.ts';
import type { Trash } from './trash/trash.ts';

/** Gives a moved folder time to reappear, and a deletion time to finish. */
const DELAY_MS: Millis = 5_000;
const REPEAT_MS: Millis = 86_400_000;

export interface CopyWarningsOptions {
  readonly clock: Clock;
  readonly log: Log;
  readonly trash: Pick<Trash, 'massDeletion' | 'settled'>;
  readonly copies: Pick<CopiesApi, 'shortfall'>;
  /** Called when the shortfall has changed. */
  readonly onChange: () => void;
  readonly catalog: Catalog;
  readonly members: Members;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class CopyWarnings {
  readonly #options: CopyWarningsOptions;
  readonly #task: Task;
  #reportedMs = 0;
  #missingBytes: number | undefined;
  #shortfallAt: Millis = -Infinity;

  constructor(options: CopyWarningsOptions) {
    this.#options = options;
    const onError = options.trouble('cannot check the copies');
    this.#task = options.tasks.add('warnings', { delayMs: DELAY_MS, mayHang: true, onError }, () => this.#check());
    options.catalog.onChange(() => this.changed());
    options.members.on('change', () => this.changed());
  }

  changed(): void {
    this.#task.request();
  }

  async #check(): Promise<void> {
    const { clock, log, trash, copies, onChange } = this.#options;
    await trash.settled();

    const deletion = trash.massDeletion;
    if (deletion && deletion.atMs > this.#reportedMs) {
      this.#reportedMs = deletion.atMs;
      log('mass-deletion', { ...deletion });
    }

    const shortfall = await copies.shortfall();
    if (shortfall?.bytes !== this.#missingBytes) onChange();
    this.#missingBytes = shortfall?.bytes;

    if (!shortfall || this.#task.isStopped || clock.now() - this.#shortfallAt < REPEAT_MS) return;
    this.#shortfallAt = clock.now();
    log('shortfall', { ...shortfall });
  }
}
