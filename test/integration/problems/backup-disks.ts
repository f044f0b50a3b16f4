// Causes each problem of a backup disk, and follows its remedy.
import { cp, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { USER_DATA } from '../../../storage/backup-disk/layout.ts';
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
import { hashesIn } from '../../fixtures/computer.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { expectFixed, expectNoProblems, expectProblem } from '../../fixtures/problems.ts';
import { followOffers } from '../../fixtures/backups/restore-offers.ts';
import { home } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;

t.test('a laptop with one disk', async (t) => {
  const { laptop, disk, drawer, clock } = await laptopWithDisk(t);
  const { api, music } = laptop;
  const addSong = async (number: number): Promise<void> => {
    await fill(music, { [`${number}.flac`]: song(number) });
    await caughtUp(laptop);
  };
  const move = async (from: string, to: string): Promise<void> => {
    await rename(from, to);
    await caughtUp(laptop);
  };
  const expectCompleteBackup = async (t: Test): Promise<void> => {
    await caughtUp(laptop);
    await expectNoProblems(t, laptop);
    t.strictSame(await musicOn(disk), await hashesIn(music));
  };
  await api.act('playlists', { name: 'Marsh' });

  await t.test('playlists that have no backup are added to the disk, once it can be written to', async (t) => {
    const { id } = (await expectProblem(t, laptop, 'disk-data-nowhere')).disk;
    await symlink((await home(t)).music, onDisk(disk, USER_DATA), 'junction');
    await api.post('storage/disks/data', { id, withData: true });
    await expectFixed(t, laptop, 'disk-data-nowhere', 'check-disk');
    await expectProblem(t, laptop, 'disk-data-failed');
    await rename(onDisk(disk, USER_DATA), join(disk, 'link'));
    await api.post('storage/disks/data/save', { id });
    await expectFixed(t, laptop, 'disk-data-failed', 'check-disk');
    await expectCompleteBackup(t);
    t.match(await api.get(`storage/disks/data?id=${id}`), { people: ['Anna'] });
  });

  await t.test('a disk in a drawer is no problem until it lacks a song, or a month has passed', async (t) => {
    await move(disk, drawer);
    await expectNoProblems(t, laptop);
    await addSong(5);
    await expectProblem(t, laptop, 'disk-unplugged', { disk: { name: 'RED' } });
    await clock.skip(31 * DAY_MS);
    await expectProblem(t, laptop, 'disk-overdue');
    await move(drawer, disk);
    await expectCompleteBackup(t);
  });

  await t.test('a paused disk catches up when it is resumed', async (t) => {
    await api.post('storage', { fullCopy: false });
    await addSong(6);
    await expectProblem(t, laptop, 'disk-paused');
    await api.post('storage', { fullCopy: true });
    await expectFixed(t, laptop, 'disk-paused', 'check-disk');
    await expectCompleteBackup(t);
  });

  await t.test('a read-only disk catches up when it works again', async (t) => {
    const fault = failWith('EROFS', disk, ['write']);
    await addSong(7);
    await expectProblem(t, laptop, 'disk-failing');
    fault.resume();
    await clock.skip(DAY_MS);
    await expectCompleteBackup(t);
  });

  await t.test('a backup that is shared as music keeps its files when the folder is removed', async (t) => {
    const path = onDisk(disk, 'Music');
    await api.post('folders/add', { path });
    await expectProblem(t, laptop, 'disk-shared', { disk: { sharedBy: ['laptop'] } });
    await api.post('folders/remove', { path });
    await expectCompleteBackup(t);
  });

  await t.test('a mass deletion is put back from the disk', async (t) => {
    const before = await hashesIn(music);
    for (const name of ['Reeds', 'Kites', '5.flac', '6.flac']) await rm(join(music, name), { recursive: true });
    await caughtUp(laptop);
    await expectProblem(t, laptop, 'mass-deletion', { songs: 5 });
    await expectProblem(t, laptop, 'disk-holds-deleted', { disk: { heldSongs: 5 } });
    await api.post('trash/put-back', { songs: (await api.get('trash')).songs.map(({ id }: any) => id) });
    await expectFixed(t, laptop, 'mass-deletion', 'open-trash');
    await expectFixed(t, laptop, 'disk-holds-deleted', 'open-trash');
    await expectCompleteBackup(t);
    t.strictSame(await hashesIn(music), before);
  });

  await t.test('a clone is used once it is added', async (t) => {
    await move(disk, drawer);
    await cp(drawer, disk, { recursive: true, preserveTimestamps: true });
    await addSong(8);
    await expectProblem(t, laptop, 'disk-unrecognised');
    await api.post('storage/disks', { folder: disk, withData: true });
    await expectFixed(t, laptop, 'disk-unrecognised', 'add-disk');
    await expectCompleteBackup(t);
  });
});

t.test('a full disk keeps its songs when a larger one is added', async (t) => {
  const { laptop, disk, media } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  limitSize(t, disk, bytesIn(disk));
  await fill(laptop.music, { 'new.flac': song(5) });
  await caughtUp(laptop);
  await expectProblem(t, laptop, 'disk-full', { disk: { name: 'RED', songsLeft: 1 } });
  const larger = join(media, 'BLUE');
  await laptop.api.post('storage/disks', { folder: larger, withData: true });
  await caughtUp(laptop);
  await expectFixed(t, laptop, 'disk-full', 'add-disk');
  await expectNoProblems(t, laptop);
  t.strictSame([await musicOn(disk), await musicOn(larger)], [before, await hashesIn(laptop.music)]);
});

t.test("a backup on the music's own disk is a problem until another disk is added", async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  const before = await hashesIn(laptop.music);
  await laptop.api.post('storage/disks', { folder: laptop.music, withData: true });
  await expectProblem(t, laptop, 'disk-not-separate');
  const usb = (await home(t)).music;
  await laptop.api.post('storage/disks', { folder: usb, withData: true });
  await caughtUp(laptop);
  await expectFixed(t, laptop, 'disk-not-separate', 'add-disk');
  await expectNoProblems(t, laptop);
  t.strictSame(await musicOn(usb), before);
});

t.test("a first disk that the system can't identify counts once it is confirmed", async (t) => {
  const nas = await withMusic(t, 'nas', ALBUMS, { diskOf: async () => UNKNOWN_DISK });
  await expectProblem(t, nas, 'no-backup', { songs: 4 });
  const usb = (await home(t)).music;
  await nas.api.post('storage/disks', { folder: usb, withData: true });
  await expectFixed(t, nas, 'no-backup', 'add-disk');
  const { disk } = await expectProblem(t, nas, 'disk-unconfirmed');
  await nas.api.post('storage/disks/separate', { id: disk.id });
  await expectFixed(t, nas, 'disk-unconfirmed', 'check-disk');
  await caughtUp(nas);
  await expectNoProblems(t, nas);
  t.strictSame(await musicOn(usb), await hashesIn(nas.music));
});

t.test("restoring a lost laptop's disk keeps what its replacement has added", async (t) => {
  const { laptop, disk, parts } = await laptopWithDisk(t, { ...ALBUMS, 'lost.flac': song(5) });
  await laptop.api.act('playlists', { name: 'Old' });
  await laptop.api.post('storage/data', { withData: true });
  await caughtUp(laptop);
  await laptop.peer.stop();

  const fresh = await withMusic(t, 'fresh', ALBUMS, parts);
  await fresh.api.act('playlists', { name: 'New' });
  await expectProblem(t, fresh, 'restore-offer', { offer: { missing: { songs: 1, playlists: 1 } } });
  await fresh.api.post('storage/disks', { folder: disk, withData: true });
  await expectProblem(t, fresh, 'disk-data-outranked');
  await followOffers(await Client.local(fresh.data));
  await expectFixed(t, fresh, 'restore-offer', 'restore-disk');
  await parts.clock.skip(60_000);
  t.match(await caughtUp(fresh), [{ userData: 'saved' }]);
  await expectFixed(t, fresh, 'disk-data-outranked', 'restore-disk');
  await expectNoProblems(t, fresh);
  t.strictSame((await fresh.api.get('playlists')).map(({ name }: any) => name).sort(), ['New', 'Old']);
  t.strictSame(await hashesIn(fresh.music), await hashesIn(laptop.music));
});

t.test('a retiring computer counts the songs that its backup disk has', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await caughtUp(laptop);
  const { total } = await laptop.api.get('leave');
  t.ok(total > 0);
  await rename(disk, drawer);
  await caughtUp(laptop);
  await fill(laptop.music, { 'new.flac': song(99) });
  await caughtUp(laptop);
  await laptop.api.post('leave', { leaving: true });
  await caughtUp(laptop);
  t.has(await laptop.api.get('leave'), { total: total + 1, backedUp: total });
});
