// One run of a restore: fetches the planned files from their copies, and writes them into a folder.
import type { RestoreJson, RestoreProblemJson } from '../../lib/api/recovery.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { FileIds } from '../../lib/protocol/unreadable.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { songPathOf } from './file-names.ts';
import { type Plan, type PlannedFile, type Readers, type Source, sourceOf } from './restore-plan.ts';
import { Sidecars } from './sidecars.ts';
import { type Place, TargetFolder } from './target-folder.ts';

/** Each file begins with two round trips and ends with a sync, during which the others keep the network busy. */
const FILES_AT_ONCE = 6;

export interface RestoreJobOptions {
  readonly plan: Plan;
  readonly to: string;
  readonly isShared: boolean;
  /** Whether a music folder has this file. It is not written into a music folder again. */
  readonly isOnDisk: (file: FileIds) => Promise<boolean>;
  /** The parts of the current session, which may change during a long restore. */
  readonly session: () => Promise<{
    readonly catalog: Pick<Catalog, 'holdingsOf' | 'library'>;
    readonly sharing: Readers;
  }>;
  readonly nameOf: (peer: PeerId) => string;
}

interface Task extends Place {
  readonly planned: PlannedFile;
  readonly source: Source;
}

export class RestoreJob {
  /** Never rejects. */
  readonly finished: Promise<void>;
  readonly #options: RestoreJobOptions;
  readonly #target: TargetFolder;
  readonly #sidecars: Sidecars;
  readonly #stop = new AbortController();
  readonly #bytes: number;
  readonly #counts = { doneBytes: 0, restored: 0, existing: 0, missing: 0 };
  readonly #problems: RestoreProblemJson[] = [];
  /** Files whose computers could not be reached. They get a second try at the end. */
  readonly #postponed: Task[] = [];
  #state: RestoreJson['state'] = 'running';
  #error: string | null = null;

  constructor(options: RestoreJobOptions) {
    this.#options = options;
    this.#target = new TargetFolder(options.to);
    this.#sidecars = new Sidecars(this.#target);
    this.#bytes = options.plan.files.reduce((sum, { bytes }) => sum + bytes, 0);
    this.finished = this.#run();
  }

  get progress(): RestoreJson {
    const { plan, to, isShared } = this.#options;
    const sidecars = [...this.#sidecars.missing].map((path) => ({ path, reason: 'no-copy', computers: [] }) as const);
    const problems = this.#state === 'running' ? [] : [...this.#problems, ...sidecars];
    return {
      state: this.#state,
      error: this.#error,
      to,
      shared: isShared,
      songs: plan.files.length,
      bytes: this.#bytes,
      ...this.#counts,
      problems: problems.sort((a, b) => (a.path < b.path ? -1 : 1)),
    };
  }

  cancel(): Promise<void> {
    this.#stop.abort();
    return this.finished;
  }

  async #run(): Promise<void> {
    await this.#each(this.#tasks(), async (task) => {
      if (!(await this.#restore(task))) this.#postponed.push(task);
    });
    await this.#each(this.#retries(), async (task) => {
      if (!(await this.#restore(task))) this.#skip(task, task.source.readers ? 'no-copy' : 'offline');
    });
    this.#state = this.#error !== null ? 'failed' : this.#stop.signal.aborted ? 'cancelled' : 'done';
  }

  /** The workers share one generator, so the places are chosen in order. */
  async #each(tasks: AsyncGenerator<Task>, work: (task: Task) => Promise<void>): Promise<void> {
    const worker = async (): Promise<void> => {
      try {
        for (let next = await tasks.next(); !next.done && !this.#stop.signal.aborted; next = await tasks.next())
          await work(next.value);
      } catch (error) {
        if (this.#stop.signal.aborted) return;
        const isFull = ['ENOSPC', 'EDQUOT'].includes(codeOf(error) ?? '');
        this.#error = isFull ? `the disk containing ${this.#options.to} is full` : messageOf(error);
        this.#stop.abort();
      }
    };
    await Promise.all(Array.from({ length: FILES_AT_ONCE }, worker));
  }

  async #sourceOf(planned: PlannedFile): Promise<Source | undefined> {
    const { plan, session } = this.#options;
    return planned.source ?? sourceOf(planned, plan, (await session()).catalog);
  }

  async *#tasks(): AsyncGenerator<Task> {
    const { plan, isShared, isOnDisk } = this.#options;
    for (const planned of plan.files) {
      const source = await this.#sourceOf(planned);
      const name = source && songPathOf({ ...source.planned, suffix: source.description.suffix }, source.cueTracks);
      const place = name && (await this.#target.placeOf(name, source.description));
      if (place && (place.exists || !isShared || !(await isOnDisk(source.description)))) {
        yield { planned, source, ...place };
      } else {
        this.#counts[source ? 'existing' : 'missing'] += 1;
        this.#counts.doneBytes += planned.bytes;
      }
    }
  }

  /** Copies may have been made meanwhile. */
  async *#retries(): AsyncGenerator<Task> {
    for (const task of this.#postponed) {
      const source = await this.#sourceOf(task.planned);
      yield source?.description.file === task.source.description.file ? { ...task, source } : task;
    }
  }

  /** @returns false if the computers that have a copy could not be reached */
  async #restore(task: Task): Promise<boolean> {
    const { planned, source, path, exists } = task;
    const readers = source.readers ?? (await this.#options.session()).sharing;
    const { signal } = this.#stop;
    if (!exists && source.providers.length === 0) {
      this.#skip(task, 'no-copy');
      return true;
    }
    if (!exists && !source.providers.some((peer) => readers.sources.reaches(peer))) return false;
    const release = readers.sources.use(source);
    try {
      if (!exists && !(await this.#write(task, readers))) return false;
      await this.#sidecars.restore(path, source, (id) => readers.companions.read(id, source.planned, signal));
    } finally {
      release();
    }
    this.#counts[exists ? 'existing' : 'restored'] += 1;
    this.#counts.doneBytes += planned.bytes;
    if (source.description.file !== planned.file) this.#problems.push({ path, reason: 'other-tags', computers: [] });
    return true;
  }

  async #write({ source: { description: file }, path }: Task, { files }: Readers): Promise<boolean> {
    const contents = files.open({ file, start: 0, end: sizeOf(file), isUncached: true, signal: this.#stop.signal });
    try {
      await this.#target.write(path, contents, file.details.changedMs);
      return true;
    } catch (error) {
      if (codeOf(error) === 'SONG_UNAVAILABLE') return false;
      throw error;
    }
  }

  #skip({ planned, source, path }: Task, reason: 'no-copy' | 'offline'): void {
    const computers = (reason === 'offline' ? source.providers : []).map(
      (peer) => this.#options.nameOf(peer) || shortId(peer),
    );
    this.#problems.push({ path, reason, computers });
    this.#counts.missing += 1;
    this.#counts.doneBytes += planned.bytes;
  }
}
