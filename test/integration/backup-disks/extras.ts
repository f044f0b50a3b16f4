// Which extras a backup disk takes, and how it follows them when they change.
import { mkdir, readFile, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { INCOMING } from '../../../storage/backup-disk/layout.ts';
import { Gate } from '../../../storage/gate/gate.ts';
import {
  bytesIn,
  caughtUp,
  deletedOn,
  fill,
  inodesOn,
  laptopWithDisk,
  limitSize,
  musicOn,
  onDisk,
} from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, songOn, SONGS, withoutBackup } from '../../fixtures/backups/extras.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const MUSIC = { ...SONGS, ...EXTRAS };
const MARSH = Object.keys(MUSIC)
  .filter((path) => path.startsWith('Reeds/'))
  .sort();

t.test("a disk takes the extras in an album's folder, and nothing else", async (t) => {
  const taken = { ...MUSIC, 'Kites/empty.txt': '', 'Bought/1.m4p': 'a purchase', 'Bought/booklet.pdf': 'its pages' };
  const songs = { 'loose.flac': songOn('Loose', 5), 'Mix/6.flac': songOn('One', 6), 'Mix/7.flac': songOn('Two', 7) };
  const others = [
    ...['taxes.pdf', 'Papers/will.pdf', 'Mix/letter.pdf', 'Reeds/contract.pdf', 'Kites/a/b/c/deep.pdf'],
    ...['Kites/show.mov', 'Kites/broken.m4a', 'Kites/.diary.txt', 'Kites/.git/notes.txt', 'Kites/secret.txt'],
    'Kites/Private/photo.png',
  ];
  const { laptop, disk } = await laptopWithDisk(t, {
    ...taken,
    ...songs,
    ...Object.fromEntries(others.map((name) => [name, name])),
    '.ndignore': 'secret.txt\nPrivate/\n',
  });

  const documents = (await home(t)).music;
  await fill(documents, { 'passport.pdf': 'private' });
  await symlink(documents, join(laptop.music, 'Kites/Documents'), 'junction');
  if (process.platform !== 'win32')
    await symlink(join(documents, 'passport.pdf'), join(laptop.music, 'Kites/linked.pdf'));

  t.match(await caughtUp(laptop), [{ state: 'complete', canUnplug: true }]);
  t.strictSame(await musicOn(disk), hashesOf({ ...taken, ...songs }));
  t.strictSame(await deletedOn(disk), []);
  t.strictSame(await withoutBackup(laptop), []);
  t.notMatch(await readFile(onDisk(disk, '.spotify-peer/index-1.txt'), 'utf8'), /booklet|rip\.log|m4p/);
});

t.test('an extra follows renames and its album, and earlier versions move to Deleted', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  const at = (path: string): string => join(laptop.music, path);
  const before = await inodesOn(disk);

  await rename(at('Reeds/Marsh'), at('Reeds/Fen'));
  await rename(at('Box/box.m3u'), at('Box/All.m3u'));
  await fill(laptop.music, { 'Kites/notes.txt': 'recorded in June' });
  await rm(at('Box/CD2/rip.log'));
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  t.strictSame(await deletedOn(disk), ['Box/CD2/rip.log', 'Kites/notes.txt']);
  t.has(await inodesOn(disk), {
    'Reeds/Fen/booklet.pdf': before['Reeds/Marsh/booklet.pdf'],
    'Box/All.m3u': before['Box/box.m3u'],
  });

  await rename(at('Kites/4.flac'), at('Kites/notes.flac'));
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music), 'one that has become lyrics is stored once');
  t.strictSame(await deletedOn(disk), ['Box/CD2/rip.log', 'Kites/notes.txt']);

  await fill(laptop.music, { 'Reeds/.ndignore': '*.pdf\n' });
  await caughtUp(laptop);
  t.ok((await deletedOn(disk)).includes('Reeds/Fen/booklet.pdf'), 'an ignored one leaves Music');
});

t.test('an extra that becomes lyrics in the middle of a catch-up is stored once', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  const { perform } = Gate.prototype;
  t.teardown(() => void (Gate.prototype.perform = perform));
  // A catch-up writes a new song after comparing the songs, and before it turns to the extras.
  Gate.prototype.perform = async function (call, thread) {
    if (call.name === 'open' && String(call.args[0]).startsWith(onDisk(disk, INCOMING))) {
      Gate.prototype.perform = perform;
      await rename(join(laptop.music, 'Kites/4.flac'), join(laptop.music, 'Kites/notes.flac'));
      await laptop.peer.core.folders.rescan();
    }
    return perform.call(this, call, thread);
  };

  await fill(laptop.music, { 'loose.flac': songOn('Loose', 5) });
  await caughtUp(laptop);
  t.hasProp(await musicOn(disk), 'Kites/notes.flac');
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  t.strictSame(await deletedOn(disk), []);
});

t.test("a deleted album's extras leave with it, return with it, and go when the trash is emptied", async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  const deleteAlbum = async (): Promise<void> => {
    await rm(join(laptop.music, 'Reeds'), { recursive: true });
    await caughtUp(laptop);
  };

  await deleteAlbum();
  t.strictSame(await deletedOn(disk), MARSH);

  t.match(await laptop.run('restore', '--deleted', '--in-place'), { code: 0 });
  await caughtUp(laptop);
  t.strictSame(await hashesIn(laptop.music), hashesOf(MUSIC));
  t.strictSame(await musicOn(disk), hashesOf(MUSIC));
  t.strictSame(await deletedOn(disk), []);

  await deleteAlbum();
  await laptop.api.post('trash/empty', {});
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), []);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test('the extras of an album that is no longer shared leave Music with its songs', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await fill(laptop.music, { 'Reeds/.nomedia': '' });
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), MARSH);
});

t.test('an extra stays in Music when iCloud evicts it, and when most albums are deleted', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await rename(join(laptop.music, 'Kites/notes.txt'), join(laptop.music, 'Kites/.notes.txt.icloud'));
  for (const album of ['Reeds', 'Box']) await rm(join(laptop.music, album), { recursive: true });
  t.match(await caughtUp(laptop), [{ heldSongs: 3 }]);
  t.strictSame(await musicOn(disk), hashesOf(MUSIC));
});

t.test('a music disk that is unplugged, dead or restored without its extras deletes none', async (t) => {
  const { laptop, disk, parts } = await laptopWithDisk(t, MUSIC);
  await rename(laptop.music, join((await home(t)).music, 'unplugged'));
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), hashesOf(MUSIC));

  await laptop.peer.stop();
  await mkdir(laptop.music);
  const restarted = await computer(t, 'laptop', laptop, parts);
  await caughtUp(restarted);
  t.strictSame(await musicOn(disk), hashesOf(MUSIC));

  await fill(laptop.music, SONGS);
  await caughtUp(restarted);
  t.strictSame(await musicOn(disk), hashesOf(MUSIC));
});

t.test('an unchanged plug or start reads no extra, and a lost list writes none again', async (t) => {
  const { laptop, disk, drawer, parts } = await laptopWithDisk(t, MUSIC);
  const before = await inodesOn(disk);
  const reads: string[] = [];
  const { perform } = Gate.prototype;
  t.teardown(() => void (Gate.prototype.perform = perform));
  Gate.prototype.perform = function (call, thread) {
    const path = call.name === 'readFile' || call.name === 'open' ? String(call.args[0]) : '';
    if (/booklet|back\.jpg|rip\.log|notes/.test(path)) reads.push(path);
    return perform.call(this, call, thread);
  };

  await rename(disk, drawer);
  await caughtUp(laptop);
  await laptop.peer.stop();
  const restarted = await computer(t, 'laptop', laptop, parts);
  await caughtUp(restarted);
  t.strictSame(await withoutBackup(restarted), [], 'a disk in the drawer counts');
  await rename(drawer, disk);
  t.match(await caughtUp(restarted), [{ state: 'complete' }]);
  t.strictSame(reads, []);

  await rename(disk, drawer);
  await caughtUp(restarted);
  for (const copy of [1, 2]) await rm(onDisk(drawer, `.spotify-peer/extras-${copy}.txt`));
  await rename(drawer, disk);
  await caughtUp(restarted);
  t.strictSame(await inodesOn(disk), before);
  t.strictSame(await withoutBackup(restarted), []);
});

t.test('songs come first on a full disk, and a deleted extra makes way after 30 days', async (t) => {
  const booklet = Buffer.alloc(300_000, 'pages');
  const { laptop, disk, clock } = await laptopWithDisk(t, { ...SONGS, 'Kites/booklet.pdf': booklet });
  const at = (path: string): string => join(laptop.music, path);
  // A twentieth of the disk stays free.
  limitSize(t, disk, Math.round((bytesIn(disk) + 1_000) / 0.95));

  await fill(laptop.music, { 'Kites/5.flac': songOn('Kites', 5) });
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 5 }]);
  t.notOk('Kites/booklet.pdf' in (await musicOn(disk)));
  t.strictSame(await withoutBackup(laptop), ['laptop']);
  t.strictSame(await laptop.api.get('files/other'), [at('Kites/booklet.pdf')]);

  await fill(laptop.music, { 'Kites/booklet.pdf': booklet.subarray(0, 160_000) });
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  t.strictSame(await withoutBackup(laptop), []);

  await rm(at('Kites/booklet.pdf'));
  await caughtUp(laptop);
  await fill(laptop.music, { 'Box/poster.pdf': Buffer.alloc(160_000, 'poster') });
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), ['Kites/booklet.pdf']);
  t.strictSame(await withoutBackup(laptop), ['laptop']);

  await clock.skip(TRASH_KEPT_MS);
  await caughtUp(laptop);
  t.strictSame(await deletedOn(disk), []);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});
