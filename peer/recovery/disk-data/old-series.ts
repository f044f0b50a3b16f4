// Moves the user data of a disk of release 0.5 into the backup that replaces its folder.
// A series is a folder of the backups that one database writes.
import { basename, dirname, join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { readConverted, USER_DATA } from '../../../storage/backup-disk/layout.ts';
import { removeNoteIfAlone } from '../../../storage/cache/disk-note.ts';
import { saveFile } from '../../../storage/files/durable.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { blocksOf, rm, rmdir } from '../../../storage/gate/fs.ts';
import { backupsFolder, backupsIn, UNFINISHED } from '../backup/automatic.ts';
import { SeriesReader } from './series.ts';
import { makeSeriesFolder } from './series-folder.ts';

const removeIfEmpty = (folder: string): Promise<void> => rmdir(folder).catch(() => undefined);

/** Files are copied, because FAT can lose one during a rename. @param check throws if the disk must be left alone */
export async function moveOldSeries(root: string, check: () => Promise<void>): Promise<void> {
  for (const cache of await readConverted(root)) {
    for (const old of await new SeriesReader().seriesBeside(cache)) {
      const folder = join(root, USER_DATA, basename(old));
      for (const name of await backupsIn(old)) {
        const from = join(old, name);
        const to = join(folder, name);
        await check();
        await makeSeriesFolder(root, basename(old));
        await saveFile(to, blocksOf(from), { temporary: join(folder, UNFINISHED) });
        if ((await hashOfFile(to)) !== (await hashOfFile(from)))
          throw new PeerError('UNREADABLE', `${to} was not written correctly; check the disk`);
        await check();
        await rm(from);
      }
      await rm(join(old, UNFINISHED), { force: true });
      await removeIfEmpty(old);
    }
    await removeIfEmpty(backupsFolder(dirname(cache)));
    await removeNoteIfAlone(dirname(cache));
    await removeIfEmpty(dirname(cache));
  }
}
