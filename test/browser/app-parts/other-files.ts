// The files that backup disks don't get.
import { fill, laptopWithDisk, song } from '../../fixtures/backups/backup-disks.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest("other files are counted beside the disks, and listed only for the computer's login", async (t, watch) => {
  const { laptop } = await laptopWithDisk(t, { 'Kites/1.flac': song(1), 'Kites/booklet.pdf': 'pages' });
  const page = await watch.visit(laptop.peer.loginLink(), { name: 'Anna', device: PHONE });
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.getByText('1 other file in the music folders on laptop isn’t backed up').tap();
  await page.getByText('booklet.pdf').waitFor();
  await fill(laptop.music, { 'Kites/rip.log': 'no errors' });
  await page.getByText('rip.log').waitFor();
  t.strictSame(await faultsOf(page), []);

  const guest = await watch.visit(laptop.peer.httpUrl, { name: 'Ben', device: PHONE });
  await guest.getByRole('link', { name: 'House', exact: true }).tap();
  await guest.getByText('2 other files').waitFor();
  t.equal(await guest.locator('details.other-files').count(), 0);
});
