// Releases 0.4 and 0.5 made a backup disk by moving the cache there. This turns their settings into those of a backup
// disk, which is converted when it is connected. The same happens if someone moves the cache and then turns full copy
// on.
import { dirname, join } from 'node:path';
import { randomId } from '../../../lib/ids.ts';
import { BACKUP_ROOT } from '../../../storage/backup-disk/layout.ts';
import { diskNameOf, NEW_DISK, type StoredDisk } from '../../backup-disks/disk-record.ts';
import { cacheModeOf } from '../../backup-disks/storage-mode.ts';
import type { Settings } from '../settings/settings.ts';

/** @param house the hash of the network's key */
export async function migrateFullCopy(settings: Settings, house: string): Promise<void> {
  const { folder, isFull, savesData: withData } = cacheModeOf(settings.copies);
  if (folder === undefined || !isFull) return;

  const { lastDisk, disks = [] } = settings.copies;
  const parent = dirname(folder);
  const known = disks.findLast(({ root, isForgotten }) => dirname(root) === parent && !isForgotten);
  const disk: StoredDisk = known ?? {
    ...NEW_DISK,
    id: randomId(),
    library: disks[0]?.library ?? randomId(),
    name: diskNameOf(parent, disks),
    root: join(parent, BACKUP_ROOT),
    house,
  };

  // `withData` is the consent to unencrypted backups of user data. A known disk only inherits it if that disk was the
  // last one chosen, because another may merely share the mount point.
  const hasConsent = withData && (!known || known.id === lastDisk);
  const consent = { withData, decidedAtMs: disk.decidedAtMs + 1, decidedIn: house };
  await settings.saveCopies({
    folder: undefined,
    full: undefined,
    withDataIn: undefined,
    areDisksPaused: undefined,
    formerCopy: { folder, withData },
    disks: [...disks.filter((other) => other !== known), hasConsent ? { ...disk, ...consent } : disk],
    lastDisk: disk.id,
  });
}
