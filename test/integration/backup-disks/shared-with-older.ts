// A music folder inside a backup, where either the folder's computer or the disk's runs release 0.6.
import { rename } from 'node:fs/promises';
import t from 'tap';
import { ALBUMS, caughtUp, laptopWithDisk, musicOn, onDisk, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { expectProblem } from '../../fixtures/problems.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, SIXTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const skip = releasedMissing();
const stateOf = (api: Listener) => async () => (await api.get('storage')).backupDisks[0]?.state;

t.test('a disk pauses when its files keep returning from an older computer', { skip }, async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await laptop.peer.stop();
  const contents = async (folder: string) => new Set(Object.values(await musicOn(folder)));
  const before = await contents(disk);
  const old = await releasedComputer(t, SIXTH, {}, '--name', 'old', '--cache', '0');
  await old.api.post('folders/add', { path: onDisk(disk, 'Music') });
  const first = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  await eventually(async () => (await first.peer.core.status()).catalog.songs, 4);
  await first.api.post('storage/disks', { folder: disk });
  t.equal(...(await eventually(stateOf(first.api), 'paused')));
  await settled(first);
  const paused = await musicOn(disk);

  await first.peer.stop();
  const desk = await computer(t, 'desk', first, { cacheBytes: 0 });
  t.match(await caughtUp(desk), [{ state: 'paused', sharedBy: ['old'] }], 'also after a restart');
  t.strictSame(await musicOn(disk), paused);
  t.match((await desk.api.get('safe')).protection, { songs: 0, total: 4 });

  await old.api.post('folders/remove', { path: onDisk(disk, 'Music') });
  await eventually(async () => (await desk.peer.core.status()).catalog.songs, 0);
  t.equal(...(await eventually(stateOf(desk.api), 'complete')));
  await settled(desk);
  await rename(disk, drawer);
  await desk.api.post('storage/disks', { folder: drawer });
  await (await desk.peer.core.session()).trash.empty();
  await caughtUp(desk);
  t.strictSame(await contents(drawer), before, 'emptying the trash removes nothing, even at another mount point');
});

t.test("status warns of an older writer, and doesn't call the shared songs safe", { skip }, async (t) => {
  const { music: disk } = await home(t);
  const old = await releasedComputer(t, SIXTH, {}, '--name', 'old', '--cache', '0');
  await old.api.post('storage/disks', { folder: disk });
  const first = await withMusic(t, 'laptop', ALBUMS, { cacheBytes: 0 });
  t.equal(...(await eventually(async () => (await first.api.get('safe')).protection.songs, 4)));
  await old.stop();
  await first.peer.stop();

  const laptop = await computer(t, 'laptop', { ...first, music: onDisk(disk, 'Music') }, { cacheBytes: 0 });
  t.match(await caughtUp(laptop), [{ sharedBy: ['laptop'], cannotPause: true }]);
  await expectProblem(t, laptop, 'disk-cannot-pause', { computer: { name: 'old' } });
  t.match((await laptop.run('status')).stdout, /old runs release 0\.6/);
  t.match((await laptop.api.get('safe')).protection, { songs: 0, total: 4 });
});
