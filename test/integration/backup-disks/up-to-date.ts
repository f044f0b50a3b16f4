// A disk is only called up to date when it has the latest playlists and likes too.
import { readdir, rename, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { readBackupDisk } from '../../../peer/recovery/disk-data/on-disk.ts';
import { USER_DATA } from '../../../storage/backup-disk/layout.ts';
import { laptopWithDisk, onDisk, song } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const MUSIC = { '1.flac': song(1) };
const SAVED = { state: 'complete', userData: 'saved', canUnplug: true };
const PENDING = { state: 'copying', userData: 'pending', canUnplug: false };

const cardOn = async ({ api }: Computer): Promise<DiskJson> => (await api.get('safe')).protection.backupDisks[0];
const itemsOn = async (disk: string) => (await readBackupDisk(disk)).backups[0]?.items ?? 0;

t.test('an edit is pending until it is saved, by itself or from another computer', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t, MUSIC);
  const { id } = await cardOn(laptop);
  t.match((await laptop.run('status')).stdout, /Playlists and likes: no current backup on any disk.*--with-data/);
  const songs = (await laptop.api.get('search?q=Song')).songs.map((one: { id: string }) => one.id);
  await laptop.api.post('storage/disks/data', { id, withData: true });
  await laptop.api.post('playlists', { profile: 'Guest', name: 'Marsh' });
  await settled(laptop);
  const items = await itemsOn(disk);

  await laptop.api.post('stars', { profile: 'Guest', starred: true, songs });
  t.has(await cardOn(laptop), PENDING);
  await clock.skip(60_000);
  await settled(laptop);
  t.has([await cardOn(laptop), await itemsOn(disk)], [SAVED, items + 1]);

  const desk = await computer(t, 'desk');
  t.has(await cardOn(desk), SAVED);
  await desk.api.post('playlists', { profile: 'Guest', name: 'Kites' });
  t.has(await cardOn(desk), PENDING);
  await desk.api.post('storage/disks/data/save', { id });
  await settled(laptop, desk);
  t.has([await cardOn(desk), await itemsOn(disk)], [SAVED, items + 2]);

  await desk.api.post('storage/disks/data', { id, withData: false });
  await settled(laptop, desk);
  t.has(await cardOn(laptop), { state: 'complete', userData: 'off' });
});

t.test('user data is not written through a link, and the disk fails until the link is gone', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t, MUSIC);
  const outside = (await home(t)).music;
  await symlink(outside, onDisk(disk, USER_DATA), 'junction');
  await laptop.api.act('playlists', { name: 'Marsh' });
  t.match(await laptop.api.post('storage/data', { withData: true }), { error: /is a link/ });
  await clock.skip(60_000);
  await settled(laptop);
  const card = await cardOn(laptop);
  t.has(card, { state: 'failing', userData: 'failed' });
  t.strictSame(await readdir(outside), []);

  await rename(onDisk(disk, USER_DATA), join(disk, 'link'));
  await clock.skip(120_000);
  await settled(laptop);
  t.has(await cardOn(laptop), SAVED, 'it tries again by itself');
});

t.test('going private warns about a disk that gets user data, and says how to stop that', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await laptop.api.post('storage/data', { withData: true });
  t.match((await laptop.run('house', 'close', '--json')).stderr, /RED still gets .* unencrypted.*--no-with-data/s);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--no-with-data');
  t.has(await cardOn(laptop), { withData: false });
});
