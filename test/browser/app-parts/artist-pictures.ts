// An artist's own picture in the web app, also from the downloads.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mp3 } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { knowsSongs } from './house.ts';
import { PHONE, UNREACHABLE } from './visitor.ts';

const PIXEL = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

appTest("an artist's page shows their picture, also offline", async (t, watch) => {
  const folders = await home(t);
  const folder = join(folders.music, 'Ada');
  await mkdir(folder);
  await writeFile(join(folder, 'artist.png'), PIXEL, 'base64');
  await writeFile(join(folder, 'a.mp3'), await mp3({ tags: { title: 'Tide', artist: 'Ada', album: 'Reeds' } }));
  const peer = await settledPeer(t, folders, { roles: ['users', 'recommendations'] });
  await knowsSongs(peer, 1);
  const [song] = await songsOf(peer);
  const page = await watch.open(PHONE);
  watch.expect(/status of 404.*lyrics/);
  const artistPage = `${peer.httpUrl}/artists/${song!.artists![0]!.id}`;
  const width = () => page.evaluate("document.querySelector('.artist-head .cover img')?.naturalWidth");
  await watch.visit(artistPage, { name: 'Anna', page });
  t.equal(...(await eventually(width, 1)));

  await page.goto(`${peer.httpUrl}/albums/${song!.albumId}`);
  await page.getByRole('button', { name: 'Download to this device', exact: true }).first().click();
  await page.locator('.actions a[href="/downloads"]').click();
  await page.getByText('Downloaded · 1 song').first().waitFor();
  await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  await eventually(() => page.evaluate("'offline-player' in localStorage"), true);
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  watch.expect(UNREACHABLE);
  await peer.stop();
  await page.goto(artistPage);
  t.equal(...(await eventually(width, 1)));
});
