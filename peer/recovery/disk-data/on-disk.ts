// Finds the backups of user data on a backup disk. It only reads the disk.
import { isAbsolute, join, resolve } from 'node:path';
import type { BackupDiskJson, DiskBackupJson } from '../../../lib/api/backups.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { COPIES_FOLDER } from '../../../storage/cache/disk-note.ts';
import { readdir } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { housesOn } from '../disk/houses.ts';
import { backupsFolder, datedAmong } from '../backup/automatic.ts';
import { currentNameOf, readContents } from '../backup/contents.ts';

const SERIES = /^([0-9a-f]+)-[0-9a-f]{8}$/;

/** Lists the latest intact backup of each series, the best one to restore first. @throws PeerError BAD_USAGE, UNREADABLE */
export async function readBackupDisk(typed: string): Promise<BackupDiskJson> {
  const disk = expandHome(typed);
  if (!isAbsolute(disk)) throw new PeerError('BAD_USAGE', `'${typed}' is not a full path`);
  return withGate(resolve(disk), () => backupsOn(resolve(disk)));
}

async function backupsOn(disk: string): Promise<BackupDiskJson> {
  const houses = await housesOn(disk);
  const unreadable: string[] = [];
  const namesIn = (folder: string): Promise<string[]> =>
    readdir(folder).catch((error: unknown) => {
      if (!['ENOENT', 'ENOTDIR'].includes(codeOf(error) ?? '')) unreadable.push(folder);
      return [];
    });
  const latestIn = async (series: string, house: string): Promise<DiskBackupJson[]> => {
    for (const name of datedAmong(await namesIn(series))) {
      const path = join(series, name);
      const contents = await readContents(path).catch(() => void unreadable.push(path));
      if (!contents) continue;
      const { createdAtMs, persons, privateHouse, incompleteStations } = contents;
      return [
        {
          path,
          house,
          createdAtMs,
          hasMusic: houses.some(({ id }) => id === house),
          items: persons.reduce((sum, { items }) => sum + items, 0),
          people: persons.map(currentNameOf),
          isPrivate: privateHouse !== undefined,
          accounts: privateHouse?.accounts ?? [],
          incompleteStations,
        },
      ];
    }
    return [];
  };

  const backups: DiskBackupJson[] = [];
  for (const computer of ['.', ...(await namesIn(disk)).filter((name) => COPIES_FOLDER.test(name))]) {
    const folder = backupsFolder(join(disk, computer));
    for (const name of await namesIn(folder)) {
      const house = SERIES.exec(name)?.[1];
      if (house) backups.push(...(await latestIn(join(folder, name), house)));
    }
  }
  // Size counts before age, because the latest backup may be that of a new installation.
  const current = new Set(houses.flatMap(({ id, isFormer }) => (isFormer ? [] : id)));
  backups.sort(
    (a, b) =>
      Number(current.has(b.house)) - Number(current.has(a.house)) || b.items - a.items || b.createdAtMs - a.createdAtMs,
  );
  return { hasMusic: houses.length > 0, backups, unreadable };
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, UNREADABLE */
export async function backupOnDisk({
  from,
  backup,
}: {
  readonly from: string;
  readonly backup: string;
}): Promise<DiskBackupJson> {
  const found = (await readBackupDisk(from)).backups.find(({ path }) => path === backup);
  if (found) return found;
  throw new PeerError(
    'NOT_FOUND',
    `cannot read ${backup}; check that the disk is connected, and that spotify-peer may read it`,
  );
}
