// A disk is pulled as soon as a command has reported success.
import assert from 'node:assert/strict';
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
      const report = await peer.command('restore', '--machine', 'desk', '--to', `${disk.path}/New/Music`);
      await disk.pull();
      assert.match(report, /14 of 14/);
      assertHasSongs(await disk.files(), songs);
    });

  const move = async (format: Format, options: string, ...args: string[]): Promise<void> => {
    const disk = await newDisk(home, format, options);
    await peer.command('storage', '--folder', disk.path, ...args);
    await disk.pull();
    try {
      assertHasSongs(await restorableFrom(home, disk), songs);
    } finally {
      await disk.plug(options);
    }
    const storage = () => peer.client.api('GET /api/storage');
    await eventually('the disk is back', storage, (now) => !now.isFolderMissing && now.songsHere === songs.length);
  };
  await trial('FAT32: moved copies are on a disk that is pulled at once', () => move('FAT32', 'uid=1000'));
  for (const format of ALL_FORMATS)
    await trial(`${format}: copies move to a root-owned disk, and are on its image`, () =>
      move(format, ROOT_OWNED, '--full-copy'),
    );
}
