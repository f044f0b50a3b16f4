// Music on a Samba share with default mount options, whose server loses its cable.
import assert from 'node:assert/strict';
import { type Home, HOSTS, newDisk, type Trial } from '../home.ts';
import { startSamba } from '../samba.ts';
import { makeSongs, writeSongs } from '../songs.ts';
import { within } from '../wait.ts';

/** Well below the three minutes after which the kernel gives up on a server, and frees a frozen peer. */
const ANSWER_MS = 60_000;

export async function share(home: Home, trial: Trial): Promise<void> {
  const { lab, guest, peer, desk } = home;
  const nas = lab.host(HOSTS.nas);
  const shared = makeSongs('Shared', 20);
  const local = makeSongs('Local', 1);
  const added = makeSongs('Added', 1);
  const folder = await startSamba(nas);
  writeSongs(folder, shared);
  const disk = await newDisk(home, 'exFAT');
  await guest.writeFiles(`${disk.path}/Music`, local);
  await peer.command('folders', 'add', `${disk.path}/Music`);
  await guest.run(`mount --mkdir -t cifs -o guest,username=guest,uid=1000 //${nas.address}/music /mnt/nas`);

  await trial('a Samba share is scanned and copied', async () => {
    await peer.command('folders', 'add', '/mnt/nas');
    await desk.waitUntilProtected(shared.length + local.length);
  });

  await guest.run('echo 1 >/proc/sys/vm/drop_caches');
  await lab.cable(nas, 'down');
  await trial('while its server is down, 20 songs play from copies, and everything else answers', async () => {
    await within(ANSWER_MS, Promise.all(shared.map((song) => peer.assertPlays([song]))));
    const others = [peer.command('status'), peer.command('playlist', 'create', 'Meanwhile'), peer.assertPlays(local)];
    await within(ANSWER_MS, Promise.all(others));
  });
  await trial('the share is reported missing, and nothing is trashed', async () => {
    await within(ANSWER_MS, peer.rescan());
    await peer.waitForMissingFolders(1);
    await desk.waitUntilProtected(local.length);
    for (const computer of [peer, desk]) await computer.assertKept(shared);
  });

  writeSongs(folder, added);
  await lab.cable(nas, 'up');
  await trial('it recovers by itself when the server returns', async () => {
    await peer.waitForMissingFolders(0);
    await desk.waitUntilProtected(shared.length + local.length + added.length);
    await peer.assertKept(shared);
    assert.equal(JSON.parse(await peer.command('verify', '--json')).damaged, 0);
  });
}
