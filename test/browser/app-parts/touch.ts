// Swipes and navigation on a phone.
import { appTest } from './app-test.ts';
import { swipe } from './finger.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { chooseInPersonMenu, following, PHONE, shows, titlesBecome } from './visitor.ts';

appTest('swipes queue a song, skip and close Now playing, and scrolling does none of that', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const phone = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: PHONE });
  const row = (title: string) => phone.locator('.song', { hasText: title });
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
  const phone = await watch.visit(`${peer.httpUrl}/artists`, { name: 'Anna', device: PHONE });
  const tab = (name: string) => phone.locator('.tabs').getByRole('link', { name }).tap();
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
