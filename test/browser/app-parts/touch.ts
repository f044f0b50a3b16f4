// Swipes and navigation on a phone.
import type { Locator } from 'playwright-core';
import { asMachine } from '../../fixtures/closed-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { chooseInPersonMenu, following, PHONE, shows, titlesBecome, visit } from './visitor.ts';

/** Moves a finger from the middle of an element through some offsets. */
async function swipe(element: Locator, ...offsets: [x: number, y: number][]): Promise<void> {
  const page = element.page();
  await element.waitFor();
  const box = (await element.boundingBox())!;
  const at = (x: number, y: number) => [{ x: box.x + box.width / 2 + x, y: box.y + box.height / 2 + y }];
  const input = await page.context().newCDPSession(page);
  // The first move is sent at once, so that a slow test doesn't make a long press.
  const started = input.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0, 0) });
  for (const offset of offsets)
    await input.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(...offset) });
  await started;
  await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await input.detach();
}

appTest('swipes queue a song, skip and close Now playing, and scrolling does none of that', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const phone = await watch.open(PHONE);
  const row = (title: string) => phone.locator('.song', { hasText: title });
  await visit(phone, `${peer.httpUrl}/albums`, 'Anna');
  await phone.getByRole('link', { name: WINDOW.name }).first().tap();
  await row('Kettle').tap();
  await shows(phone, 'Kettle');
  await phone.goBack();
  await phone.getByRole('link', { name: SALT.name }).first().tap();
  await swipe(row('Low Tide'), [0, 40], [120, 40]);
  await swipe(row('Low Tide'), [40, 0]);
  await swipe(row('Harbour Light'), [120, 0]);
  await phone.getByText('Added to queue').waitFor();
  await swipe(phone.locator('.playing-song'), [-90, 0]);
  await shows(phone, 'Harbour Light');

  await phone.locator('.playing-song > a').click();
  await titlesBecome(() => following(phone), ['Blue Plates', 'Seven Spoons']);
  const cover = phone.locator('.playing-disc .cover');
  await swipe(cover, [-120, 0]);
  await phone.getByRole('heading', { name: 'Blue Plates' }).waitFor();
  await swipe(cover, [0, 120]);
  await phone.getByRole('heading', { name: SALT.name }).waitFor();
});

appTest('a phone has a back arrow, tabs that keep their place, and Settings in its menu', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const phone = await watch.open(PHONE);
  const tab = (name: string) => phone.locator('.tabs').getByRole('link', { name }).tap();
  await visit(phone, `${peer.httpUrl}/artists`, 'Anna');
  await phone.getByRole('link', { name: WINDOW.artist }).first().tap();
  await phone.getByRole('button', { name: 'More options for Kettle' }).tap();
  await phone.getByRole('menu').getByText('Kettle').tap();
  await phone.getByRole('button', { name: 'Go back' }).tap();
  await phone.waitForURL('**/artists');

  await tab('Search');
  await phone.getByRole('searchbox', { name: 'Search your library' }).fill('spoons');
  await tab('Library');
  await phone.waitForURL('**/artists');
  await tab('Search');
  await phone.locator('.search-results .song', { hasText: 'Seven Spoons' }).waitFor();

  await chooseInPersonMenu(phone, 'Settings');
  await phone.getByLabel('Language').waitFor();
});

appTest('a finger can only reorder a playlist after a long press', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const all = await songsOf(peer);
  const songs = Object.keys(WINDOW.songs).map((title) => all.find((song) => song.title === title)!.id);
  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Chill', songs })).json;
  const phone = await watch.open(PHONE);
  const row = phone.locator('.item', { hasText: 'Blue Plates' });
  await visit(phone, `${peer.httpUrl}/playlists/${id}`, 'Ben');
  await row.waitFor();
  t.equal(await phone.locator('.grip:visible').count(), 0);
  await row.dispatchEvent('pointerdown', { pointerType: 'touch' });
  await row.locator('.grip').waitFor();
  await row.dispatchEvent('pointerup', { pointerType: 'touch' });
  await swipe(row.locator('.grip'), [0, -20], [0, -50], [0, -75]);
  const titles = () => phone.locator('.item .song-title').allTextContents();
  await titlesBecome(titles, ['Blue Plates', 'Kettle', 'Seven Spoons']);
});
