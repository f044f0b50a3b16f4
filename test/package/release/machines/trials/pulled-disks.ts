// Music disks are pulled, and their mounts stay behind.
import assert from 'node:assert/strict';
import { type Home, newDisk, type Trial } from '../home.ts';
import { makeSongs } from '../songs.ts';
import { ALL_FORMATS } from '../usb-disk.ts';
import { eventually, within } from '../wait.ts';

const SONGS_PER_DISK = 6;
/** The minute that the guide promises, and some time for the emulation. */
const NOTICE_MS = 90_000;

export async function pulledDisks(home: Home, trial: Trial): Promise<void> {
  const { guest, peer, desk } = home;
  const disks = await Promise.all(ALL_FORMATS.map((format) => newDisk(home, format)));
  const songsOn = (format: string) => makeSongs(format, SONGS_PER_DISK);
  for (const { path, format } of disks) {
    await guest.writeFiles(`${path}/${format} music`, songsOn(format));
    await peer.command('folders', 'add', `${path}/${format} music`);
  }
  const allProtected = () => desk.waitUntilProtected(disks.length * SONGS_PER_DISK);
  const checkTrash = async (when: string): Promise<void> => {
    await peer.rescan();
    for (const { format } of disks)
      await trial(`${format}: nothing is trashed by a scan ${when}, and the songs play`, async () => {
        for (const computer of [peer, desk]) await computer.assertKept(songsOn(format));
        await peer.assertPlays(songsOn(format).slice(0, 2));
      });
  };
  await allProtected();

  await Promise.all(disks.map((disk) => disk.pull()));
  // Only the other computer is asked, because a question might make the guest look.
  const reported = async () => (await desk.client.status()).copies?.unreadable ?? [];
  await Promise.all(
    disks.map(({ format }) =>
      trial(`${format}: a pulled disk is noticed, and named on the other computer`, () =>
        within(
          NOTICE_MS,
          eventually('the folder is named', reported, ([entry]) => !!entry?.folderNames.includes(`${format} music`)),
        ),
      ),
    ),
  );
  await checkTrash('after the pull was noticed');

  await Promise.all(disks.map((disk) => disk.plug()));
  await trial('the disks are used again when they return', async () => {
    await peer.waitForMissingFolders(0);
    await allProtected();
    assert.equal((await desk.client.api('GET /api/trash')).total, 0);
  });
  await Promise.all(disks.map((disk) => disk.pull()));
  await checkTrash('right after a pull');
}
