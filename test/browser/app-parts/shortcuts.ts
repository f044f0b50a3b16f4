// Keyboard shortcuts, and the menus behind a right-click.
import type { Locator } from 'playwright-core';
import { asMachine } from '../../fixtures/private-house.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { machineWith, WINDOW } from './house.ts';
import { drawn, shows } from './visitor.ts';

appTest('keys change shuffle, repeat and the volume, and a new search replaces the old one', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/search?q=kitchen`, { name: 'Anna' });
  const { keyboard } = page;
  const field = page.getByRole('searchbox', { name: 'Search your library' });
  await page.locator('.best').waitFor();
  await drawn(page);
  await page.locator('.best button').click();
  await shows(page, 'Kettle');
  for (const key of ['s', 'r', '+', '-']) await keyboard.press(key);
  for (const name of ['Shuffle', 'Repeat all']) await page.getByRole('button', { name, pressed: true }).waitFor();
  const volume = () => page.locator('.player .volume').inputValue();
  await until('the volume is one step below its maximum', volume, (level) => level === '0.96');
  await keyboard.press('/');
  await keyboard.insertText('spoons');
  t.equal(await field.inputValue(), 'spoons');
});

appTest('menus and dialogs take the focus as soon as they appear, so that they miss no key', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  const openers = {
    '.menu': () => page.getByRole('button', { name: 'More options for Kettle' }).click(),
    '.sheet': () => page.keyboard.press('?'),
  };
  for (const [selector, open] of Object.entries(openers)) {
    // An observer runs before the browser can deliver another event.
    await page.evaluate(`new MutationObserver((_, observer) => {
      globalThis.hadFocus = document.querySelector('${selector}')?.contains(document.activeElement);
      if (hadFocus !== undefined) observer.disconnect();
    }).observe(document.body, { childList: true, subtree: true })`);
    await open();
    await page.locator(selector).waitFor();
    t.equal(await page.evaluate('hadFocus'), true, selector);
    await page.keyboard.press('Escape');
    await page.locator(selector).waitFor({ state: 'detached' });
  }
});

appTest("an album's tile and a playlist in the sidebar have the menus of their pages", async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Chill' });
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna' });
  const itemsOf = async (opener: Locator, button: 'left' | 'right'): Promise<string[]> => {
    await opener.click({ button });
    await page.locator('.menu button:focus').waitFor();
    const items = await page.getByRole('menuitem').allTextContents();
    await page.keyboard.press('Escape');
    await page.getByRole('menu').waitFor({ state: 'hidden' });
    return items;
  };
  const tile = page.locator('.tile h3');
  const playlist = page.locator('.side-playlist');
  // The menus load shortly after the first page.
  const isTaken = `!document.querySelector('.tile a')
    .dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }))`;
  await tile.waitFor();
  await until('a right-click is handled', () => page.evaluate(isTaken), Boolean);
  await page.locator('.menu button:focus').press('Escape');

  for (const [name, link] of Object.entries({ [WINDOW.name]: tile, Chill: playlist })) {
    const items = await itemsOf(link, 'right');
    await link.click();
    const more = page.locator('.actions').getByRole('button', { name: `More options for ${name}` });
    t.strictSame(items, await itemsOf(more, 'left'), name);
  }
  const chooseInSidebar = async (name: RegExp | string): Promise<void> => {
    await page.locator('.side-nav a[href="/albums"]').click();
    await tile.waitFor();
    await playlist.click({ button: 'right' });
    await page.getByRole('menuitem', { name }).click();
  };
  await chooseInSidebar(labels.playlists.editDetails);
  await page.getByLabel(labels.playlists.nameOfPlaylist).fill('Chill out');
  await page.keyboard.press('Enter');
  await page.locator('.side-lists', { hasText: 'Chill out' }).waitFor();
  await chooseInSidebar(/^Delete/);
  await page.getByText('Deleted Chill').waitFor();
  t.match(page.url(), /\/albums$/, 'deleting from the sidebar stays on the page');
  await page.locator('.side-house').click();
  await page.getByRole('link', { name: labels.house.trash }).click();
  await page.getByRole('button', { name: `${labels.playlists.restore} Chill out` }).click();
  await page.getByRole('heading', { name: 'Chill out' }).waitFor();
});
