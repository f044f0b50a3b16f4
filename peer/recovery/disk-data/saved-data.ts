// Lists and deletes the user data in a backup, for someone who is about to part with its disk.
// `root` is the backup's folder on the disk. A series is a folder of backups that one database writes.
import { basename, dirname, join } from 'node:path';
import type { SavedDataJson } from '../../../lib/api/backup-disks.ts';
import { PeerError } from '../../../lib/errors.ts';
import { USER_DATA } from '../../../storage/backup-disk/layout.ts';
import { syncFolder } from '../../../storage/files/durable.ts';
import { rm } from '../../../storage/gate/fs.ts';
import { datedAmong, numberOf, UNFINISHED } from '../backup/automatic.ts';
import { hasDataOf } from '../backup/included-series.ts';
import { readBackupDisk } from './on-disk.ts';
import { SeriesReader } from './series.ts';

/** Damaged and unfinished backups count too, because parts of them can still be read. */
async function savedFiles(root: string): Promise<string[]> {
  const reader = new SeriesReader();
  const paths: string[] = [];
  for (const folder of await reader.seriesOf(root)) {
    const names = await reader.namesIn(folder);
    paths.push(...datedAmong(names).map((name) => join(folder, name)));
    if (names.includes(UNFINISHED)) paths.push(join(folder, UNFINISHED));
  }
  if (reader.unreadable[0]) throw new PeerError('UNREADABLE', `cannot read ${reader.unreadable[0]}; check the disk`);
  return paths;
}

/** Whether the house has saved or restored the backup at this path, or a later one of its series. */
export const isIncluded = (path: string, included: Record<string, number>): boolean =>
  hasDataOf({ backup: numberOf(path), included: included[basename(dirname(path))] ?? -1 });

/** @param included the number of each series' latest backup that the house's data includes */
export async function describeSavedData(root: string, included: Record<string, number>): Promise<SavedDataJson> {
  const paths = await savedFiles(root);
  const folders = new Set(paths.map(dirname));
  const { backups } = await readBackupDisk(dirname(root));
  return {
    folder: join(root, USER_DATA),
    backups: paths.length,
    people: [...new Set(backups.flatMap(({ path, people }) => (folders.has(dirname(path)) ? people : [])))].sort(),
    hasUnrestored: paths.some((path) => !isIncluded(path, included)),
    otherFolders: backups.map(({ path }) => dirname(path)).filter((folder) => !folders.has(folder)),
  };
}

/** @param check throws if the disk must be left alone */
export async function deleteSavedData(root: string, check: () => Promise<void>): Promise<void> {
  for (const path of await savedFiles(root)) {
    await check();
    await rm(path);
    await syncFolder(dirname(path));
  }
  // The disk is checked once more, because one that was unplugged also lists no files.
  await check();
}
