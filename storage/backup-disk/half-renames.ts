// An interrupted rename on exFAT can leave a new file under both its temporary and its real name, with the same blocks.
// Removing only the first would free those blocks, and later songs would overwrite a file that had passed its check.
import { join } from 'node:path';
import { BACKUP_INDEX_BYTES_MAX } from '../../lib/limits.ts';
import { syncFile } from '../files/durable.ts';
import { constants, open, readFile, unlink } from '../gate/fs.ts';
import type { Backup } from './backup.ts';
import { isBackupPath } from './entry.ts';
import { INCOMING, OURS } from './layout.ts';

/** The first line of this file lists the latest renames. The file is overwritten in place, because freeing blocks isn't
 *  atomic either. */
const RENAMES = `${OURS}/renames`;
const TEMPORARY = new RegExp(`^${INCOMING}/\\w+$`);

type Rename = readonly [temporary: string | undefined, path: string];

export async function noteRenames({ root }: Backup, renames: readonly Rename[]): Promise<void> {
  const file = await open(join(root, RENAMES), constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW);
  await file.appendFile(`${JSON.stringify(renames)}\n`).finally(() => file.close());
  await syncFile(join(root, RENAMES));
}

async function readRenames(backup: Backup): Promise<Rename[]> {
  const stats = await backup.statOf(RENAMES);
  if (!stats?.isFile() || stats.size > BACKUP_INDEX_BYTES_MAX.line) return [];
  const [line = ''] = (await readFile(backup.pathOf(RENAMES), 'utf8')).split('\n');
  try {
    const renames = JSON.parse(line) as Rename[];
    return renames.filter(([from, to]) => typeof from === 'string' && TEMPORARY.test(from) && isBackupPath(to));
  } catch {
    return [];
  }
}

/** Removes the real names of files that have both names and never reached the index. Call this just before removing the
 *  temporary names. */
export async function undoHalfRenames(backup: Backup): Promise<void> {
  for (const [temporary = '', path] of await readRenames(backup)) {
    if (backup.index.at(path)) continue;
    const before = await backup.statOf(temporary);
    const after = await backup.statOf(path);
    if (!before || !after?.isFile()) continue;
    const isSameFile = (['dev', 'size', 'mtimeMs', 'birthtimeMs'] as const).every((key) => before[key] === after[key]);
    if (isSameFile) await unlink(backup.pathOf(path));
  }
}
