// Titles, the focus and Back, on which keyboards and screen readers rely.
import type { Page } from 'playwright-core';
import { go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, type MadeAlbum, WINDOW } from './house.ts';
import { becomesTrue, PHONE, shows } from './visitor.ts';

const LONG: MadeAlbum = {
  name: 'Long Walk',
  artist: 'Ada Reed',
  songs: Object.fromEntries(Array.from({ length: 70 }, (_, i) => [`Step ${i + 10}`, 1])),
};

const hasTitle = (page: Page, title: string): Promise<unknown> =>
  becomesTrue(page, `document.title === ${JSON.stringify(title)}`);

appTest('each page has a title, and Back returns to the link or closes the lyrics', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, LONG]);
  for (const isSecure of [true, false]) {
    const page = await watch.open();
    await page.addInitScript(`Object.defineProperty(window, 'isSecureContext', { value: ${isSecure} })`);
    await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page });
    await hasTitle(page, 'Albums · spotify-peer');
    await page.locator('.tile a', { hasText: WINDOW.name }).press('Enter');
    await hasTitle(page, `${WINDOW.name} · spotify-peer`);
    await page.goBack();
    await page.locator('.tile a:focus', { hasText: WINDOW.name }).waitFor();

    await page.locator('.shelves a[href="/songs"]').click();
    await page.locator('.song', { hasText: 'Step 10' }).waitFor();
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    const link = page.locator('.song', { hasText: 'Step 75' }).getByRole('link', { name: LONG.name });
    await link.press('Enter');
    await hasTitle(page, `${LONG.name} · spotify-peer`);
    await page.goBack();
    await link.and(page.locator(':focus')).waitFor();
    await page.locator('.side-house').click();
    await hasTitle(page, 'House · spotify-peer');
  }

  const phone = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: PHONE });
  const lyrics = phone.locator('main').getByRole('button', { name: 'Lyrics', exact: true });
  await phone.locator('.tile a', { hasText: WINDOW.name }).tap();
  await phone.locator('.actions .lamp').tap();
  await shows(phone, 'Kettle');
  await becomesTrue(phone, `/^${WINDOW.name} · .+, ${WINDOW.artist}$/.test(document.title)`);
  await go(phone, '/albums');
  await phone.locator('.playing-song > a').tap();
  await lyrics.tap();
  await phone.goBack();
  await phone.locator('.playing-page[data-view=cover]').waitFor();
  await lyrics.tap();
  await phone.getByRole('button', { name: 'Close' }).tap();
  await phone.waitForURL('**/albums');
});
