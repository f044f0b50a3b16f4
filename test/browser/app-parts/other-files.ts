// The files that backup disks don't get.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fill, laptopWithDisk, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest("other files are counted beside the disks, and listed only for the computer's login", async (t, watch) => {
  const { laptop } = await laptopWithDisk(t, { 'Kites/1.flac': song(1), 'Kites/show.mov': 'a video' });
  const page = await watch.visit(laptop.peer.loginLink(), { name: 'Anna', device: PHONE });
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.getByText('1 other file in the music folders on laptop isn’t backed up').tap();
  await page.getByText('show.mov').waitFor();
  await fill(laptop.music, { 'rip.log': 'no errors' });
  await page.getByText('rip.log').waitFor();
  t.strictSame(await faultsOf(page), []);

  const guest = await watch.visit(laptop.peer.httpUrl, { name: 'Ben', device: PHONE });
  await guest.getByRole('link', { name: 'House', exact: true }).tap();
  await guest.getByText('2 other files').waitFor();
  t.equal(await guest.locator('details.other-files').count(), 0);
});

appTest('House names the computers whose extras have no backup', async (t, watch) => {
  const { laptop } = await laptopWithDisk(t, { 'Kites/1.flac': song(1), 'Kites/booklet.pdf': 'pages' });
  const desk = await withMusic(t, 'desk', { 'Reeds/2.flac': song(2), 'Reeds/rip.log': 'no errors' });
  const page = await watch.visit(laptop.peer.httpUrl, { name: 'Anna', device: PHONE });
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  const line = page.getByText('Booklets and other extras on desk have no backup.');
  await line.waitFor();
  t.strictSame(await faultsOf(page), []);

  await rm(join(desk.music, 'Reeds/rip.log'));
  await line.waitFor({ state: 'detached' });
});
