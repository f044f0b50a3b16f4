// Backup disks, and the drives that could become one, as the storage routes show them.
import { join, sep } from 'node:path';
import type { DriveJson } from '../../lib/api/backup-disks.ts';
import type { StorageJson } from '../../lib/api/copies.ts';
import { isStalled } from '../../storage/files/first-to-read.ts';
import { access, constants, stat, statfs } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { NO_ANSWER, unlessStalled } from '../../storage/gate/look-up.ts';
import type { BackupDisks } from './backup-disks.ts';
import type { ConnectedDisk } from './connected-disk.ts';
import { diskNameOf, isConnectedState } from './disk-record.ts';

/** The storage fields that described the cache in older releases, filled in for the disk that was last chosen or
 *  plugged in. */
export function shownDiskJson({ shown, connected, reports }: BackupDisks): Partial<StorageJson> {
  if (!shown) return {};
  const disk = connected.find(({ id }) => id === shown.id);
  const { state, songs, songsLeft, bytesLeft } = reports.of(shown.id);
  const place = {
    diskId: shown.id,
    folder: shown.root,
    isFolderChosen: true,
    isFolderMissing: !isConnectedState(state),
  };
  if (!disk) return place;
  const usedBytes = [...disk.backup.index.entries.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  return { ...place, usedBytes, songsHere: songs, songsElsewhere: songsLeft, bytesElsewhere: bytesLeft };
}

const isOnDrive = (folder: string, drive: string): boolean => join(folder, sep).startsWith(join(drive, sep));

/** Leaves out the drives that are absent, don't answer or can't be written to. */
export async function describeDrives(
  paths: readonly string[],
  connected: readonly ConnectedDisk[],
  musicFolders: readonly string[],
): Promise<DriveJson[]> {
  // One drive may be mounted inside another.
  const innermostFirst = paths.toSorted((a, b) => b.length - a.length);
  const withMusic = musicFolders.map((folder) => innermostFirst.find((path) => isOnDrive(folder, path)));

  const describe = async (path: string): Promise<DriveJson[]> => {
    const stats = await stat(path);
    const { bavail, blocks, bsize } = await statfs(path);
    if (!stats.isDirectory() || blocks === 0) return [];
    const isInUse = connected.some(({ root }) => isOnDrive(root, path));
    await access(path, constants.W_OK);
    const space = { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
    return [{ path, name: diskNameOf(path, []), ...space, isInUse, hasMusic: withMusic.includes(path) }];
  };
  const drives = paths.map((path) =>
    unlessStalled(
      withGate(path, () => describe(path)).catch(() => []),
      () => isStalled(path),
    ),
  );
  return (await Promise.all(drives)).flatMap((found) => (found === NO_ANSWER ? [] : found));
}
