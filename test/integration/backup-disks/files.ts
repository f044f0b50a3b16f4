// What a backup disk holds as the music changes, and what it never lets go of.
import { cp, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, ogg } from '../../fixtures/audio.ts';
import {
  ALBUMS,
  bytesIn,
  caughtUp,
  deletedOn,
  fill,
  laptopWithDisk,
  limitSize,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;

t.test('the disk has the same files as the music folder, through moves, retags and new covers', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, {
    ...ALBUMS,
    'gym/same.flac': song(3),
    'rips/image.flac': flac({ seconds: 3, frequency: 555 }),
    'rips/my rip.cue': cueSheet('image.flac', ['Quay', 'Buoy']),
    'voice.ogg': await ogg({ tags: tags('Voice') }),
  });
  const { music } = laptop;
  t.strictSame(await musicOn(disk), await hashesIn(music));
  const before = await stat(onDisk(disk, 'Music/Reeds/Marsh/1.flac'));
  t.ok(Math.abs(before.mtimeMs - (await stat(join(music, 'Reeds/Marsh/1.flac'))).mtimeMs) < 2, 'with their times');

  await rename(join(music, 'Reeds'), join(music, 'The Reeds'));
  await rm(join(music, 'gym'), { recursive: true });
  await fill(music, {
    'loose.flac': song(4, 'Egret'),
    'Kites/cover.jpg': 'a better picture',
    'voice.ogg': await ogg({ tags: tags('New') }),
  });
  t.match(await caughtUp(laptop), [{ state: 'complete', canUnplug: true, songs: 6 }]);
  t.strictSame(await musicOn(disk), await hashesIn(music));
  t.equal((await stat(onDisk(disk, 'Music/The Reeds/Marsh/1.flac'))).ino, before.ino, 'a moved song is renamed');
  t.strictSame(await deletedOn(disk), ['Kites/cover.jpg']);
  const oldTags = onDisk(disk, '.spotify-peer/tags');
  const kept = await Promise.all(Object.keys(await hashesIn(oldTags)).map((path) => readFile(join(oldTags, path))));
  t.ok(
    kept.some((bytes) => bytes.includes('Song 4') && bytes.length < song(4).length / 2),
    'the old tags stay, without their audio',
  );
});

t.test('a deleted song waits in Deleted, can be put back, and goes when the trash is emptied', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  const before = await hashesIn(laptop.music);
  await rm(join(laptop.music, 'Kites'), { recursive: true });
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), ['Kites/3.flac', 'Kites/cover.jpg']);
  t.match(await laptop.run('restore', '--deleted', '--in-place'), { code: 0 });
  await caughtUp(laptop);
  t.strictSame([await hashesIn(laptop.music), await musicOn(disk), await deletedOn(disk)], [before, before, []]);

  await fill(laptop.music, { 'loose.flac': song(5) });
  await caughtUp(laptop);
  await clock.skip(40 * DAY_MS);
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), ['loose.flac'], 'replaced audio stays while there is space');
  await fill(onDisk(disk), { 'Deleted/mine.txt': 'not written by the program' });
  await laptop.api.post('trash/empty', {});
  await caughtUp(laptop);
  t.strictSame([await musicOn(disk), await deletedOn(disk)], [await hashesIn(laptop.music), ['mine.txt']]);
});

t.test('wiped tags can be restored from the disk', async (t) => {
  const { laptop } = await laptopWithDisk(t);
  const before = await hashesIn(laptop.music);
  await fill(laptop.music, { 'loose.flac': flac({ frequency: 340, tags: {} }) });
  await caughtUp(laptop);
  const to = (await home(t)).music;
  await laptop.run('restore', '--deleted', '--to', to, '--original-names');
  t.strictSame(await hashesIn(to), { 'loose.flac': before['loose.flac'] });
});

t.test('a mass deletion leaves the disk as it was, and restores, until the trash is emptied', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  for (const folder of ['Kites', 'Reeds']) {
    await rm(join(laptop.music, folder), { recursive: true });
    await caughtUp(laptop);
    await clock.skip(DAY_MS);
  }
  await clock.skip(40 * DAY_MS);
  t.match(await caughtUp(laptop), [{ heldSongs: 3 }]);
  const to = (await home(t)).music;
  await laptop.run('restore', '--from', disk, '--to', to);
  t.strictSame([await musicOn(disk), await hashesIn(to)], [before, before]);

  await laptop.api.post('trash/empty', {});
  t.match(await caughtUp(laptop), [{ heldSongs: 0 }]);
  t.strictSame([Object.keys(await musicOn(disk)), await deletedOn(disk)], [['loose.flac'], []]);
});

t.test('songs whose audio was rewritten are restored under their own names, beside the held ones', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, { 'A/1.flac': song(1), 'A/2.flac': song(2), 'A/3.flac': song(3) });
  const earlier = Object.entries(await musicOn(disk)).map(([path, hash]) => [path.replace('.', ' (2).'), hash]);
  await fill(laptop.music, { 'A/1.flac': song(11), 'A/2.flac': song(12), 'A/3.flac': song(13) });
  t.match(await caughtUp(laptop), [{ heldSongs: 3 }]);
  const to = (await home(t)).music;
  await laptop.run('restore', '--from', disk, '--to', to);
  t.strictSame(await hashesIn(to), { ...(await hashesIn(laptop.music)), ...Object.fromEntries(earlier) });
});

t.test('a full disk keeps what it has, and says how much it needs', async (t) => {
  const { laptop, disk, parts, clock } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  await fill(disk, { 'holiday.mov': Buffer.alloc(1e6) });
  limitSize(t, disk, bytesIn(disk));
  await laptop.peer.stop();
  await fill(laptop.music, { 'new.flac': song(5) });
  const again = await computer(t, 'laptop', laptop, parts);
  const [full] = await caughtUp(again);
  t.match(full, { state: 'full', songs: 4, songsLeft: 1 });
  t.strictSame(await musicOn(disk), before);

  await fill(disk, { 'holiday.mov': Buffer.alloc(1e6 - full!.neededBytes) });
  await clock.skip(60_000);
  t.match(await caughtUp(again), [{ state: 'complete', songs: 5, neededBytes: 0 }]);
});

t.test('a deleted song gives way to a new one only after 30 days', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t, { ...ALBUMS, 'long.flac': flac({ seconds: 20 }) });
  limitSize(t, disk, bytesIn(disk));
  await rm(join(laptop.music, 'long.flac'));
  await fill(laptop.music, { 'new.flac': song(5) });
  await caughtUp(laptop);
  await clock.skip(29 * DAY_MS);
  t.match(await caughtUp(laptop), [{ state: 'full' }]);
  t.strictSame(await deletedOn(disk), ['long.flac']);
  await clock.skip(2 * DAY_MS);
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  t.strictSame(await deletedOn(disk), []);
});

t.test("edited files and other people's files stay, and ours are written again", async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  await rename(disk, drawer);
  await caughtUp(laptop);
  await fill(onDisk(drawer, 'Music'), { 'loose.flac': song(4, 'Edited in the car'), 'new.flac': song(8) });
  await utimes(onDisk(drawer, 'Music/Reeds/Marsh/1.flac'), 1e9, 1e9);
  const theirs = await musicOn(drawer);
  await rm(onDisk(drawer, 'Music/Kites'), { recursive: true });
  await fill(laptop.music, { 'new.flac': song(5) });
  await rename(drawer, disk);
  await caughtUp(laptop);
  const ours = await hashesIn(laptop.music);
  t.strictSame(await musicOn(disk), {
    ...theirs,
    'loose (2).flac': ours['loose.flac'],
    'new (2).flac': ours['new.flac'],
  });

  for (const name of ['loose.flac', 'new.flac']) await rm(join(laptop.music, name));
  await caughtUp(laptop);
  await laptop.api.post('trash/empty', {});
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), theirs);
});

t.test('the disk and the music folder repair each other', async (t) => {
  const folders = await home(t);
  await fill(folders.music, ALBUMS);
  for (const path of Object.keys(ALBUMS)) await utimes(join(folders.music, path), 1e9, 1e9);
  const laptop = await computer(t, 'laptop', folders);
  const { music: disk } = await home(t);
  await laptop.api.post('storage/disks', { folder: disk });
  await caughtUp(laptop);
  const before = await musicOn(disk);
  await rm(onDisk(disk, '.spotify-peer/hashes'));
  for (const path of [onDisk(disk, 'Music/loose.flac'), join(laptop.music, 'Kites/3.flac')]) {
    const bytes = await readFile(path);
    await writeFile(path, bytes.fill(7, bytes.length - 100, bytes.length - 90));
    await utimes(path, 1e9, 1e9);
  }
  await laptop.run('verify');
  t.match(await laptop.run('verify', '--repair'), { code: 0 });
  await rm(join(laptop.music, 'Kites/3.flac.damaged'));
  await caughtUp(laptop);
  t.strictSame([await musicOn(disk), await hashesIn(laptop.music)], [before, before]);
});

t.test('an album that is removed from the connected disk is written again', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  await rm(onDisk(disk, 'Music/Kites'), { recursive: true });
  await clock.skip(30_000);
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('a lost index is rebuilt without copying anything twice', async (t) => {
  const { laptop, disk, parts } = await laptopWithDisk(t);
  await laptop.peer.stop();
  for (const copy of [1, 2]) await rm(onDisk(disk, `.spotify-peer/index-${copy}.txt`));
  t.match(await caughtUp(await computer(t, 'laptop', laptop, parts)), [{ state: 'complete', songs: 4 }]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('different albums get numbered folders, and a mirrored one is stored once', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  const desk = await withMusic(t, 'desk', { 'KITES/3.flac': song(6), 'KITES/cover.jpg': 'a third picture' });
  await cp(join(laptop.music, 'Reeds'), join(desk.music, 'mirror/Reeds'), { recursive: true });
  await caughtUp(laptop, desk);
  const theirs = await hashesIn(join(desk.music, 'KITES'));
  t.strictSame(await musicOn(disk), {
    ...before,
    'KITES (2)/3.flac': theirs['3.flac'],
    'KITES (2)/cover.jpg': theirs['cover.jpg'],
  });
  t.strictSame(await deletedOn(disk), []);
});

t.test('a backup inside a music folder is not scanned, and makes nothing safe', async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  await laptop.api.post('storage/disks', { folder: laptop.music });
  await caughtUp(laptop);
  await rm(join(laptop.music, 'loose.flac'));
  t.match(await caughtUp(laptop), [{ songs: 3, isSameDisk: true }]);
  t.match((await laptop.api.get('safe')).protection, { songs: 0, total: 3 });
});
