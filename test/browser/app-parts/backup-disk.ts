// A new installation is set up from a backup disk, gets one of its own, and restores one playlist.
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/lost-house.ts';
import { appTest } from './app-test.ts';
import { expand } from './sections.ts';

appTest('the first run restores a private house from its backup disk', async (t, watch) => {
  const { disk, files, data } = await lostHouse(t, { songs: 2, isPrivate: true });
  const fresh = await computer(t, 'fresh');
  const { api, peer } = fresh;
  const page = await watch.open();
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  await page.goto(peer.loginLink());
  await page.getByRole('button', { name: 'Restore from a backup disk' }).click();
  await dialog.locator('.chip').first().waitFor();
  await dialog.getByRole('textbox').fill(disk);
  await press('Continue');
  const to = `${fresh.music}-restored`;
  await page.getByLabel('Folder for the restored music').fill(to);
  for (const name of ['Anna', 'Benji']) await page.getByLabel(`New password for ${name}`).fill('a brand new password');
  await press('Restore');
  await page.locator('.restore-progress').getByText(to).waitFor();
  await hasSongs(fresh, 2);
  t.strictSame([peer.core.open, await hashesIn(to), await dataOn(fresh)], [false, files, data]);

  await api.post('storage/folder', { folder: disk });
  await page.goto(`${peer.httpUrl}/settings/advanced#copies`);
  await page.getByRole('switch', { name: 'Keep a copy of every song' }).click();
  await dialog.getByText('unencrypted').waitFor();
  await press('Save on this disk');
  await page.getByText('Last saved').waitFor();

  await peer.core.backups.automatic.saveToday();
  for (const { id } of await api.get('playlists')) await api.post(`playlists/${id}/delete`, {});
  await expand(page, 'backups');
  await page.locator('#backups li').getByRole('button').click();
  await dialog.getByLabel('For Anna').check();
  await press('Restore');
  await dialog.waitFor({ state: 'hidden' });
  t.strictSame(
    await dataOn(fresh),
    data.filter((line) => !line.includes('For Ben')),
  );
});
