// Prepares the folder of a series on a backup disk. A link there would send unencrypted user data somewhere else.
import { join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { FOLDER_MODE, USER_DATA } from '../../../storage/backup-disk/layout.ts';
import { makeFolder } from '../../../storage/files/durable.ts';
import { lstat, rm } from '../../../storage/gate/fs.ts';
import { UNFINISHED } from '../backup/automatic.ts';

/** @throws PeerError UNREADABLE */
export async function makeSeriesFolder(root: string, series: string): Promise<void> {
  let folder = root;
  for (const name of [...USER_DATA.split('/'), series]) {
    folder = join(folder, name);
    await makeFolder(folder, FOLDER_MODE);
    if (!(await lstat(folder)).isDirectory())
      throw new PeerError('UNREADABLE', `${folder} is a link or a file; replace it with a folder`);
  }
  await rm(join(folder, UNFINISHED), { force: true });
}
