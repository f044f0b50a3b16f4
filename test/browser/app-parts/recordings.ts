// A recording that is on several albums, and one whose files are gone.
import { rm } from 'node:fs/promises';
import { BEST_OF, STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest('a like shows on every album, and a deleted song keeps its name in a playlist', async (t, watch) => {
  const page = await watch.open();
  const where = await home(t);
  await writeAlbum(where.music, STANDARD);
  const bestFolder = await writeAlbum(where.music, BEST_OF);
  const { httpUrl } = await settledPeer(t, where);
  const anna = new Listener(httpUrl, where);
  const [standard] = await anna.album(STANDARD.album, 4);
  const [, newOne] = await anna.album(BEST_OF.album, 3);
  const row = (title: string) => page.locator('.song', { hasText: title });

  await watch.visit(`${httpUrl}/albums/${newOne?.albumId}`, { name: 'Anna', page });
  await row('Tail').click({ button: 'right' });
  // The heart appears before the like is saved, and leaving the page could cancel the request.
  const saved = page.waitForResponse('**/api/stars');
  await page.getByRole('menuitem', { name: /^Like/ }).click();
  await row('Tail').locator('.love[aria-pressed=true]').waitFor();
  await saved;
  await page.goto(`${httpUrl}/albums/${standard?.albumId}`);
  await row('Tail').locator('.love[aria-pressed=true]').waitFor();
  t.equal(await page.locator('.song .love[aria-pressed=true]').count(), 1);

  const { id } = await anna.act('playlists', { name: 'Kites', songs: [newOne?.id] });
  await page.goto(`${httpUrl}/playlists/${id}`);
  await row('New One').waitFor();
  await rm(bestFolder, { recursive: true });
  await row('New One').getByText('Windlass Club · Unavailable').waitFor();
});
