// One run of a restore: fetches the planned files from their copies, and writes them into a folder.
import type { RestoreJson, RestoreProblemJson } from '../../lib/api/recovery.ts';
import { codeOf } from '../../lib/errors.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { FileIds } from '../../lib/protocol/unreadable.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { type Destination, NamedWriter } from './destinations.ts';
import { pathText, songPathOf } from './file-names.ts';
import { type Plan, type PlannedFile, type Readers, type Source, sourceOf } from './restore-plan.ts';
import { sidecarFactsOf, Sidecars } from './sidecars.ts';
import { type Contents, failureText, type Place, TargetFolder } from './target-folder.ts';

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
  /** Only if stored names are used. Resolves to undefined if the computers that have the names don't answer. */
  readonly destinationsOf?: ((source: Source) => Promise<readonly Destination[] | undefined>) | undefined;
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
  readonly #named = new NamedWriter();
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
    const sidecars = [...this.#sidecars.missing, ...this.#named.missingSidecars].map(
      (path) => ({ path, reason: 'no-copy', computers: [] }) as const,
    );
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
        this.#error = failureText(error, this.#options.to);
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
    const { plan, isShared, isOnDisk, destinationsOf } = this.#options;
    for (const planned of plan.files) {
      const source = await this.#sourceOf(planned);
      const name = source && songPathOf({ ...source.planned, suffix: source.description.suffix }, source.cueTracks);
      const place =
        name &&
        (destinationsOf
          ? { path: pathText(name), exists: false }
          : await this.#target.placeOf(name, source.description));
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
    const { planned, source, exists } = task;
    const readers = source.readers ?? (await this.#options.session()).sharing;
    if (!exists && source.providers.length === 0) {
      this.#skip(task, 'no-copy');
      return true;
    }
    if (!exists && !source.providers.some((peer) => readers.sources.reaches(peer))) return false;
    const { destinationsOf } = this.#options;
    const destinations = await destinationsOf?.(source);
    if (destinationsOf && !destinations) return false;
    if (destinations?.length === 0) {
      this.#skip(task, 'elsewhere');
      return true;
    }
    const release = readers.sources.use(source);
    try {
      const places = await this.#write(task, readers, destinations);
      this.#counts[places.every((place) => place.exists) ? 'existing' : 'restored'] += 1;
      this.#counts.doneBytes += planned.bytes;
      if (source.description.file !== planned.file)
        for (const { path } of places) this.#problems.push({ path, reason: 'other-tags', computers: [] });
      return true;
    } catch (error) {
      if (codeOf(error) === 'SONG_UNAVAILABLE') return false;
      throw error;
    } finally {
      release();
    }
  }

  async #write(task: Task, readers: Readers, destinations: readonly Destination[] | undefined): Promise<Place[]> {
    const { source, path, exists } = task;
    const { description: file } = source;
    const { changedMs } = file.details;
    const { signal } = this.#stop;
    const open = (): Contents => readers.files.open({ file, start: 0, end: sizeOf(file), isUncached: true, signal });
    const readCompanion = (id: string): Promise<Uint8Array> => readers.companions.read(id, source.planned, signal);
    if (!destinations) {
      if (!exists) await this.#target.write(path, open(), changedMs);
      await this.#sidecars.restore(path, sidecarFactsOf(source), readCompanion);
      return [task];
    }
    const song = { ...sidecarFactsOf(source), layout: file, pathFromTags: path, changedMs, open, readCompanion };
    const places: Place[] = [];
    for (const destination of destinations) places.push(await this.#named.write(song, destination));
    return places;
  }

  #skip({ planned, source, path }: Task, reason: 'no-copy' | 'offline' | 'elsewhere'): void {
    const computers = (reason === 'offline' ? source.providers : []).map(
      (peer) => this.#options.nameOf(peer) || shortId(peer),
    );
    this.#problems.push({ path, reason, computers });
    this.#counts.missing += 1;
    this.#counts.doneBytes += planned.bytes;
  }
}
