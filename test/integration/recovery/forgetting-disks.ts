// Forgetting a backup disk names the user data on it, and only deletes that on request.
import { cp, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { backupRootsIn } from '../../../storage/backup-disk/layout.ts';
import { carryOut } from '../../fixtures/command.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { lostHouse } from '../../fixtures/houses/lost-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const filesOn = async (disk: string) => Object.keys(await hashesIn(disk)).sort();

async function backUpTo(t: Test, disk: string) {
  const folders = await home(t);
  await writeSong(folders, 'Heron');
  const laptop = await computer(t, 'laptop', folders);
  await laptop.api.post('playlists', { profile: 'Cleo', name: 'Diary', songs: [] });
  const { id } = await laptop.api.post('storage/disks', { folder: disk, withData: true, beside: true });
  await settled(laptop);
  const args = ['backup-disk', 'forget', id, '--data', laptop.data];
  const forget = (input: string, ...more: string[]) => carryOut({ args: [...args, ...more], input, isTerminal: true });
  return { laptop, id, forget };
}

t.test('leftover user data is named, and stays unless a person chooses to delete it', async (t) => {
  const disk = (await home(t)).music;
  const { laptop, id, forget } = await backUpTo(t, disk);
  await laptop.run('storage', '--no-with-data');
  const before = await filesOn(disk);
  for (const run of [() => forget('\n'), () => forget('y\n', '--yes'), () => laptop.run('backup-disk', 'forget', id)]) {
    const { stderr } = await run();
    t.match(stderr, /unencrypted playlists, likes and history \(Cleo\).*files were left alone/s);
    t.notMatch(stderr, /never restored|Another backup/);
    await laptop.api.post('storage/disks', { folder: disk });
    await settled(laptop);
  }
  const [root] = await backupRootsIn(disk);
  await laptop.run('folders', 'add', join(root as string, 'Music'));
  await eventually(async () => (await laptop.api.get('storage')).backupDisks[0].state, 'paused');
  t.match(await forget('y\n'), { code: 2, stderr: /a music folder is inside it/ });

  await rename(disk, `${disk} unplugged`);
  await t.rejects(laptop.api.post('storage/disks/data/delete', { id }));
  t.match(await forget('y\n'), { code: 0, stderr: /can't be checked from here.*left alone/s });
  t.strictSame(await filesOn(`${disk} unplugged`), before);
});

t.test('deleting warns of backups that were never restored, and leaves everything else alone', async (t) => {
  const { disk } = await lostHouse(t, { songs: 1, isPrivate: false });
  const { laptop, id, forget } = await backUpTo(t, disk);
  const { folder, otherFolders } = await laptop.api.get(`storage/disks/data?id=${id}`);
  const [series = ''] = await readdir(folder);
  await cp(otherFolders[0], join(folder, series.replace(/-.*/, '-00000000')), { recursive: true });
  for (const name of ['unfinished', 'notes.txt']) await writeFile(join(folder, series, name), 'text');
  const kept = (await filesOn(disk)).filter((path) => !join(disk, path).startsWith(folder) || path.endsWith('.txt'));
  t.match(await forget('y\n'), {
    code: 0,
    stderr: /Another backup.*\(Anna, Benji, Cleo\).*never restored.*was deleted/s,
  });
  t.strictSame((await laptop.api.get('storage')).backupDisks, []);
  await laptop.peer.stop();
  t.strictSame(await filesOn(disk), kept);
});
