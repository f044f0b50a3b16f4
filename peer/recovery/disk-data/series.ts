// Finds and ranks the series of backups on a disk. A series is a folder that one database writes, in one network.
import { basename, dirname, join } from 'node:path';
import { ignoreMissing, readConverted, USER_DATA } from '../../../storage/backup-disk/layout.ts';
import { readdir } from '../../../storage/gate/fs.ts';
import { backupsFolder, datedAmong } from '../backup/automatic.ts';
import { type Contents, readContents } from '../backup/contents.ts';
import { checkHeader, type Header, SERIES_NAME } from '../backup/file.ts';

type Summary = Pick<Header, 'createdAtMs' | 'series'> & Partial<Pick<Contents, 'persons'>>;
type Latest<Read> = Read & { readonly path: string; readonly seriesName: string };

export const itemsIn = ({ persons = [] }: Summary): number => persons.reduce((sum, { items }) => sum + items, 0);
export const rankOf = (backup: Summary | undefined): number => backup?.series?.rank ?? 0;

/** Orders by rank, then by size, then by date. Backups from before release 0.6 have no rank, and their size comes
 *  before their date because the latest may be of a new installation. */
export const bestFirst = (a: Summary, b: Summary): number =>
  rankOf(b) - rankOf(a) || itemsIn(b) - itemsIn(a) || b.createdAtMs - a.createdAtMs;

export class SeriesReader {
  readonly unreadable: string[] = [];

  async namesIn(folder: string): Promise<string[]> {
    const names = readdir(folder).catch(ignoreMissing);
    return (await names.catch(() => void this.unreadable.push(folder))) ?? [];
  }

  async seriesIn(folder: string, network = ''): Promise<string[]> {
    const names = await this.namesIn(folder);
    return names.flatMap((name) => (SERIES_NAME.test(name) && name.startsWith(network) ? join(folder, name) : []));
  }

  /** The series that belong to a folder of copies. */
  seriesBeside(cache: string): Promise<string[]> {
    return this.seriesIn(backupsFolder(dirname(cache)), basename(cache));
  }

  /** The series of a backup, including those that are still in the folders of release 0.4 or 0.5 that it replaces. */
  async seriesOf(root: string): Promise<string[]> {
    const folders = await this.seriesIn(join(root, USER_DATA));
    for (const cache of await readConverted(root).catch(() => [])) folders.push(...(await this.seriesBeside(cache)));
    return folders;
  }

  /** Each series' latest backup that `read` accepts, the best first. A half-moved series is in two folders. */
  async latestIn<Read extends Summary>(
    folders: readonly string[],
    read: (path: string) => Promise<Read>,
  ): Promise<Latest<Read>[]> {
    const paths: string[] = [];
    for (const folder of folders) for (const name of await this.namesIn(folder)) paths.push(join(folder, name));

    const latest = new Map<string, Latest<Read>>();
    for (const path of datedAmong(paths)) {
      const seriesName = basename(dirname(path));
      if (latest.has(seriesName)) continue;
      const found = await read(path).catch(() => void this.unreadable.push(path));
      if (found) latest.set(seriesName, { ...found, path, seriesName });
    }
    return [...latest.values()].sort(bestFirst);
  }

  /** The backup that a restore would choose. */
  async bestOf(root: string): Promise<Latest<Summary> | undefined> {
    const folders = await this.seriesOf(root);
    const [best] = await this.latestIn(folders, checkHeader);
    return rankOf(best) > 0 ? best : (await this.latestIn(folders, readContents))[0];
  }
}

export interface Standing {
  readonly rank: number;
  /** The series that a restore would choose instead, because this database lacks its data. */
  readonly outrankedBy?: string;
}

/** Ranks a series' next backup. It comes first only if it includes the one that comes first now.
 *  @param tryInclude compares the data itself, for a backup that `includes` doesn't cover */
export async function standingOn(
  root: string,
  own: string,
  includes: Record<string, number>,
  tryInclude: (best: Latest<Summary>) => Promise<boolean>,
): Promise<Standing> {
  const reader = new SeriesReader();
  const best = await reader.bestOf(root);
  // A series that can't be read now may be readable later.
  if (!best) return { rank: reader.unreadable.length > 0 ? -1 : 1 };

  const { seriesName, series } = best;
  if (series && seriesName === own) return { rank: series.rank };

  // The second half of a series' name is the id of the database that wrote it.
  const isOwnOldSeries = !series && seriesName.split('-')[1] === own.split('-')[1];
  const isRecorded = isOwnOldSeries || (includes[seriesName] ?? 0) >= (series?.includes[seriesName] ?? 1);
  const isIncluded = isRecorded || (await tryInclude(best).catch(() => false));
  return isIncluded ? { rank: rankOf(best) + 1 } : { rank: Math.min(rankOf(best), 0) - 1, outrankedBy: seriesName };
}
