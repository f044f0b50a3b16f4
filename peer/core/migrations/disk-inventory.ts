// Release 0.5 had one backup disk, so the rows that say what is on it have no id. This gives them that disk's id
// (peer/backup-disks/inventory.ts), so that it still counts while it is unplugged.
import { dirname } from 'node:path';
import { checker } from '../../../lib/check.ts';
import { type Database, section, written } from '../../../storage/database.ts';
import { parseStoredDisk } from '../../backup-disks/disk-record.ts';
import { isUnconverted, type StoredMode } from '../../backup-disks/storage-mode.ts';
import { readable } from '../../user-data/base/merge.ts';

const check = checker('BAD_FILE');

export async function migrateDiskInventory(database: Database, { disks = [] }: StoredMode): Promise<void> {
  const rows = section(database, 'backup-disk');
  const [record, payloads] = await rows.getMany(['disk', 'payloads']);
  if (!record || !payloads) return;

  // The first field was the folder, which has to match because the rows outlived the choice of another disk.
  const [folder, ...rest] = readable(record, (value) => check.list(JSON.parse(Buffer.from(value).toString()), 4)) ?? [];
  if (typeof folder !== 'string') return;
  const disk = disks
    .flatMap((stored) => parseStoredDisk(stored) ?? [])
    .find((each) => isUnconverted(each) && !each.isForgotten && dirname(each.root) === dirname(folder));
  if (!disk) return;

  await written(database, () =>
    rows.batch([
      { type: 'put', key: disk.id, value: Buffer.from(JSON.stringify([null, ...rest])) },
      { type: 'put', key: `${disk.id} payloads`, value: payloads },
      { type: 'del', key: 'disk' },
      { type: 'del', key: 'payloads' },
    ]),
  );
}
