// An exFAT backup disk is pulled while the full copy is being written, and returns at another path.
import assert from 'node:assert/strict';
import { addToDesk, GUEST_PROGRAM, type Home, HOSTS, newDisk, restorableFrom, type Trial } from '../home.ts';
import { assertHasSongs, makeSongs } from '../songs.ts';
import { eventually } from '../wait.ts';

export async function fullCopy(home: Home, trial: Trial): Promise<void> {
  const { lab, guest, peer, desk } = home;
  const storage = () => peer.client.api('GET /api/storage');
  const deskHost = lab.host(HOSTS.desk);
  const songs = makeSongs('Backup', 16, 200_000);
  await peer.client.api('POST /api/network/set', { body: { copies: 1 } });
  await addToDesk(home, songs);
  const disk = await newDisk(home, 'exFAT');
  let reported = 0;

  await lab.rate(deskHost, '600kbit');
  await trial('a full copy pauses when its disk is pulled while writing', async () => {
    await peer.command('storage', '--full-copy', '--folder', disk.path);
    reported = (await eventually('some songs are copied', storage, ({ songsHere }) => songsHere >= 3)).songsHere;
    await disk.pull();
    assert(reported < songs.length, 'the copy was finished before the pull');
    await eventually('the disk is missing', storage, ({ isFolderMissing }) => isFolderMissing);
    assert.match(await peer.command('storage'), /paused until its disk is connected/);
    await desk.assertKept(songs);
  });
  await lab.rate(deskHost, 'off');

  // Without the other computer, the songs can only come from the disk.
  await lab.partition([deskHost], [lab.host(HOSTS.guest)]);
  await trial('the copies that it reported are reused at another path', async () => {
    disk.path += '-moved';
    await disk.plug();
    await peer.client.api('POST /api/storage/folder', { body: { folder: disk.path } });
    await eventually(`${reported} songs are back`, storage, ({ songsHere }) => songsHere >= reported);
  });
  await lab.heal();

  await trial('the full copy is completed, and is on the image', async () => {
    await eventually('all songs are copied', storage, ({ songsHere }) => songsHere === songs.length);
    await disk.pull();
    assertHasSongs(await restorableFrom(home, disk), songs);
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
