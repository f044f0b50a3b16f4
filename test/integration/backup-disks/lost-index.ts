// Which unlisted files a backup takes for its own.
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import {
  caughtUp,
  deletedOn,
  fill,
  inodesOn,
  laptopWithDisk,
  musicOn,
  onDisk,
  song,
} from '../../fixtures/backups/backup-disks.ts';
import { hashesIn } from '../../fixtures/computer.ts';

t.test('a lost index takes back renamed and deleted songs, and leaves folders for the car alone', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await rm(join(laptop.music, 'Kites'), { recursive: true });
  await caughtUp(laptop);
  await rename(disk, drawer);
  await caughtUp(laptop);
  await fill(onDisk(drawer, 'Music/Car'), {
    'Renamed/1.flac': song(1),
    'Deleted/3.flac': song(3),
    'Mix/duplicate.flac': song(4),
    'Mix/new.flac': song(5),
    'Unknown/6.flac': song(6),
  });
  await fill(onDisk(drawer), { 'Deleted/unknown.flac': song(7) });
  const car = Object.fromEntries(Object.entries(await musicOn(drawer)).filter(([path]) => path.startsWith('Car/')));
  const before = await inodesOn(drawer);
  for (const copy of [1, 2]) await rm(onDisk(drawer, `.spotify-peer/index-${copy}.txt`));
  await rename(join(laptop.music, 'Reeds'), join(laptop.music, 'Rushes'));
  await fill(laptop.music, { 'new.flac': song(5) });
  await caughtUp(laptop);
  await rename(drawer, disk);
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 4 }]);
  t.strictSame(await musicOn(disk), { ...car, ...(await hashesIn(laptop.music)) });
  t.has(await inodesOn(disk), {
    'Rushes/Marsh/1.flac': before['Reeds/Marsh/1.flac'],
    'loose.flac': before['loose.flac'],
  });
  t.strictSame(await deletedOn(disk), ['Kites/3.flac', 'Kites/cover.jpg', 'unknown.flac']);

  await laptop.api.post('trash/empty', {});
  await fill(laptop.music, { '6.flac': song(6) });
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), ['unknown.flac']);
  t.strictSame(await musicOn(disk), { ...car, ...(await hashesIn(laptop.music)) }, 'nothing is adopted later');
});
