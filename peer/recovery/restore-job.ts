// Runs a restore, from the library's copies or from a backup disk.
import type { RestoreJson } from '../../lib/api/recovery.ts';
import { type Clock, systemClock } from '../../lib/time.ts';
import { TimeLeft } from '../../lib/time-left.ts';
import { eachAtOnce } from './disk-contents.ts';
import type { Problems } from './problems.ts';
import { failureText } from './target-folder.ts';
import { withTypedFolders } from './writable-folder.ts';

/** Each file begins with a wait for its source and ends with a sync, during which the others keep the source busy. */
const FILES_AT_ONCE = 6;

/** `skipped`: the file turned out not to belong in the restore. A function is a second try, which runs at the end. */
export type FileResult = 'restored' | 'existing' | 'missing' | 'skipped' | (() => Promise<FileResult>);

export interface CountedFile {
  readonly bytes: number;
  readonly isSong: boolean;
  /** Files with the same audio have the same value. */
  readonly song: string;
}

export interface RestoreFile extends CountedFile {
  readonly restore: () => Promise<FileResult>;
}

export interface RestoreSource {
  /** Its `songs` and `bytes` are only used until the files are listed. */
  readonly summary: Pick<
    RestoreJson,
    'to' | 'shared' | 'songs' | 'bytes' | 'extraFiles' | 'unverified' | 'namesWithheld'
  >;
  /** The folders whose disks may hang. */
  readonly folders: readonly string[];
  readonly problems: Problems;
  /** Files are started in order, and each group is finished before the next one starts. */
  list(signal: AbortSignal): Promise<RestoreFile[][]>;
}

export function totalsOf(files: readonly CountedFile[]): { songs: number; bytes: number; extraFiles: number } {
  const songs = files.filter(({ isSong }) => isSong).map(({ song }) => song);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  return { songs: songs.length, bytes, extraFiles: songs.length - new Set(songs).size };
}

export class RestoreJob {
  /** Never rejects. */
  readonly finished: Promise<void>;
  readonly #source: RestoreSource;
  readonly #clock: Clock;
  readonly #stop = new AbortController();
  readonly #timeLeft = new TimeLeft();
  readonly #counts = { songs: 0, bytes: 0, doneBytes: 0, restored: 0, existing: 0, missing: 0 };
  readonly #postponed: RestoreFile[] = [];
  #state: RestoreJson['state'] = 'running';
  #error: string | null = null;

  constructor(source: RestoreSource, clock: Clock = systemClock) {
    this.#source = source;
    this.#clock = clock;
    this.#counts.songs = source.summary.songs;
    this.#counts.bytes = source.summary.bytes;
    // The folders may be on a disk that hangs. `withTypedFolders` makes calls to such a disk fail instead of waiting.
    this.finished = withTypedFolders(source.folders, () => this.#run());
  }

  get progress(): RestoreJson {
    const progress = { state: this.#state, error: this.#error, ...this.#source.summary, ...this.#counts };
    if (this.#state !== 'running') return { ...progress, problems: this.#source.problems.sorted };
    const secondsLeft = this.#timeLeft.seconds;
    return { ...progress, problems: [], ...(secondsLeft !== undefined && { secondsLeft }) };
  }

  cancel(): Promise<void> {
    this.#stop.abort();
    return this.finished;
  }

  async #run(): Promise<void> {
    const fail = (error: unknown): void => {
      if (!this.#stop.signal.aborted) this.#error = failureText(error, this.#source.summary.to);
      this.#stop.abort();
    };
    const groups = (await this.#source.list(this.#stop.signal).catch(fail)) ?? [];
    Object.assign(this.#counts, totalsOf(groups.flat()));
    this.#timeLeft.update(this.#clock.now(), this.#counts.bytes);
    for (const files of [...groups, this.#postponed])
      await eachAtOnce(files, (file) => this.#restore(file).catch(fail), FILES_AT_ONCE);
    this.#state = this.#error !== null ? 'failed' : this.#stop.signal.aborted ? 'cancelled' : 'done';
  }

  async #restore(file: RestoreFile): Promise<void> {
    if (this.#stop.signal.aborted) return;
    const result = await file.restore();
    if (typeof result === 'function') return void this.#postponed.push({ ...file, restore: result });
    if (result === 'skipped') this.#counts.songs -= Number(file.isSong);
    else this.#counts[result] += Number(file.isSong);
    this.#counts.doneBytes += file.bytes;
    this.#timeLeft.update(this.#clock.now(), this.#counts.bytes - this.#counts.doneBytes);
  }
}
