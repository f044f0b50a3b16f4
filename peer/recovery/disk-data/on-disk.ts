// Finds the backups of user data on a backup disk. It only reads the disk.
// They are in series, which are folders that one database writes. A house is one of the libraries on the disk.
import { dirname, isAbsolute, join, resolve } from 'node:path';
import type { BackupDiskJson, DiskBackupJson } from '../../../lib/api/backups.ts';
import { PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { backupRootsIn, readIdentity } from '../../../storage/backup-disk/layout.ts';
import { COPIES_FOLDER } from '../../../storage/cache/disk-note.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { chooseHouse, housesOn } from '../disk/houses.ts';
import { backupsFolder, numberOf } from '../backup/automatic.ts';
import { currentNameOf, readContents } from '../backup/contents.ts';
import { bestFirst, itemsIn, SeriesReader } from './series.ts';

/** Lists the latest intact backup of each series, the best one to restore first. @throws PeerError BAD_USAGE, UNREADABLE */
export async function readBackupDisk(typed: string): Promise<BackupDiskJson> {
  const disk = expandHome(typed);
  if (!isAbsolute(disk)) throw new PeerError('BAD_USAGE', `'${typed}' is not a full path`);
  return withGate(resolve(disk), () => backupsOn(resolve(disk)));
}

async function backupsOn(disk: string): Promise<BackupDiskJson> {
  const houses = await housesOn(disk);
  const reader = new SeriesReader();
  const found = [];
  const listed: string[] = [];

  for (const root of await backupRootsIn(disk)) {
    const house = houses.find((one) => one.root === root)?.id ?? (await readIdentity(root))?.library ?? '';
    const folders = await reader.seriesOf(root);
    listed.push(...folders);
    for (const latest of await reader.latestIn(folders, readContents)) found.push({ ...latest, house });
  }

  // Older disks keep their series beside the folders of copies. The first half of the name identifies the house.
  for (const computer of ['.', ...(await reader.namesIn(disk)).filter((name) => COPIES_FOLDER.test(name))]) {
    const folders = (await reader.seriesIn(backupsFolder(join(disk, computer)))).filter((one) => !listed.includes(one));
    for (const latest of await reader.latestIn(folders, readContents))
      found.push({ ...latest, house: latest.seriesName.replace(/-.*/, '') });
  }

  // Ranks only compare within a library, so the one whose music would be restored comes first.
  const chosen = houses.length > 1 ? (await chooseHouse(disk)).id : undefined;
  const weightOf = (house: string): number =>
    Number(house === chosen) + Number(houses.some(({ id, isFormer }) => id === house && !isFormer));
  found.sort((a, b) => weightOf(b.house) - weightOf(a.house) || bestFirst(a, b));

  const backups = found.map((backup) => ({
    path: backup.path,
    house: backup.house,
    createdAtMs: backup.createdAtMs,
    hasMusic: houses.some(({ id }) => id === backup.house),
    items: itemsIn(backup),
    people: backup.persons.map(currentNameOf),
    isPrivate: backup.privateHouse !== undefined,
    accounts: backup.privateHouse?.accounts ?? [],
    incompleteStations: backup.incompleteStations,
  }));
  return { hasMusic: houses.length > 0, backups, unreadable: reader.unreadable };
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, UNREADABLE */
export async function backupOnDisk({
  from,
  backup,
}: {
  readonly from: string;
  readonly backup: string;
}): Promise<DiskBackupJson> {
  // A connected disk may have got a later backup since it was listed.
  const isLater = (path: string): boolean => dirname(path) === dirname(backup) && numberOf(path) > numberOf(backup);
  const found = (await readBackupDisk(from)).backups.find(({ path }) => path === backup || isLater(path));
  if (found) return found;
  throw new PeerError(
    'NOT_FOUND',
    `cannot read ${backup}; check that the disk is connected, and that spotify-peer may read it`,
  );
}
