// Disks that release 0.5 has written are pulled, or lose power, while they are converted. The originals are gone by then.
import assert from 'node:assert/strict';
import { BACKUP, BackupDisk, interrupt, trialsOn } from '../backup-disk.ts';
import { addToDesk, type Home, newDisk, restorableFrom, type Trial, upgrade } from '../home.ts';
import { AWKWARD_SONGS, inFolder, makeSongs, misplaced } from '../songs.ts';
import { ALL_FORMATS, type UsbDisk } from '../usb-disk.ts';
import { eventually } from '../wait.ts';

const SONGS = [...AWKWARD_SONGS, ...inFolder('Nora Feld/Old', makeSongs('Old', 4))];
const SONGS_PER_ROUND = 3;

/** A shell pattern for files in the old format. */
const oldFiles = ({ path }: UsbDisk, extension: string): string => `${path}/*copies*/*/*.${extension}`;

async function writeOldDisks(home: Home): Promise<BackupDisk[]> {
  const { guest, peer } = home;
  const storage = () => peer.client.api('GET /api/storage');
  const disks: BackupDisk[] = [];
  for (const format of ALL_FORMATS) {
    const usb = await newDisk(home, format);
    await peer.client.api('POST /api/storage/folder', { body: { folder: usb.path } });
    await peer.client.api('POST /api/storage', { body: { fullCopy: true } });
    await eventually('all songs are copied', storage, ({ songsHere }) => songsHere === SONGS.length);
    // The songs' paths arrive after their audio.
    await guest.until(`[ $(grep -lF .wav ${oldFiles(usb, 'label')} | wc -l) = ${SONGS.length} ]`);
    await guest.run('sync');
    // That release would move the copies off a connected disk when the next one is chosen.
    await usb.pull();
    await eventually('the disk is missing', storage, ({ isFolderMissing }) => isFolderMissing);
    disks.push(new BackupDisk(home, usb));
  }
  return disks;
}

export async function conversion(home: Home, trial: Trial): Promise<void> {
  await home.peer.client.api('POST /api/network/set', { body: { copies: 1 } });
  await addToDesk(home, SONGS);
  const disks = await writeOldDisks(home);
  const onEach = trialsOn(disks, trial);
  await home.deskProcess.kill('SIGKILL');
  await upgrade(home);

  const unconverted = new Map(disks.map((disk) => [disk, SONGS.length]));
  for (const [round, by] of (['a pull', 'a power cut'] as const).entries()) {
    const moment = async (disk: BackupDisk): Promise<void> => {
      await disk.usb.plug();
      await disk.usb.slowDown();
      // The computer remembers only the last disk of release 0.5.
      if (round === 0 && disk !== disks.at(-1)) await disk.add();
      const left = Number(unconverted.get(disk)) - SONGS_PER_ROUND;
      await home.guest.until(`set -- ${oldFiles(disk.usb, 'chunks')}; [ $# -le ${left} ]`);
    };
    await interrupt(home, disks, { by, moment });
    await onEach(`${by} during the conversion loses no song and no name`, async (disk) => {
      const files = await disk.usb.files();
      const left = [...files.keys()].filter((path) => path.endsWith('.chunks')).length;
      unconverted.set(disk, left);
      assert(left > 0, 'the conversion was finished before that');
      assert.deepEqual(misplaced(await restorableFrom(home, files), SONGS), []);
    });
  }

  // One at a time, so that none can get a song from another.
  for (const disk of disks)
    await trial(`${disk.usb.format}: it is recognised afterwards, and the conversion completes`, async () => {
      await disk.reconnect();
      await disk.untilComplete(SONGS.length).finally(() => disk.usb.pull());
      const files = await disk.assertHolds(SONGS);
      const leftovers = [...files.keys()].filter((path) => !path.startsWith(`${BACKUP}/`));
      assert.deepEqual(leftovers, []);
    });
}
