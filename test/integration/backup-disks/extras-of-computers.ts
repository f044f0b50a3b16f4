// Extras belong to one computer, while a backup disk may move between several, or outlive them.
import { readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import {
  caughtUp,
  deletedOn,
  type Files,
  fill,
  inodesOn,
  laptopWithDisk,
  musicOn,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, songOn, SONGS, withoutBackup } from '../../fixtures/backups/extras.ts';
import { type Computer, hashesIn } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const MUSIC = { ...SONGS, ...EXTRAS };

/** A laptop whose backup disk is moved to a desk and back. */
async function twoComputers(t: Test, files: Files) {
  const { laptop, disk, drawer } = await laptopWithDisk(t, MUSIC);
  const desk = await withMusic(t, 'desk', files, { listDrives: async () => [drawer] });
  await caughtUp(laptop, desk);

  const moveTo = async (computer: Computer): Promise<void> => {
    await (computer === desk ? rename(disk, drawer) : rename(drawer, disk));
    await caughtUp(computer === desk ? laptop : desk, computer);
    await caughtUp(computer, laptop, desk);
  };
  return { laptop, desk, disk, deskDisk: drawer, moveTo };
}

async function isMentionedIn(folder: string, text: string): Promise<boolean> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  for (const entry of entries.filter((each) => each.isFile()))
    if ((await readFile(join(entry.parentPath, entry.name))).includes(text)) return true;
  return false;
}

t.test("a disk gets a computer's extras only there, and only there do they move to Deleted", async (t) => {
  // The desk has another album in a folder that is also called Kites.
  const own = { 'Kites/9.flac': songOn('Other kites', 9), 'Kites/Xylophone.pdf': 'Quizzical' };
  const { laptop, desk, disk, deskDisk, moveTo } = await twoComputers(t, own);
  t.strictSame(await musicOn(disk), hashesOf({ ...MUSIC, 'Kites (2)/9.flac': own['Kites/9.flac'] }));
  for (const each of [laptop, desk]) t.strictSame(await withoutBackup(each), ['desk']);
  t.match((await laptop.run('status')).stdout, /booklets and other extras on desk have no backup/);

  await moveTo(desk);
  t.has(await musicOn(deskDisk), hashesOf({ ...MUSIC, 'Kites (2)/Xylophone.pdf': 'Quizzical' }));
  for (const each of [laptop, desk]) t.strictSame(await withoutBackup(each), []);

  await rm(join(laptop.music, 'Kites/notes.txt'));
  await caughtUp(desk, laptop);
  t.strictSame(await deletedOn(deskDisk), []);

  await moveTo(laptop);
  t.strictSame(await deletedOn(disk), ['Kites/notes.txt']);
  t.ok('Kites (2)/Xylophone.pdf' in (await musicOn(disk)));

  await Promise.all([laptop.peer.stop(), desk.peer.stop()]);
  t.ok(await isMentionedIn(laptop.data, '9.flac'), "a song's name is stored with its copy");
  for (const text of ['Xylophone', 'Quizzical']) t.notOk(await isMentionedIn(laptop.data, text), text);

  const to = (await home(t)).music;
  t.match(await laptop.run('restore', '--from', disk, '--to', to), { code: 0 });
  t.strictSame(await hashesIn(to), await musicOn(disk));
});

t.test('an extra that two computers have is stored once, until both have deleted it', async (t) => {
  const { laptop, desk, disk, deskDisk, moveTo } = await twoComputers(t, MUSIC);
  await moveTo(desk);
  t.strictSame(await musicOn(deskDisk), hashesOf(MUSIC));

  await rm(join(desk.music, 'Kites/notes.txt'));
  await caughtUp(desk, laptop);
  t.strictSame(await musicOn(deskDisk), hashesOf(MUSIC));

  await rm(join(laptop.music, 'Kites/notes.txt'));
  await moveTo(laptop);
  t.strictSame(await deletedOn(disk), ['Kites/notes.txt']);
});

t.test('a new computer that is restored from a disk takes over its extras', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  const before = await inodesOn(disk);
  await laptop.peer.stop();

  const successor = await withMusic(t, 'successor', {});
  t.match(await successor.run('restore', '--from', disk, '--to', successor.music, '--only-missing'), { code: 0 });
  await caughtUp(successor);
  await successor.api.post('storage/disks', { folder: disk });
  await caughtUp(successor);
  t.strictSame(await hashesIn(successor.music), hashesOf(MUSIC));
  t.strictSame(await inodesOn(disk), before);

  await fill(successor.music, { 'Kites/notes.txt': 'recorded in June' });
  await caughtUp(successor);
  t.strictSame(await musicOn(disk), await hashesIn(successor.music));
  t.strictSame(await deletedOn(disk), ['Kites/notes.txt']);
});
