// What pages show and refuse while no computer is in reach.
import type { Page } from 'playwright-core';
import tap from 'tap';
import { Phone } from '../away-parts/phone.ts';
import { toneHouse } from '../away-parts/phone-music.ts';
import { withChromium } from '../engine-parts/browser.ts';
import { faultsOf } from './accessibility.ts';
import { SALT, WINDOW } from './house.ts';

const NEEDS_COMPUTER = 'This needs one of your computers';

const toast = (page: Page, text: string) => page.locator('.toast', { hasText: text }).waitFor();

void tap.test('offline, pages show what plays and what needs a computer', withChromium, async (t) => {
  const house = await toneHouse(t);
  const songs = [house.songId('Kettle'), house.songId('Low Tide')];
  const { id } = await house.api('playlists', { name: 'Trip', songs });
  const phone = await Phone.start(t, house);
  const { page } = phone;
  const dialog = page.getByRole('dialog');
  const row = (title: string) => page.locator('.item-list .song', { hasText: title });
  const leave = async () => {
    phone.link.set('refuse');
    await page.locator('.no-answer.calm').waitFor();
  };
  const comeHome = async () => {
    phone.link.set('pass');
    await page.locator('.no-answer').waitFor({ state: 'detached' });
  };

  await phone.download(house.albumPath(WINDOW.name));
  await phone.go('/albums');
  await page.locator('.tile', { hasText: SALT.name }).waitFor();
  await page.locator('.tile .download-mark').waitFor();
  t.strictSame(await page.locator('.tile:has(.download-mark) h3').allTextContents(), [WINDOW.name]);
  await phone.go(`/playlists/${id}`);
  await row('Kettle').getByRole('img', { name: 'Downloaded' }).waitFor();
  t.equal(await row('Low Tide').locator('.download-mark').count(), 0);
  t.equal(await page.locator('.not-downloaded').count(), 0, 'nothing is dimmed at home');

  await phone.tap('Add songs');
  await dialog.locator('input').fill('half a tho');
  await leave();
  await dialog.getByText(NEEDS_COMPUTER).waitFor();
  t.equal(await dialog.locator('input').inputValue(), 'half a tho', 'an open form keeps what was typed');
  await dialog.getByRole('button', { name: 'Close' }).tap();

  t.strictSame(await page.locator('.song.not-downloaded .song-title').allTextContents(), ['Low Tide']);
  await row('Low Tide').locator('.song-title').tap();
  await toast(page, 'Not downloaded');
  t.equal(await page.locator('.song[aria-current]').count(), 0, 'a song that is not stored does not start');
  await row('Kettle').locator('[aria-haspopup]').tap();
  await page.getByRole('menu').waitFor();
  t.match(await page.getByRole('menuitem').allTextContents(), [/Play next/, /Add to queue/, /Like/]);
  t.strictSame(await faultsOf(page), []);
  t.equal(await page.getByRole('menuitem', { name: /^Remove|radio|Details/ }).count(), 0, 'the rest is hidden');
  await page.locator('.menu-title').tap();
  t.equal(await page.getByRole('button', { name: /^(Add songs|Download to|Connect to)/ }).count(), 0);
  t.strictSame(await page.locator('.tabs a').allTextContents(), ['Home', 'Search', 'Library']);

  await phone.go('/songs');
  await page.locator('.library-menu').tap();
  await page.getByRole('menuitemradio', { name: 'Title' }).waitFor();
  t.strictSame(await page.getByRole('menuitemcheckbox').allTextContents(), ['Downloaded', 'Liked']);
  await page.keyboard.press('Escape');

  await phone.go('/settings');
  await page.locator('#language').waitFor();
  t.equal(await page.locator('#history').count(), 0, 'only local settings are offered');
  await phone.tap('Anna: settings and more');
  await toast(page, NEEDS_COMPUTER);
  t.equal(await page.getByRole('menu').count(), 0, 'a menu with nothing left says why instead of opening');
  await phone.go('/alarms');
  await page.getByRole('heading', { name: 'Can’t open this offline' }).waitFor();
  await comeHome();
  await page.getByRole('heading', { name: 'Alarms', exact: true }).waitFor();

  await phone.go('/downloads');
  await leave();
  await phone.tap(`Remove download of ${WINDOW.name}`);
  await phone.tap('Cancel');
  await page.locator('.downloads h2 a').tap();
  await page.getByRole('heading', { name: WINDOW.name, level: 1 }).waitFor();
  await phone.go('/playlists');
  await page.getByText('Nothing downloaded here').waitFor();
  t.equal(await page.getByRole('link', { name: 'Stations' }).count(), 0);

  await phone.go('/settings');
  await page.getByLabel('Language').selectOption('es');
  await page.locator('.tabs').getByRole('link', { name: 'Biblioteca' }).tap();
  await phone.go('/downloads');
  await phone.tap(`Eliminar la descarga de ${WINDOW.name}`);
  await phone.tap('Eliminar');
  await page.getByText('Todavía no hay descargas').waitFor();
});
