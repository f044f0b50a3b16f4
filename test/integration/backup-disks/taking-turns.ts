// Several disks, several computers and a new laptop: a disk is known by its id.
import { cp, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import {
  ALBUMS,
  bytesIn,
  caughtUp,
  fill,
  laptopWithDisk,
  limitSize,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const safeSongs = async ({ api }: Computer): Promise<number> => (await api.get('safe')).protection.songs;

t.test('a second disk leaves the first alone, and both catch up', async (t) => {
  const { laptop, disk, media } = await laptopWithDisk(t);
  const blue = join(media, 'BLUE');
  t.match(await laptop.api.post('storage/folder', { folder: blue }), { folder: onDisk(blue), fullCopy: true });
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [
    { name: 'BLUE', songs: 5 },
    { name: 'RED', songs: 5 },
  ]);
  for (const each of [disk, blue]) t.strictSame(await musicOn(each), await hashesIn(laptop.music));
});

t.test('a swap at one mount point is noticed, and consent stays with its disk', async (t) => {
  const { laptop, disk, media, drawer } = await laptopWithDisk(t);
  await laptop.api.post('storage/disks', { folder: join(media, 'BLUE'), withData: true });
  await caughtUp(laptop);
  await rename(join(media, 'BLUE'), drawer);
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [
    { state: 'unplugged', songs: 4 },
    { state: 'complete', songs: 5 },
  ]);

  await rename(disk, `${drawer} too`);
  await rename(drawer, disk);
  t.match(await caughtUp(laptop), [
    { state: 'complete', withData: true },
    { state: 'unplugged', withData: false },
  ]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('a clone is untouched until it is chosen, and then is a disk of its own', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  const { id } = await laptop.api.post('storage/disks', { folder: disk, withData: true });
  await caughtUp(laptop);
  await rename(disk, drawer);
  await cp(drawer, disk, { recursive: true, preserveTimestamps: true });
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [{ state: 'unrecognised' }]);
  t.strictSame(await hashesIn(disk), await hashesIn(drawer));

  await laptop.api.post('storage/disks', { folder: disk });
  t.match(await caughtUp(laptop), [
    { id, state: 'unplugged' },
    { name: 'RED 2', songs: 5, withData: false },
  ]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('another computer of the house carries on with the disk, and only one writes to it', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await laptop.api.post('storage/disks', { folder: disk, withData: true });
  const desk = await withMusic(t, 'desk', {}, { listDrives: async () => [disk, drawer] });
  await caughtUp(desk, laptop);
  t.match(await caughtUp(desk, laptop), [{ computer: { name: 'laptop' } }], 'both can see it');

  await rename(disk, drawer);
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop, desk), [{ computer: { name: 'desk' }, state: 'complete', withData: true }]);
  t.strictSame(await musicOn(drawer), await hashesIn(laptop.music));

  await laptop.api.post('storage/disks', { folder: drawer });
  t.match(await caughtUp(desk, laptop), [{ computer: { name: 'laptop' } }], 'choosing it takes it over');
  t.strictSame(
    [(await desk.peer.core.session()).backupDisks.connected.length, await readdir(drawer)],
    [0, ['spotify-peer backup']],
  );
});

for (const way of ['restored', 'dragged back'])
  t.test(`a new laptop whose music was ${way} carries on with a disk that is over half full`, async (t) => {
    const { laptop, disk } = await laptopWithDisk(t);
    await laptop.peer.stop();
    const before = await musicOn(disk);
    const { ino } = await stat(onDisk(disk, 'Music/loose.flac'));
    limitSize(t, disk, Math.round(bytesIn(disk) / 0.55));
    const fresh = await computer(t, 'fresh');
    const untouched = await hashesIn(disk);
    await t.rejects(fresh.api.post('storage/disks', { folder: disk }), /another library/);
    t.strictSame(await hashesIn(disk), untouched);

    if (way === 'restored') await fresh.run('restore', '--from', disk, '--to', fresh.music);
    else await cp(onDisk(disk, 'Music'), fresh.music, { recursive: true });
    await caughtUp(fresh);
    await fresh.api.post('storage/disks', { folder: disk });
    t.match(await caughtUp(fresh), [{ state: 'complete', songs: 4 }]);
    t.strictSame([await musicOn(disk), await safeSongs(fresh)], [before, 4]);
    t.equal((await stat(onDisk(disk, 'Music/loose.flac'))).ino, ino);
  });

t.test("a second backup leaves another library's alone", async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  await laptop.peer.stop();
  const before = await hashesIn(onDisk(disk));
  const other = await withMusic(t, 'other', { 'own.flac': song(9), 'loose.flac': song(4) });
  await other.api.post('storage/disks', { folder: disk, beside: true });
  await caughtUp(other);
  t.strictSame(await hashesIn(`${onDisk(disk)} (2)/Music`), await hashesIn(other.music));
  t.strictSame(await hashesIn(onDisk(disk)), before);
});

t.test('a paused disk still plays, and a forgotten one neither counts nor changes', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const desk = await withMusic(t, 'desk', { 'desk.flac': song(6) });
  const [{ id } = { id: '' }] = await caughtUp(laptop, desk);
  await desk.peer.stop();
  await laptop.peer.core.forget(desk.peer.core.id);
  await laptop.api.post('storage', { fullCopy: false });
  const before = await hashesIn(disk);
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [{ state: 'paused', songs: 5, onlyThere: 1 }]);
  const to = (await home(t)).music;
  await laptop.run('restore', '--copy-only', '--to', to, '--original-names');
  t.strictSame(await hashesIn(to), await hashesIn(desk.music));

  await laptop.api.post('storage/disks/forget', { id });
  await laptop.api.post('storage', { fullCopy: true });
  t.strictSame([await caughtUp(laptop), await safeSongs(laptop), await hashesIn(disk)], [[], 0, before]);
});

t.test('a moved cache becomes a backup disk when full copy is turned on', async (t) => {
  const laptop = await withMusic(t, 'laptop', { 'own.flac': song(9) });
  const desk = await withMusic(t, 'desk', ALBUMS);
  const disk = (await home(t)).music;
  await protectedSongs(laptop, 5);
  await caughtUp(laptop, desk);
  await desk.peer.stop();
  await laptop.api.post('storage/folder', { folder: disk });
  await laptop.api.post('storage', { fullCopy: true });
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 5 }]);
  t.strictSame(await musicOn(disk), { ...(await hashesIn(desk.music)), ...(await hashesIn(laptop.music)) });
  t.strictSame(await readdir(disk), ['spotify-peer backup']);
});

t.test('other computers count the songs on the disk, and never take a cached copy for one of them', async (t) => {
  const { laptop } = await laptopWithDisk(t);
  await laptop.api.post('storage', { fullCopy: false });
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  await caughtUp(desk, laptop);
  t.equal(await safeSongs(desk), 4);

  await fill(desk.music, { 'new.flac': song(5) });
  await caughtUp(desk, laptop);
  await protectedSongs(desk, 1);
  await fill(laptop.music, { 'new.flac': song(5) });
  await caughtUp(desk, laptop);
  await rm(join(desk.music, 'new.flac'));
  await caughtUp(desk, laptop);
  t.equal(await safeSongs(laptop), 4);
  t.ok((await safeSongs(desk)) <= 4);
});

t.test('the disk takes over from a leaving computer, although the cache has no room', async (t) => {
  const { laptop } = await laptopWithDisk(t);
  await laptop.api.post('storage', { cacheBytes: 0 });
  const desk = await withMusic(t, 'desk', { 'desk.flac': song(6) });
  await caughtUp(laptop, desk);
  t.match(await desk.run('retire'), { code: 0, stdout: /verified/ });
});

t.test('consent holds when the house goes private, but not in another house', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  await laptop.api.post('storage/disks', { folder: disk, withData: true });
  await laptop.api.post('network/close', {});
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 5, withData: true }]);
  const to = (await home(t)).music;
  await laptop.run('restore', '--from', disk, '--to', to);
  t.strictSame(await hashesIn(to), await hashesIn(laptop.music));

  const friend = await computer(t, 'friend');
  await friend.api.post('network/close', {});
  await laptop.api.post('network/join', { code: (await friend.api.get('network')).code });
  await caughtUp(laptop, friend);
  t.match(await caughtUp(laptop, friend), [{ state: 'complete', songs: 5, withData: false }]);
});

t.test('an album that is kept on the laptop is copied off the disk, and plays without it', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  const desk = await withMusic(t, 'desk', { 'desk.flac': song(6) });
  await caughtUp(laptop, desk);
  await desk.peer.stop();
  const { songs } = await laptop.api.get('songs');
  const { albumId } = songs.find(({ title }: { title: string }) => title === 'Song 6');
  await laptop.api.post('pins/collections', { kind: 'album', id: albumId, pinned: true });
  await caughtUp(laptop);
  await rename(disk, drawer);
  await caughtUp(laptop);
  t.equal((await laptop.api.get('safe')).protection.playable, 5);
});

t.test('only a disk that was still connected is reported as waiting for its offline computer', async (t) => {
  const { laptop, disk, media, drawer } = await laptopWithDisk(t);
  const desk = await withMusic(t, 'desk', {});
  await laptop.api.post('storage/disks', { folder: join(media, 'BLUE') });
  await rename(disk, drawer);
  const statesOf = (disks: DiskJson[]) =>
    disks.map(({ state, isComputerOffline = false }) => [state, isComputerOffline]);
  t.strictSame(statesOf(await caughtUp(desk, laptop)), [
    ['complete', false],
    ['unplugged', false],
  ]);

  await laptop.peer.stop();
  const read = async (): Promise<DiskJson[]> => (await desk.api.get('storage')).backupDisks;
  const { value } = await until('laptop is missed', read, ([blue]) => blue?.state === 'unplugged');
  t.strictSame(statesOf(value), [
    ['unplugged', true],
    ['unplugged', false],
  ]);
});

t.test("a forgotten computer's disk is no longer listed, until it is plugged in elsewhere", async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const media = (await home(t)).music;
  const listDrives = async (): Promise<string[]> => (await readdir(media)).map((name) => join(media, name));
  const desk = await withMusic(t, 'desk', {}, { listDrives });
  t.match(await caughtUp(desk, laptop), [{ name: 'RED' }]);

  await laptop.peer.stop();
  await caughtUp(desk);
  t.match(await desk.run('forget', 'laptop'), { code: 0 });
  t.strictSame(await caughtUp(desk), []);
  t.notMatch((await desk.run('status')).stdout, 'RED');

  await rename(disk, join(media, 'RED'));
  t.match(await caughtUp(desk), [{ name: 'RED', computer: { name: 'desk' } }]);
});
