// An exFAT backup disk is pulled while the full copy is being written, and returns at another path.
import assert from 'node:assert/strict';
import { INCOMING } from '../../../../../storage/backup-disk/layout.ts';
import { BACKUP } from '../backup-disk.ts';
import { addToDesk, GUEST_PROGRAM, type Home, HOSTS, newDisk, restorableFrom, type Trial } from '../home.ts';
import { assertHasSongs, makeSongs } from '../songs.ts';
import { eventually } from '../wait.ts';

export async function fullCopy(home: Home, trial: Trial): Promise<void> {
  const { lab, guest, peer, desk } = home;
  const storage = () => peer.client.api('GET /api/storage');
  const deskHost = lab.host(HOSTS.desk);
  const reported = makeSongs('Reported', 4, 200_000);
  const later = makeSongs('Later', 12, 200_000);
  const songs = [...reported, ...later];
  await peer.client.api('POST /api/network/set', { body: { copies: 1 } });
  await addToDesk(home, reported);
  const disk = await newDisk(home, 'exFAT');
  await peer.command('storage', '--full-copy', '--folder', disk.path);
  await eventually('the first songs are copied', storage, ({ songsHere }) => songsHere === reported.length);

  await lab.rate(deskHost, '600kbit');
  await trial('a full copy pauses when its disk is pulled while writing', async () => {
    await addToDesk(home, later);
    await guest.until(`find '${disk.path}/${BACKUP}/${INCOMING}' -type f ! -empty | grep -q .`);
    await disk.pull();
    const { songsHere } = await eventually('the disk is missing', storage, ({ isFolderMissing }) => isFolderMissing);
    assert(songsHere < songs.length, 'the copy was finished before the pull');
    assert.match(await peer.command('storage'), /unplugged/i);
    await desk.assertKept(songs);
  });
  await lab.rate(deskHost, 'off');

  // Without the other computer, the songs can only come from the disk.
  await lab.partition([deskHost], [lab.host(HOSTS.guest)]);
  await trial('it is found at another path, and its songs play', async () => {
    disk.path += '-moved';
    await disk.plug();
    await eventually('the disk is back', storage, (now) => !now.isFolderMissing && now.folder.startsWith(disk.path));
    await peer.assertPlays(reported);
  });
  await lab.heal();

  await trial('the full copy is completed, and is on the image', async () => {
    await eventually('all songs are copied', storage, ({ songsHere }) => songsHere === songs.length);
    await disk.pull();
    assertHasSongs(await restorableFrom(home, await disk.files()), songs);
  });
  await trial('restoring from it twice writes each song once', async () => {
    await disk.plug();
    const target = await newDisk(home, 'exFAT');
    const to = `${target.path}/Restored`;
    const restore = async () =>
      JSON.parse(await guest.run(`${GUEST_PROGRAM} restore --from ${disk.path} --to ${to} --json`, { user: 'anna' }));
    assert.equal((await restore()).restored, songs.length);
    assert.equal((await restore()).existing, songs.length);
    await target.pull();
    assertHasSongs(await target.files(), songs);
  });
}
