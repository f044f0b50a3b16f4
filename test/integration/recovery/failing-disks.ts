// A peer whose backup disk, inbox or restore target hangs or fails.
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { onDisk } from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { uploadTo } from '../../fixtures/clients/uploading.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

const suite = t;
const folders = await home(t);
await writeFile(join(folders.music, 'a.flac'), flac({ frequency: 300, tags: tags('Heron') }));
let laptop = await computer(t, 'laptop', folders);
const beside = (name: string): string => join(dirname(folders.music), name);
const disk = beside('usb');
const isMissing = async (): Promise<boolean> => (await laptop.api.get('status')).copiesDiskMissing;
const songsOnDisk = async (): Promise<number> => {
  await laptop.peer.core.storage.noticeDisk();
  return (await laptop.peer.core.storage.describe()).songsHere;
};

t.test('a disk that cannot take the copies is named with the cause', async (t) => {
  const fault = failWith('EROFS', disk, ['write']);
  t.match(await laptop.run('storage', '--folder', disk), { code: 1, stderr: /usb \(the disk is read-only\)/ });
  fault.resume();
});

t.test('a disk that root owns takes a full copy', async (t) => {
  suite.teardown(failWith('EPERM', beside(''), ['fchmod', 'fchown', 'futimes', 'link']).resume);
  t.match(await laptop.run('storage', '--full-copy', '--folder', disk, '--yes'), { code: 0 });
  t.same(...(await eventually(songsOnDisk, 1)));
});

t.test('a peer starts while its backup disk hangs, and uses it when it answers', async (t) => {
  await laptop.peer.stop();
  const fault = stall(disk);
  laptop = await computer(suite, 'laptop', laptop);
  t.ok(await isMissing());
  t.match(await laptop.api.get('storage'), { backupDisk: { state: 'unplugged' } });
  fault.resume();
  t.same(...(await eventually(songsOnDisk, 1)));
});

t.test('a dead mount whose folder still seems to exist counts as disconnected', async (t) => {
  const fault = failWith('EIO', disk, ['open', 'read', 'readdir', 'readFile', 'write']);
  t.match((await laptop.run('verify')).stdout, /No damage was found/);
  t.same(...(await eventually(isMissing, true)));
  fault.resume();
  t.same(...(await eventually(songsOnDisk, 1)));
});

t.test('a restore names the disk that failed, and calls nothing damaged', async (t) => {
  const { restore } = laptop.peer.core;
  const to = beside('out');
  const run = async (fault?: { resume(): void }) => {
    await restore.start({ from: disk, to });
    await eventually(async () => restore.latest?.state === 'running', false);
    fault?.resume();
    return restore.latest;
  };
  t.match(await run(failWith('EFBIG', to, ['write'])), { missing: 1, problems: [{ detail: /FAT32/ }] });
  t.match(await run(failWith('ETIMEDOUT', onDisk(disk, 'Music'), ['read'])), {
    error: /usb.*not responding/,
    missing: 0,
  });
  t.match(await run(), { state: 'done', restored: 1 });
  t.same(Object.values(await hashesIn(to)), Object.values(await hashesIn(folders.music)));
});

t.test('uploads are refused while the inbox does not respond', async (t) => {
  await laptop.run('storage', '--no-full-copy', '--no-folder');
  await laptop.run('folders', 'inbox', beside('inbox'));
  const upload = () => uploadTo(laptop.peer.httpUrl, { 'b.flac': flac({ frequency: 400, tags: tags('Punt') }) });
  const fault = failWith('ETIMEDOUT', beside('inbox'));
  await t.rejects(upload(), { code: 'INBOX_MISSING', message: /not responding/ });
  fault.resume();
  t.match(await upload(), { state: 'done', songs: 1 });
});
