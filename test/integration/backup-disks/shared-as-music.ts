// A music folder inside a backup: its songs play, and nothing in the backup changes.
import { cp, readFile, rename, rm, stat, symlink, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import {
  caughtUp,
  fill,
  laptopWithDisk,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const songsOf = async ({ peer }: Computer) => (await peer.core.status()).catalog.songs;
const trashOf = async ({ peer }: Computer) => (await peer.core.session()).trash.songs.length;
const safeSongsOf = async ({ api }: Computer) => (await api.get('safe')).protection.songs;

async function emptyTrash(one: Computer): Promise<void> {
  await (await one.peer.core.session()).trash.empty({ withLeftOut: true });
  await caughtUp(one);
}

async function diskOfLostLaptop(t: Test) {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await laptop.peer.stop();
  return { disk, drawer, before: await hashesIn(disk), fresh: await withMusic(t, 'fresh', {}) };
}

for (const folder of ['.', 'Music']) {
  t.test(`a disk that is added while its folder "${folder}" is shared stays as it is`, async (t) => {
    const { disk, before, fresh } = await diskOfLostLaptop(t);
    await fresh.api.post('folders/add', { path: onDisk(disk, folder) });
    await caughtUp(fresh);
    await fresh.api.post('storage/disks', { folder: disk, withData: true });
    await fresh.api.post('playlists', { name: 'Walks', profile: 'Ada' });
    await fill(fresh.music, { 'new.flac': song(9) });
    t.match(await caughtUp(fresh), [{ state: 'paused', sharedBy: ['fresh'] }]);
    await emptyTrash(fresh);
    t.strictSame([await songsOf(fresh), await safeSongsOf(fresh)], [5, 0]);
    await t.rejects(fresh.api.post('inbox', { path: onDisk(disk, 'Music', 'Uploads') }), /inside a backup/);
    t.strictSame(await hashesIn(disk), before);
    t.match((await fresh.run('status')).stdout, /A music folder on fresh is inside the backup on RED/);

    const music = await musicOn(disk);
    t.match((await fresh.run('folders', 'remove', onDisk(disk, folder))).stdout, /stay in the backup/);
    t.match(await caughtUp(fresh), [{ state: 'complete', onlyThere: 4 }], 'it resumes when the folder is removed');
    t.equal(await trashOf(fresh), 0);
    await emptyTrash(fresh);
    t.strictSame(await musicOn(disk), { ...music, ...(await hashesIn(fresh.music)) });
  });
}

t.test("the advice for a shared disk leads to its backup's Music folder", async (t) => {
  const { disk, fresh } = await diskOfLostLaptop(t);
  const [, { leftOut }] = await fresh.api.post('folders/add', { path: disk });
  t.match(leftOut, [{ path: onDisk(disk, 'Music'), reason: /part of a backup/ }]);
  t.strictSame((await fresh.api.post('folders/add', { path: leftOut[0].path }))[1].leftOut, []);
  await caughtUp(fresh);
  t.equal(await songsOf(fresh), 4);
  await fresh.api.post('folders/remove', { path: leftOut[0].path });
  await caughtUp(fresh);
  t.strictSame([await songsOf(fresh), await trashOf(fresh)], [0, 0]);
});

t.test('an album that is deleted because it plays from the disk survives, also when that is linked', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  await symlink(onDisk(disk, 'Music'), join(laptop.music, 'USB'), 'junction');
  t.match(await caughtUp(laptop), [{ state: 'paused' }]);
  await rm(join(laptop.music, 'Reeds'), { recursive: true });
  await caughtUp(laptop);
  t.strictSame([await songsOf(laptop), await safeSongsOf(laptop)], [4, 0]);
  await rm(join(laptop.music, 'USB'));
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  await emptyTrash(laptop);
  t.strictSame(await musicOn(disk), before);
});

t.test('an album that is deleted because another computer shares the disk survives the end of that', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  const path = onDisk(disk, 'Music');
  const album = join(laptop.music, 'Reeds');
  const before = await musicOn(disk);
  await desk.api.post('folders/add', { path });
  await caughtUp(desk, laptop);
  await rm(album, { recursive: true });
  await caughtUp(laptop, desk);
  await desk.api.post('folders/remove', { path });
  await caughtUp(desk, laptop);
  t.equal(await trashOf(laptop), 0);
  await emptyTrash(laptop);
  t.strictSame(await musicOn(disk), before);

  await cp(join(path, 'Reeds'), album, { recursive: true });
  await caughtUp(laptop, desk);
  await rm(album, { recursive: true });
  await caughtUp(laptop, desk);
  t.equal(await trashOf(laptop), 2, 'a later deletion counts');
});

t.test('a folder that is dropped at a restart, with its disk unplugged, leaves the trash empty', async (t) => {
  const { disk, drawer, fresh } = await diskOfLostLaptop(t);
  await fresh.peer.stop();
  const playing = await computer(t, 'fresh', { ...fresh, music: onDisk(disk, 'Music') });
  t.equal(await songsOf(playing), 4);
  t.notMatch((await playing.api.get('inbox')).suggestedPath, disk);
  await playing.peer.stop();
  await rename(disk, drawer);
  const restarted = await computer(t, 'fresh', fresh);
  await caughtUp(restarted);
  t.strictSame([await songsOf(restarted), await trashOf(restarted)], [0, 0]);
});

t.test("another computer's folder pauses the disk while that computer is off, until it is forgotten", async (t) => {
  const { laptop, disk, parts } = await laptopWithDisk(t);
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  const before = await hashesIn(disk);
  await desk.api.post('folders/add', { path: onDisk(disk, 'Music', 'Reeds') });
  t.match(await caughtUp(desk, laptop), [{ state: 'paused', sharedBy: ['desk'] }]);
  t.equal((await laptop.peer.core.session()).backupDisks.copies.payloads.length, 2, 'the other songs remain copies');
  await Promise.all([desk.peer.stop(), laptop.peer.stop()]);
  await fill(laptop.music, { 'new.flac': song(9) });
  const restarted = await computer(t, 'laptop', laptop, parts);
  t.match(await caughtUp(restarted), [{ state: 'paused', sharedBy: ['desk'] }]);
  t.strictSame(await hashesIn(disk), before);
  t.match(await restarted.run('forget', 'desk'), { code: 0 });
  t.match(await caughtUp(restarted), [{ state: 'complete', songs: 5 }]);
});

t.test('forgetting the computer that played from a backup moves none of its files', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  for (const album of ['Reeds', 'Kites']) await rm(join(laptop.music, album), { recursive: true });
  t.match(await caughtUp(laptop), [{ heldSongs: 3 }]);
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  await desk.api.post('folders/add', { path: onDisk(disk, 'Music') });
  t.match(await caughtUp(laptop, desk), [{ heldSongs: 0 }]);
  await desk.peer.stop();
  t.match(await laptop.run('forget', 'desk'), { code: 0 });
  await emptyTrash(laptop);
  t.strictSame(await musicOn(disk), before);
});

t.test('a file that rotted in the backup is reported instead of shared, unlike an edited one', async (t) => {
  const { disk, fresh } = await diskOfLostLaptop(t);
  const path = onDisk(disk, 'Music', 'loose.flac');
  const bytes = await readFile(path);
  const { mtimeMs } = await stat(path);
  bytes[bytes.length - 100]! ^= 1;
  await fill(onDisk(disk, 'Music'), { 'loose.flac': bytes, 'Kites/3.flac': song(9) });
  await utimes(path, new Date(), mtimeMs / 1_000);
  await fresh.api.post('folders/add', { path: onDisk(disk, 'Music') });
  await caughtUp(fresh);
  t.equal(await songsOf(fresh), 3);
  t.match((await fresh.run('status', '--files')).stdout, /loose\.flac.*was damaged/);
});

t.test('music beside the backup, or in a copy of it, is backed up as usual', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const { music: elsewhere } = await home(t);
  await cp(onDisk(disk), onDisk(elsewhere), { recursive: true });
  await fill(disk, { 'Beside/new.flac': song(9) });
  for (const path of [disk, onDisk(elsewhere, 'Music')]) await laptop.api.post('folders/add', { path });
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 5 }]);
});

t.test('a folder that is moved too deep is reported, and only a deleted song goes to the trash', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  // Moved files are recognised by their size and time, which these songs may have in common.
  await utimes(join(laptop.music, 'loose.flac'), 1e9, 1e9);
  await caughtUp(laptop);
  const deep = join(laptop.music, 'a/'.repeat(33));
  await fill(deep, { 'notes.txt': '' });
  await rename(join(laptop.music, 'Reeds'), join(deep, 'Reeds'));
  await rm(join(laptop.music, 'loose.flac'));
  await caughtUp(laptop);
  t.strictSame([await songsOf(laptop), await trashOf(laptop)], [1, 1]);
  await emptyTrash(laptop);
  t.hasProp(await musicOn(disk), 'Reeds/Marsh/1.flac');
  const [{ leftOut }] = await laptop.api.get('folders');
  t.match(leftOut, [{ path: join(deep, 'Reeds', 'Marsh'), reason: /more than 32 folders deep/ }]);
  await laptop.api.post('folders/add', { path: leftOut[0].path });
  await caughtUp(laptop);
  t.equal(await songsOf(laptop), 3, 'it can be shared by name');
});
