// A disk whose id is damaged, or that couldn't be claimed, carries on. Nobody else's backup is written to.
import { existsSync } from 'node:fs';
import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Gate } from '../../../storage/gate/gate.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import {
  caughtUp,
  fill,
  laptopWithDisk,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';

const hidden = (disk: string, name = ''): string => onDisk(disk, '.spotify-peer', name);

/** @returns a function that ends the failures */
function failWrites(t: Test, path: string, code: string): () => void {
  const { perform } = Gate.prototype;
  Gate.prototype.perform = async function (call, thread) {
    const isWrite = call.name === 'open' && call.args[1] !== 'r';
    if (isWrite && String(call.args[0]).startsWith(path))
      throw Object.assign(new Error(code), { code, syscall: 'open' });
    return perform.call(this, call, thread);
  };
  const end = (): void => void (Gate.prototype.perform = perform);
  t.teardown(end);
  return end;
}

t.test('a disk with a damaged id keeps its name and consent, but is not repaired while it is shared', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  const { id } = await laptop.api.post('storage/disks', { folder: disk, withData: true });
  for (const hasSpare of [true, false]) {
    if (!hasSpare) await rm(hidden(disk, 'disk-2.json'));
    await writeFile(hidden(disk, 'disk.json'), '');
    await clock.skip(61_000);
    t.match(await caughtUp(laptop), [{ id, state: 'complete', withData: true }]);
    for (const name of ['disk.json', 'disk-2.json']) t.match(await readFile(hidden(disk, name), 'utf8'), id);
  }

  await laptop.peer.core.folders.add(onDisk(disk, 'Music'));
  await caughtUp(laptop);
  for (const [name, state] of [
    ['disk.json', 'paused'],
    ['disk-2.json', 'failing'],
  ]) {
    await writeFile(hidden(disk, name), '');
    const before = await hashesIn(disk);
    await clock.skip(61_000);
    t.match(await caughtUp(laptop), [{ state }]);
    t.strictSame(await hashesIn(disk), before);
  }
  await rm(hidden(disk), { recursive: true });
  await t.rejects(laptop.api.post('storage/disks', { folder: disk }), /a music folder is inside/);
  t.notOk(existsSync(hidden(disk)));
});

t.test('a backup without its hidden folder is failing, and is recognised by its songs', async (t) => {
  const { laptop, disk, media } = await laptopWithDisk(t);
  const { ino } = await stat(onDisk(disk, 'Music/loose.flac'));
  await rm(hidden(disk), { recursive: true });
  t.match(await caughtUp(laptop), [{ state: 'failing', error: /add the disk again/ }]);
  t.match(await laptop.api.get('storage'), { isFolderMissing: false });
  await laptop.api.post('storage/disks', { folder: disk });
  const disks = (await caughtUp(laptop)).map(({ name, state, songs }) => [name, state, songs]);
  t.strictSame(disks, [['RED', 'complete', 4]], 'no second entry is called unplugged');
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  t.equal((await stat(onDisk(disk, 'Music/loose.flac'))).ino, ino);

  const other = join(media, 'BLUE');
  await fill(onDisk(other, 'Music'), { 'loose.flac': Buffer.from(song(4)).reverse(), 'Kites/3.flac': song(3) });
  await t.rejects(laptop.api.post('storage/disks', { folder: other }), /another library/, 'sizes are not enough');
});

t.test('a full data disk is not blamed on the backup disk', async (t) => {
  const { laptop, disk, media } = await laptopWithDisk(t, {});
  const { id } = await laptop.api.post('storage/disks', { folder: disk });
  const settings = join(laptop.data, 'settings.json.new');
  t.teardown(holdGate(settings).release);
  const freeSpace = failWrites(t, settings, 'ENOSPC');
  await t.rejects(laptop.api.post('storage/disks', { folder: join(media, 'NEW') }), /this computer's disk is full/);
  await t.rejects(laptop.api.post('storage/disks/forget', { id }), /this computer's disk is full/);
  freeSpace();
});

t.test('a failed claim is retried, but not while another computer writes to the disk', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  const clock = new SkippingClock();
  const desk = await withMusic(t, 'desk', {}, { clock, listDrives: async () => [drawer] });
  await caughtUp(desk, laptop);
  let remount = failWrites(t, hidden(disk, 'writer.json'), 'EROFS');
  await desk.api.post('storage/disks', { folder: disk });
  remount();
  await clock.skip(61_000);
  await caughtUp(desk, laptop);
  t.match(await readFile(hidden(disk, 'writer.json'), 'utf8'), laptop.peer.core.id);

  remount = failWrites(t, hidden(drawer, 'writer.json'), 'EROFS');
  await rename(disk, drawer);
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(desk, laptop), [{ state: 'failing', error: 'the disk is read-only' }]);
  remount();
  await clock.skip(61_000);
  t.match(await caughtUp(desk, laptop), [{ state: 'complete', songs: 5 }]);
});

t.test('a disk that was read-only at the start catches up, although this computer wrote to it last', async (t) => {
  const { laptop, disk, clock, parts } = await laptopWithDisk(t);
  await laptop.peer.stop();
  const remount = failWrites(t, disk, 'EROFS');
  await fill(laptop.music, { 'new.flac': song(5) });
  const restarted = await computer(t, 'laptop', laptop, parts);
  t.match(await caughtUp(restarted), [{ state: 'failing', error: 'the disk is read-only' }]);
  remount();
  await clock.skip(61_000);
  t.match(await caughtUp(restarted), [{ state: 'complete', error: null, songs: 5 }]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('a disk that was read-only at the start recovers by itself, even with nothing to write', async (t) => {
  const { laptop, disk, clock, parts } = await laptopWithDisk(t);
  await laptop.peer.stop();
  const remount = failWrites(t, disk, 'EROFS');
  const restarted = await computer(t, 'laptop', laptop, parts);
  t.match(await caughtUp(restarted), [{ state: 'failing', error: 'the disk is read-only' }]);

  remount();
  await clock.skip(61_000);
  await settled(restarted);
  t.match((await restarted.api.get('status')).copies.protection.backupDisks, [{ state: 'complete', error: null }]);
});

t.test('a disk stops being called read-only when the song that it refused has been deleted', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  const remount = failWrites(t, disk, 'EROFS');
  await fill(laptop.music, { 'new.flac': song(5) });
  t.match(await caughtUp(laptop), [{ state: 'failing', error: 'the disk is read-only' }]);
  await rm(join(laptop.music, 'new.flac'));
  await caughtUp(laptop);

  remount();
  await clock.skip(61_000);
  await settled(laptop);
  t.match((await laptop.api.get('status')).copies.protection.backupDisks, [{ state: 'complete', error: null }]);
});

t.test('a read-only disk from another computer recovers by itself, even with nothing to write', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  const clock = new SkippingClock();
  const desk = await withMusic(t, 'desk', {}, { clock, listDrives: async () => [drawer] });
  await caughtUp(desk, laptop);
  const remount = failWrites(t, drawer, 'EROFS');
  await rename(disk, drawer);
  await caughtUp(laptop, desk);
  t.match(await caughtUp(desk, laptop), [{ state: 'failing', error: 'the disk is read-only' }]);

  remount();
  await clock.skip(61_000);
  await settled(desk, laptop);
  for (const { api } of [desk, laptop])
    t.match((await api.get('status')).copies.protection.backupDisks, [{ state: 'complete', error: null }]);
});
