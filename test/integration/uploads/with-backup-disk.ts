// Uploads to a house's only computer, which has a backup disk.
import { mkdir, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { caughtUp, fill, laptopWithDisk, song } from '../../fixtures/backups/backup-disks.ts';
import { uploadTo } from '../../fixtures/clients/uploading.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('the report names both places in which an upload was verified', async (t) => {
  const { laptop } = await laptopWithDisk(t);
  await laptop.run('folders', 'inbox', join(laptop.music, 'Uploads'));
  const { music: downloads } = await home(t);
  await fill(downloads, { 'new.flac': song(5) });

  const { stdout } = await laptop.run('upload', downloads, '--profile', 'Anna');
  t.match(stdout, /Verified on laptop and (the backup disk RED|a second disk of laptop)\. You can delete your copy\./);

  await caughtUp(laptop);
  const [{ id }] = (await laptop.api.get('uploads')).recent;
  const { holders }: UploadJson = await laptop.api.get(`uploads/${id}`);
  t.match(holders, [{ name: 'laptop', verified: 1, secondDisk: { name: 'RED', songs: 1, verified: 1 } }]);
});

t.test('uploads work again once a replaced music disk has been restored', async (t) => {
  const { laptop, drawer } = await laptopWithDisk(t);
  const upload = (): Promise<UploadJson> => uploadTo(laptop.peer.httpUrl, { 'new.flac': song(5) });
  await laptop.run('folders', 'inbox', join(laptop.music, 'Uploads'));

  await rename(laptop.music, drawer);
  await mkdir(laptop.music);
  await t.rejects(upload(), { code: 'INBOX_MISSING' });
  await caughtUp(laptop);
  await t.rejects(upload(), { code: 'INBOX_MISSING' });
  t.strictSame(await readdir(laptop.music), [], 'nothing is written to what may be a mount point');

  await laptop.api.post('restore', { copyOnly: true, to: laptop.music, originalNames: true });
  await caughtUp(laptop);
  t.match((await laptop.api.get('uploads')).inboxes, [{ isMissing: false }]);
  t.match(await upload(), { state: 'done', results: [{ outcome: 'added' }] });
});
