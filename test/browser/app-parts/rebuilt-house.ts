// A phone with downloads and unsent changes meets its rebuilt house before anything has been restored.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { addAlbums, knowsSongs, machineWith, WINDOW } from './house.ts';
import { logInWithForm, makePrivate } from './login.ts';
import { PHONE, REFUSED, UNREACHABLE } from './visitor.ts';

const QUESTION = 'Is this your house, rebuilt from a backup?';
const UNSENT = "Object.keys(localStorage).filter((key) => key.startsWith('unsent/')).length";

appTest('a phone brings its downloads and unsent likes to the rebuilt house when asked to', async (t, watch) => {
  const old = await machineWith(t, [WINDOW]);
  const url = old.httpUrl;
  const tracks = (await songsOf(old)).toSorted((a, b) => a.track - b.track);
  const songs = tracks.map(({ id }) => id);
  const page = await watch.open(PHONE);
  watch.expect(new RegExp(`${UNREACHABLE.source}|${REFUSED.source}|status of 404`));
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const sees = (text: string) => page.getByText(text).first().waitFor();
  const download = async (text: string) => {
    await press('Download to this device');
    await page.locator('.actions a[href="/downloads"]').click();
    await sees(text);
  };
  await page.request.post(`${url}/api/stars`, { data: { profile: 'Nora', starred: true, songs: songs.slice(1) } });
  await watch.visit(`${url}/liked`, { name: 'Nora', page });
  await download('Downloaded · 2 songs');
  await page.goto(`${url}/albums/${tracks[0]!.albumId}`);
  await download('Downloaded · 3 songs');
  const backup = join(t.testdir(), 'backup');
  await writeFile(backup, await old.core.backups.create());

  await page.locator('.downloads').getByRole('link', { name: WINDOW.name }).click();
  await sees(tracks[0]!.title);
  await old.stop();
  await sees('You’re offline');
  // Only a wide window has a heart in each row.
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const row of [0, 2]) await page.locator('main [role=row] [aria-pressed]').nth(row).click();
  await page.setViewportSize(PHONE.viewport);
  t.equal(...(await eventually(() => page.evaluate(UNSENT), 2)));
  await page.goto('about:blank');

  const folders = await home(t);
  const options = { http: { host: '127.0.0.1', port: Number(new URL(url).port) } };
  const empty = await settledPeer(t, folders, options);
  await page.goto(`${url}/albums?online`);
  await sees(QUESTION);
  await press('No');
  await page.getByText(QUESTION).waitFor({ state: 'hidden' });
  await page.goto(`${url}/downloads?online`);
  await sees(QUESTION);
  await sees('No downloads yet');
  t.equal(await page.getByRole('button', { name: 'No', exact: true }).count(), 0, 'the answer is remembered');

  await page.goto('about:blank');
  await makePrivate(empty);
  await page.goto(`${url}/downloads?online`);
  await logInWithForm(page, 'Nora');
  const fetched: string[] = [];
  page.on('request', (request) => request.url().includes('/audio') && fetched.push(request.url()));
  await Promise.all([page.waitForResponse('**/api/stars'), press('Yes, use them here')]);
  await sees('No longer in your library');
  await sees('Downloaded · 1 song');
  t.equal(await page.evaluate(UNSENT), 2, 'the like and the unlike wait for the restore');

  await page.goto('about:blank');
  await empty.core.backups.merge(backup);
  await empty.stop();
  await addAlbums(folders, [WINDOW]);
  await knowsSongs(await settledPeer(t, folders, options), 3);
  await page.goto(`${url}/downloads?online`);
  t.equal(...(await eventually(() => page.evaluate(UNSENT), 0)));
  const liked = await (await page.request.get(`${url}/api/stars/ids?profile=Nora`)).json();
  t.strictSame(liked.songs.toSorted(), songs.slice(0, 2).toSorted());
  await sees('Downloaded · 2 songs');
  await sees('Downloaded · 3 songs');
  await page.getByText('No longer in your library').waitFor({ state: 'hidden' });
  t.strictSame(fetched, [], 'no song was downloaded again');
});
