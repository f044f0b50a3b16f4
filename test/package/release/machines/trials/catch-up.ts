// Backup disks are pulled, or lose power, while they catch up with new and moved songs.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { BACKUP_MUSIC, BackupDisk, interrupt, type Interruption, musicAmong, trialsOn } from '../backup-disk.ts';
import { addToDesk, type Home, newDisk, restorableFrom, type Trial } from '../home.ts';
import { AWKWARD_SONGS, inFolder, lacking, makeSongs, type Song, writeSongs } from '../songs.ts';
import { ALL_FORMATS } from '../usb-disk.ts';

const ALBUM_SONGS = 12;
const ARTIST = 'Nora Feld';

/** By default its paths match its tags, so that the backup doesn't move the songs when their paths arrive. */
const albumOf = (album: string, folder = `${ARTIST}/${album}`): Song[] =>
  inFolder(folder, makeSongs(album, ALBUM_SONGS));

export async function catchUp(home: Home, trial: Trial): Promise<void> {
  const { guest, peer, desk, deskMusic } = home;
  let songs: readonly Song[] = AWKWARD_SONGS;
  await peer.client.api('POST /api/network/set', { body: { copies: 1 } });
  await addToDesk(home, songs);
  const disks = await Promise.all(ALL_FORMATS.map(async (format) => new BackupDisk(home, await newDisk(home, format))));
  const onEach = trialsOn(disks, trial);

  await onEach('forbidden names are backed up, and survive a pull as soon as that is reported', async (disk) => {
    await disk.add();
    await disk.untilComplete(songs.length);
    await disk.usb.pull();
    await disk.assertHolds(songs);
  });

  /** Interrupts the catch-up that follows a change of the music, once it has created `folder`. */
  const round = async (by: Interruption, doing: string, change: { folder: string; songs: Song[] }): Promise<void> => {
    const before = songs;
    songs = change.songs;
    await desk.rescan();
    await peer.find(songs);
    const moment = async (disk: BackupDisk): Promise<void> => {
      await disk.reconnect();
      await disk.usb.slowDown();
      await guest.until(`[ -d '${disk.usb.path}/${BACKUP_MUSIC}${change.folder}' ]`);
    };
    const reported = await interrupt(home, disks, { by, moment });

    await onEach(`${by} while ${doing} loses nothing that was reported`, async (disk) => {
      const files = await disk.usb.files();
      const music = musicAmong(files);
      const restored = await restorableFrom(home, files);
      const named = [...music].filter(([path, bytes]) => path.startsWith(change.folder) && bytes.length > 0);
      console.log(
        `# ${disk.usb.format}: ${named.length} of ${ALBUM_SONGS} in place, ${reported.get(disk)} of ${songs.length} reported`,
      );
      for (const found of [music, restored]) {
        assert.deepEqual(lacking(found, before), []);
        assert(songs.length - lacking(found, songs).length >= Number(reported.get(disk)), 'too many were reported');
      }
    });
    await onEach('it is recognised afterwards, and completes', async (disk) => {
      await disk.reconnect();
      await disk.untilComplete(songs.length).finally(() => disk.usb.pull());
      await disk.assertHolds(songs);
    });
  };

  const add = (by: Interruption, album: string): Promise<void> => {
    writeSongs(deskMusic, albumOf(album));
    return round(by, 'adding songs', { folder: `${ARTIST}/${album}`, songs: [...songs, ...albumOf(album)] });
  };

  await add('a power cut', 'First');
  renameSync(join(deskMusic, ARTIST, 'First'), join(deskMusic, 'Moved'));
  await round('a pull', 'moving songs', { folder: 'Moved', songs: [...AWKWARD_SONGS, ...albumOf('First', 'Moved')] });
  await add('a pull', 'Second');

  // New songs would overwrite any others whose space an interruption has left marked as free.
  const last = albumOf('Last');
  await addToDesk(home, last);
  await onEach('it carries on at another path and in another time zone', async (disk) => {
    disk.usb.path += '-moved';
    // NTFS stores UTC.
    await disk.reconnect(disk.usb.format === 'NTFS' ? 'uid=1000' : 'uid=1000,time_offset=60');
    await disk.untilComplete(songs.length + last.length);
    await disk.usb.pull();
    await disk.assertHolds([...songs, ...last]);
  });
}
