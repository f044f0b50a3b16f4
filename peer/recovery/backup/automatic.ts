// A backup of the user data is saved in the data folder once a day, and older ones are thinned out.
import { basename, join } from 'node:path';
import type { Readable } from 'node:stream';
import type { BackupsJson } from '../../../lib/api/recovery.ts';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readdir, rm, stat } from '../../../storage/gate/fs.ts';

/** Captures the date and the optional number of `spotify-peer-DATE.NUMBER.jsonl.gz`. */
const NAME = /^spotify-peer-(\d{4}-\d\d-\d\d)(?:\.(\d{1,16}))?\.jsonl\.gz$/;
/** The name of a backup's file while it is being written. */
export const UNFINISHED = 'unfinished';
const WEEK_MS: Millis = 7 * 86_400_000;
const DAILY_KEPT = 3;
const WEEKLY_KEPT = 4;
/** The first backup waits until a start and its sync are over. */
const FIRST_MS: Millis = 300_000;
export const CHECK_MS: Millis = 3_600_000;

/** @param person whose data it holds, unless it is everyone's */
export function backupName(at: WallClock, person?: string): string {
  const whose = person === undefined ? '' : `${person.replace(/[^\p{L}\p{M}\p{N}-]/gu, '_')}-`;
  return `spotify-peer-${whose}${new Date(at).toISOString().slice(0, 10)}.jsonl.gz`;
}

/** A number orders backups whatever the clock says, and keeps a new one from being renamed over that day's last one. */
export const numbered = (name: string, number: number): string => name.replace('.', `.${number}.`);
export const numberOf = (path: string): number => Number(NAME.exec(basename(path))?.[2] ?? 0);
const dayOf = (path: string): WallClock => Date.parse(NAME.exec(basename(path))?.[1] ?? '');

export const backupsFolder = (dataFolder: string): string => join(dataFolder, 'backups');

/** The names of the automatic backups in a folder, the latest first. */
export async function backupsIn(folder: string): Promise<string[]> {
  return datedAmong(await readdir(folder).catch(() => []));
}

/** The paths that are named like automatic backups, the latest first. */
export const datedAmong = (paths: readonly string[]): string[] =>
  paths.filter((path) => NAME.test(basename(path))).sort((a, b) => numberOf(b) - numberOf(a) || dayOf(b) - dayOf(a));

/** The backups to keep: one for each of the latest few days, and the first of each of the latest weeks.
 *  @param all the latest first */
function keptOf(all: readonly string[]): ReadonlySet<string> {
  const names = all.filter((name) => name === all.find((other) => Object.is(dayOf(other), dayOf(name))));
  const byWeek = new Map(names.map((name) => [Math.floor(dayOf(name) / WEEK_MS), name]));
  // A restore may be reading the backup that has just been replaced.
  return new Set([...all.slice(0, 2), ...names.slice(0, DAILY_KEPT), ...[...byWeek.values()].slice(0, WEEKLY_KEPT)]);
}

/** Saves a backup, and then thins out the older ones in its folder, except the `needed` one. */
export async function saveDated(
  backup: Readable,
  { folder, name, needed }: { folder: string; name: string; needed?: string | null | undefined },
): Promise<void> {
  try {
    await makeFolder(folder);
    await saveFile(join(folder, name), backup, { temporary: join(folder, UNFINISHED) });
  } finally {
    backup.destroy();
  }
  const names = await backupsIn(folder);
  const kept = keptOf(names);
  for (const old of names)
    if (old !== name && old !== needed && !kept.has(old)) await rm(join(folder, old), { force: true });
}

export interface AutomaticBackupsOptions {
  readonly folder: string;
  readonly clock: Clock;
  readonly tasks: Tasks;
  /** Resolves to undefined if there is no user data, or if it can't be trusted. */
  readonly create: () => Promise<Readable | undefined>;
  /** The name of a backup that must stay, however old it is. */
  readonly needed?: () => string | null | undefined;
  readonly onError: (error: unknown) => void;
}

export class AutomaticBackups {
  readonly #options: AutomaticBackupsOptions;
  readonly #task: Task;

  constructor(options: AutomaticBackupsOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('daily backup', { kind: 'backups', repeatMs: CHECK_MS, mayHang: true, onError }, () =>
      this.saveToday(),
    );
  }

  start(): void {
    this.#task.runWithin(FIRST_MS);
  }

  /** Does nothing if today's backup exists. */
  async saveToday(): Promise<void> {
    const { folder, clock, create, needed } = this.#options;
    const name = backupName(clock.wall());
    const backup = (await this.#names()).includes(name) ? undefined : await create();
    if (backup) await saveDated(backup, { folder, name, needed: needed?.() });
  }

  async list(): Promise<BackupsJson> {
    return Promise.all(
      (await this.#names()).map(async (name) => {
        const path = join(this.#options.folder, name);
        const { mtimeMs, size } = await stat(path);
        return { name, path, createdAtMs: Math.round(mtimeMs), bytes: size };
      }),
    );
  }

  /** @throws PeerError NOT_FOUND */
  async pathOf(name: string): Promise<string> {
    if (!(await this.#names()).includes(name)) throw new PeerError('NOT_FOUND', 'there is no such automatic backup');
    return join(this.#options.folder, name);
  }

  #names(): Promise<string[]> {
    return backupsIn(this.#options.folder);
  }
}
