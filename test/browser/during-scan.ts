// The web app during a first scan: it says that the library is incomplete, and what somebody searches for arrives.
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { contentId, type DeviceId } from '../../lib/ids.ts';
import { busyPeer } from '../fixtures/peer.ts';
import { addPeople, asMachine } from '../fixtures/private-house.ts';
import { fillForSlowScan, holdScan } from '../fixtures/houses/slow-scan.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { heardTo, PHONE, shows } from './app-parts/visitor.ts';

const NOTICE = /Your library is incomplete\. attic is still scanning its music\.\d+ of \d+ files/;

const noticeIn = (page: Page, place = 'main'): Promise<void> =>
  page.locator(`${place} .scan-notice`, { hasText: NOTICE }).waitFor();

/** The computer that serves the page has finished its own scan, and attic has only just begun. */
async function houseWithScan(t: Test) {
  const desk = await machineWith(t, [WINDOW]);
  const folders = await home(t);
  // The oldest files are scanned last. Unlike the other waiting albums, this one has audio that a browser can play.
  await addAlbums(folders, [SALT]);
  await rename(join(folders.music, 'album 0'), join(folders.music, SALT.name));
  await fillForSlowScan(folders.music, 600);

  const background = holdScan();
  await busyPeer(t, folders, { name: 'attic', background });
  return { desk, url: desk.httpUrl, finishScan: background.release };
}

appTest('a search brings a waiting album from another computer, and it plays', async (t, watch) => {
  const { desk, url, finishScan } = await houseWithScan(t);
  const page = await watch.open();
  watch.expect(/status of 404.*\/api\/albums\/al-0+$/);
  for (const path of ['/', '/albums', '/artists', '/songs', '/genres', `/albums/al-${'0'.repeat(32)}`, '/search']) {
    await watch.visit(url + path, { name: 'Anna', page });
    await t.resolves(noticeIn(page), `${path} has the notice`);
  }

  const field = page.locator('.side').getByRole('searchbox');
  await field.fill('zebra');
  await page.getByText('Some of your music hasn’t been scanned yet.').waitFor();
  t.equal(await page.getByText('Check the spelling').count(), 0);

  t.notMatch((await songsOf(desk)).map(({ album }) => album).join(), SALT.name, 'the album is still waiting');
  await field.fill('salt hours');
  await page.getByRole('button', { name: 'Play: Salt Hours' }).click();
  await shows(page, 'Low Tide');
  await heardTo(page, 1);
  await t.resolves(noticeIn(page), 'the scan is still running');

  await field.fill('zebra');
  finishScan();
  await page.getByText('Check the spelling').waitFor();
  t.equal(await page.locator('.scan-notice').count(), 0, 'the notice ends with the scan');
});

for (const [path, found] of Object.entries({
  '/albums?q=salt': 'Salt Roads',
  '/artists?q=marisol': 'Marisol Quay',
  '/songs?q=espresso': 'Espresso',
})) {
  appTest(`the filter ${path} shows a waiting match by itself`, async (t, watch) => {
    const { url } = await houseWithScan(t);
    const page = await watch.visit(`${url}/genres`, { name: 'Anna', device: PHONE });
    await noticeIn(page);

    await page.goto(url + path);
    await page.locator('main').getByText(found).first().waitFor();
    await t.resolves(noticeIn(page), 'the scan is still running');
  });
}

appTest("a playlist's search shows a waiting song by itself", async (t, watch) => {
  const { desk, url } = await houseWithScan(t);
  const { id } = (await asMachine(desk, '/api/playlists', { profile: 'Anna', name: 'Mornings' })).json;
  const page = await watch.visit(`${url}/playlists/${id}`, { name: 'Anna' });
  await noticeIn(page);

  await page.getByRole('button', { name: 'Add songs' }).first().click();
  await page.getByRole('dialog').getByRole('searchbox').fill('espresso');
  await page.getByRole('dialog').getByText('Espresso').waitFor();
  await t.resolves(noticeIn(page, 'dialog'), 'the scan is still running');
});

appTest("a party guest's search shows a waiting song by itself, without live events", async (t, watch) => {
  const folders = await home(t);
  await fillForSlowScan(folders.music);
  const attic = await busyPeer(t, folders, { name: 'attic', background: holdScan() });
  await attic.core.network.close({ newKey: false });
  await addPeople(attic, { Nora: 'owner' });
  const { value: songs } = await until(
    'a song is scanned',
    () => songsOf(attic),
    ({ length }) => length > 0,
  );
  const party = { profile: 'Nora', songs: songs.map(({ id }) => id), devices: [contentId<DeviceId>('kitchen')] };
  await asMachine(attic, '/api/party', party);

  const phone = await watch.open(PHONE);
  watch.expect(/status of 403.*\/api\/party$/);
  await phone.goto(`${attic.httpUrl}/party#${(await asMachine(attic, '/api/party')).json.link}`);
  await phone.getByRole('textbox', { name: 'Your name' }).fill('Mia');
  await phone.getByRole('button', { name: 'Join' }).click();

  await phone.getByRole('searchbox', { name: 'Add a song' }).fill('espresso');
  await phone.getByRole('button', { name: 'Add Espresso' }).waitFor();
  await t.resolves(noticeIn(phone), 'the scan is still running');
});
