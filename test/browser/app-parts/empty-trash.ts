// Deleting part of the trash, and then all of it.
import { rm } from 'node:fs/promises';
import { DELUXE, writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest('the trash lists the songs that it will delete, and deletes only those', async (t, watch) => {
  const folders = await home(t);
  const write = (album: string, titles: string[]) => writeAlbum(folders.music, { ...DELUXE, album, titles });
  const albums = [await write('Updraft', DELUXE.titles), await write('Memos', ['Diary', 'Shopping'])];
  await write('Lessons', ['Scales']);
  const { peer, api } = await computer(t, 'attic', folders);
  await eventually(async () => (await peer.core.status()).catalog.songs, 8);
  for (const album of albums) await rm(album, { recursive: true });
  await eventually(async () => (await api.get('trash')).total, 7);
  const page = await watch.visit(peer.httpUrl, { name: 'Ben' });
  await page.getByText('Trash or Recycle Bin').waitFor();
  await page.goto(peer.loginLink());
  await page.goto(`${peer.httpUrl}/recovery`);

  const dialog = page.getByRole('dialog');
  const deleteWith = async (name: string, titles: readonly string[], left: number): Promise<void> => {
    await page.getByRole('button', { name, exact: true }).click();
    await dialog.getByRole('listitem').first().waitFor();
    t.strictSame(
      (await dialog.getByRole('listitem').allTextContents()).map((line) => line.split(' · ')[0]),
      titles,
    );
    await dialog.getByRole('button', { name: /^(Delete|Empty trash)$/ }).click();
    await dialog.waitFor({ state: 'hidden' });
    t.equal((await api.get('trash')).total, left);
  };
  const search = page.getByRole('searchbox', { name: 'Search the trash' });
  await search.fill('diary');
  await deleteWith('Delete matching songs', ['Diary'], 6);
  await page.getByText('No deleted songs match').waitFor();
  t.equal(
    await page
      .locator('#deleted')
      .getByRole('button', { name: /Delete|Empty/ })
      .count(),
    0,
  );
  await search.fill('');
  await deleteWith('Delete Shopping permanently', ['Shopping'], 5);
  await deleteWith('Empty trash', DELUXE.titles, 0);
});
