// A member takes their data along on a phone, and it is restored in a home with a namesake.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { computer } from '../../fixtures/computer.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest('a person exports their data, and another house asks whose it is', async (t, watch) => {
  const { peer, as, songs } = await houseWithEveryRole(t);
  await as.Anna.ask('POST /api/plays', { body: { profile: 'Anna', song: songs[0], listenedMs: 1_000 } });
  const phone = await watch.visit(`${peer.httpUrl}/settings#export`, {
    name: 'Anna',
    password: PASSWORD,
    device: PHONE,
  });
  const [download] = await Promise.all([
    phone.waitForEvent('download'),
    phone.getByRole('button', { name: 'Export your data' }).tap(),
  ]);
  t.match(download.suggestedFilename(), /^spotify-peer-Anna-.*\.jsonl\.gz$/);
  const folder = t.testdir();
  const own = join(folder, 'own');
  const whole = join(folder, 'whole');
  await download.saveAs(own);
  await writeFile(whole, await peer.core.backups.create());

  const flat = await computer(t, 'flat');
  await flat.api.post('network/close', {});
  await flat.api.post('users/add', { name: 'Anna', password: PASSWORD, rank: 'owner' });
  await flat.api.act('history/forget', {});
  const owners = async (): Promise<string[]> => (await flat.api.get('playlists')).map(({ owner }: any) => owner);
  const page = await watch.visit(`${flat.peer.httpUrl}/restore`, { loginLink: flat.peer.loginLink() });
  const restore = page.getByRole('dialog').getByRole('button', { name: 'Restore' });
  await page.locator('input[type=file]').setInputFiles(own);
  await restore.click();
  await page.getByLabel('Restore under the name').fill('Annie');
  await restore.click();
  await page.getByText('The data of Anna is under the name Annie').waitFor();

  await page.locator('input[type=file]').setInputFiles(whole);
  await restore.click();
  await page.getByText('with the same names in the backup: Anna.').waitFor();
  t.strictSame(await owners(), ['Annie', 'Annie']);
  await page.getByLabel('They’re the same people').check();
  await restore.click();
  await page.getByText('listening history was cleared: 1').waitFor();
  t.strictSame(await owners(), ['Anna', 'Anna', 'Annie', 'Annie']);
});
