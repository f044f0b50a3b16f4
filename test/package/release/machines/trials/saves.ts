// A disk is pulled as soon as a command has reported success.
import assert from 'node:assert/strict';
import { BackupDisk } from '../backup-disk.ts';
import { addToDesk, type Home, newDisk, restorableFrom, type Trial } from '../home.ts';
import { assertHasSongs, makeSongs } from '../songs.ts';
import { ALL_FORMATS, type Format } from '../usb-disk.ts';
import { eventually } from '../wait.ts';

const ROOT_OWNED = 'umask=000';

export async function saves(home: Home, trial: Trial): Promise<void> {
  const { peer } = home;
  const songs = [...makeSongs('First', 7), ...makeSongs('Second', 7)];
  await addToDesk(home, songs);
  await home.desk.waitUntilProtected(songs.length);

  for (const format of ALL_FORMATS)
    await trial(`${format}: restored songs are on a root-owned disk that is pulled at once`, async () => {
      const disk = await newDisk(home, format, ROOT_OWNED);
      const report = await peer.command('restore', '--computer', 'desk', '--to', `${disk.path}/New/Music`);
      await disk.pull();
      assert.match(report, /14 of 14/);
      assertHasSongs(await disk.files(), songs);
    });

  const move = async (format: Format): Promise<void> => {
    const disk = await newDisk(home, format, ROOT_OWNED);
    await peer.command('storage', '--folder', disk.path);
    await disk.pull();
    try {
      assertHasSongs(await restorableFrom(home, await disk.files()), songs);
    } finally {
      await disk.plug(ROOT_OWNED);
    }
    const storage = () => peer.client.api('GET /api/storage');
    await eventually('the disk is back', storage, (now) => !now.isFolderMissing && now.songsHere === songs.length);
  };
  for (const format of ALL_FORMATS)
    await trial(`${format}: moved copies are on a root-owned disk that is pulled at once`, () => move(format));
  for (const format of ALL_FORMATS)
    await trial(`${format}: a backup is on a root-owned disk that is pulled at once`, async () => {
      const backup = new BackupDisk(home, await newDisk(home, format, ROOT_OWNED));
      await backup.add();
      await backup.untilComplete(songs.length);
      await backup.usb.pull();
      await backup.assertHolds(songs);
    });
}
