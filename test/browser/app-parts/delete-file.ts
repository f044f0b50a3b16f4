// Deleting one of a song's two files, and putting it back.
import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../fixtures/clients/listener.ts';
import { filesOf, homeWith, song } from '../../fixtures/clients/deleting.ts';
import { computer } from '../../fixtures/computer.ts';
import { appTest } from './app-test.ts';

appTest("Delete file needs the computer's login, and deletes only the chosen file", async (t, watch) => {
  const folders = await homeWith(t, { 'Sky/One.flac': song('One') });
  const spare = join(folders.music, 'Spare');
  await mkdir(spare);
  await copyFile(join(folders.music, 'Sky/One.flac'), join(spare, 'One.flac'));
  const attic = await computer(t, 'attic', folders);
  await eventually(async () => (await filesOf(attic)).length, 2);
  const [{ albumId } = {}] = await attic.api.album('Sky', 1);

  const openMenu = async (loginLink?: string) => {
    const page = await watch.visit(`${attic.peer.httpUrl}/albums/${albumId}`, { name: 'Ben', loginLink });
    await page.locator('main').getByRole('button', { name: /^More/ }).first().click();
    await page.getByRole('menuitem', { name: 'Play next' }).waitFor();
    return page;
  };
  t.equal(await (await openMenu()).getByRole('menuitem', { name: 'Delete file' }).count(), 0);

  const page = await openMenu(attic.peer.loginLink());
  await page.getByRole('menuitem', { name: 'Delete file' }).click();
  await page.getByRole('checkbox', { name: /Spare/ }).check();
  await page.getByRole('button', { name: 'Delete 1 file' }).click();
  await page.getByText('Moved 1 file to the trash.').waitFor();
  t.strictSame([await readdir(spare), await readdir(join(folders.music, 'Sky'))], [[], ['One.flac']]);

  await page.goto(`${attic.peer.httpUrl}/recovery`);
  await page.getByText(/File from attic: .*Spare/).waitFor();
  await page.getByRole('button', { name: 'Put back One' }).click();
  await page.getByText('Put back 1 song.').waitFor();
  t.strictSame(await readdir(spare), ['One.flac']);
});
