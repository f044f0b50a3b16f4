// Release 0.10 knows nothing of extras, and still works with a disk that has them.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { caughtUp, deletedOn, laptopWithDisk, musicOn, onDisk } from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, songOn, SONGS, withoutBackup } from '../../fixtures/backups/extras.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, releasedProgram, TENTH } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const MUSIC = { ...SONGS, ...EXTRAS };
const skip = releasedMissing();

t.test('0.10 restores the songs from a disk with extras, and takes those for unlisted files', { skip }, async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await laptop.peer.stop();
  const { music: to, data } = await home(t);

  const args = [releasedProgram(TENTH), 'restore', '--from', disk, '--to', to, '--data', data, '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  t.match(JSON.parse(stdout), { state: 'done', missing: 0, unverified: Object.keys(EXTRAS).length });
  t.strictSame(await hashesIn(to), hashesOf(MUSIC));
});

t.test('0.10 backs up to a disk with extras and leaves them alone', { skip }, async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t, MUSIC);
  const own = { 'Old/9.flac': songOn('Old', 9) };
  await rename(disk, drawer);
  await caughtUp(laptop);
  await rename(join(laptop.music, 'Reeds'), join(laptop.music, 'Rushes'));
  await rm(join(laptop.music, 'Kites'), { recursive: true });
  await caughtUp(laptop);

  const old = await releasedComputer(t, TENTH, own);
  await until(
    '0.10 knows the disk and the songs',
    async () => ({ storage: await old.api.get('storage'), status: await old.api.get('status') }),
    ({ storage, status }) => storage.backupDisks.length === 1 && status.catalog.songs === 4,
  );
  await old.api.post('storage/disks', { folder: drawer });
  const written = ['Music/Old/9.flac', 'Music/Rushes/Marsh/1.flac'];
  await until(
    '0.10 has caught up',
    () => old.api.get('storage'),
    ({ backupDisks: [{ state }] }) =>
      state === 'complete' &&
      written.every((path) => existsSync(onDisk(drawer, path))) &&
      !existsSync(onDisk(drawer, 'Music/Kites/4.flac')),
  );
  t.has(await musicOn(drawer), hashesOf(EXTRAS));

  await old.stop();
  await rename(drawer, disk);
  await laptop.api.post('storage/disks', { folder: disk });
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), { ...(await hashesIn(laptop.music)), ...hashesOf(own) });
  t.strictSame(await deletedOn(disk), ['Kites/4.flac', 'Kites/notes.txt']);
  t.strictSame(await withoutBackup(laptop), []);
});
