// Remembers the ignore files that withdrew songs at a start. Such a file may have been written for another program long
// ago, so people are told about it for as long as the copies of its songs are kept.
import { join } from 'node:path';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import type { Clock, WallClock } from '../../../lib/time.ts';
import { saveFile } from '../../../storage/files/durable.ts';
import { readFile } from '../../../storage/gate/fs.ts';

export interface IgnoreNotice {
  /** The ignore file. */
  readonly path: string;
  readonly songs: number;
  readonly atMs: WallClock;
}

const isNotice = (value: Partial<IgnoreNotice> | null): value is IgnoreNotice =>
  typeof value?.path === 'string' && Number.isSafeInteger(value.songs) && Number.isFinite(value.atMs);

export class IgnoreNotices {
  readonly #file: string;
  readonly #clock: Pick<Clock, 'wall'>;
  #notices: readonly IgnoreNotice[] = [];

  constructor(data: string, clock: Pick<Clock, 'wall'>) {
    this.#file = join(data, 'ignore-files.json');
    this.#clock = clock;
  }

  get recent(): IgnoreNotice[] {
    return this.#notices.filter(({ atMs }) => this.#clock.wall() - atMs < TRASH_KEPT_MS);
  }

  /** A missing or damaged file only costs the notices. */
  async load(): Promise<void> {
    const stored: unknown = await readFile(this.#file, 'utf8')
      .then(JSON.parse)
      .catch(() => undefined);
    if (Array.isArray(stored)) this.#notices = stored.filter(isNotice);
  }

  /** Replaces earlier notices of the same files, so a withdrawal that a crash interrupted isn't counted twice.
   *  @param withdrawn the number of songs, by ignore file */
  async add(withdrawn: ReadonlyMap<string, number>): Promise<void> {
    const atMs = this.#clock.wall();
    const others = this.recent.filter(({ path }) => !withdrawn.has(path));
    this.#notices = [...others, ...Array.from(withdrawn, ([path, songs]) => ({ path, songs, atMs }))];
    await saveFile(this.#file, JSON.stringify(this.#notices));
  }
}
