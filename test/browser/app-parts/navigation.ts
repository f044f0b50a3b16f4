// Tests that the navigation leaves most of the screen for music.
import type { Locator, Page } from 'playwright-core';
import { asMachine } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, type MadeAlbum, SALT, WINDOW } from './house.ts';
import { becomesTrue, chooseInPersonMenu, drawn, PHONE, shows, titlesBecome } from './visitor.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
const SINGLES = Array.from({ length: 14 }, (_, i): MadeAlbum => ({
  name: `Single ${i}`,
  artist: 'Ada Reed',
  songs: { [`Hum ${i}`]: 1 },
}));

/** How many of the elements are on the screen from top to bottom, with nothing over them. */
const countInReach = (elements: Locator): Promise<number> =>
  elements.evaluateAll(
    (all) =>
      all.filter((one) => {
        const { x, width, top, bottom } = one.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => one.contains(one.ownerDocument.elementFromPoint(x + width / 2, y)));
      }).length,
  );

async function rowsAboveFirstCover(page: Page): Promise<number> {
  const cover = page.locator('main :is(.cover, .arched-window)').first();
  await cover.waitFor();
  const { y: end } = (await cover.boundingBox())!;
  const boxes = await page
    .locator('.frame :is(a, button, input, select):visible')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  let rows = 0;
  let rowEnd = -Infinity;
  for (const { top, bottom } of boxes.filter((box) => box.bottom <= end).sort((a, b) => a.top - b.top))
    if (top >= rowEnd) [rows, rowEnd] = [rows + 1, bottom];
  return rows;
}

appTest('a low window shows five links and six playlists, and Back when it is scrolled', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, ...SINGLES]);
  for (let i = 0; i < 12; i++) await asMachine(peer, '/api/playlists', { profile: 'Anna', name: `List ${i}` });
  const page = await watch.visit(peer.httpUrl, { name: 'Anna', device: { viewport: { width: 1366, height: 650 } } });
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await page.getByRole('button', { name: `Play ${WINDOW.name}` }).click();
  await shows(page, 'Kettle');
  await page.locator('.side-playlist').nth(11).waitFor();
  t.equal(await page.locator('.side a:not(.side-playlist):visible').count(), 5);
  t.ok((await countInReach(page.locator('.side-playlist'))) >= 6);

  await page.locator('.side-playlist').last().scrollIntoViewIfNeeded();
  await page.evaluate('scrollTo(0, 500)');
  t.equal(await countInReach(page.getByRole('button', { name: 'Go back' })), 1);
  t.equal(await countInReach(page.locator('.side-house')), 1);
  await page.locator('.side > .field input').click();
  t.equal(await page.evaluate('location.pathname'), '/search', 'the search field leads to the page with the genres');
});

appTest(
  'a small phone has at most two rows of controls above the first cover, and keeps the chips',
  async (t, watch) => {
    const peer = await machineWith(t, [WINDOW, ...SINGLES]);
    await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' });
    for (const [locale, back] of Object.entries({ en: 'Go back', es: 'Volver' })) {
      const phone = await watch.visit(`${peer.httpUrl}/stations`, { name: 'Anna', device: { ...SMALL_PHONE, locale } });
      for (const path of ['/playlists', '/artists', '/songs', '/albums']) {
        await go(phone, '/nowhere');
        await phone.locator('.tabs a').nth(2).tap();
        await phone.locator(`.shelves a[href="${path}"]`).tap();
        await phone
          .getByRole('heading', { level: 1, name: await phone.locator(`.shelves a[href="${path}"]`).innerText() })
          .waitFor();
        const rows = await rowsAboveFirstCover(phone);
        t.ok(rows >= 1 && rows <= 2, `${path} has ${rows} in ${locale}`);
        t.equal(await countInReach(phone.locator('.shelves [aria-current]')), 1, 'its chip is in view');
      }
      await phone.evaluate('scrollTo(0, 500)');
      await becomesTrue(phone, 'scrollY === 500');
      t.equal(await countInReach(phone.getByRole('button', { name: back })), 0);
      t.equal(await countInReach(phone.locator('.shelves a')), 5);
    }
  },
);

appTest('the person’s menu leads to the rare pages, and to Alarms once there is a speaker', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const phone = await watch.visit(peer.httpUrl, { name: 'Anna', device: PHONE });
  const hasItems = async (...items: string[]): Promise<void> => {
    await phone.getByRole('button', { name: 'Anna: settings and more' }).tap();
    await t.resolves(titlesBecome(() => phone.getByRole('menuitem').allTextContents(), items));
    await phone.locator('.menu-title').tap();
  };
  await hasItems('Switch person', 'Listening history', 'Settings');
  await chooseInPersonMenu(phone, 'Listening history');
  await phone.waitForURL('**/history');

  const listed = phone.waitForResponse(
    async (one) => one.url().endsWith('/api/devices') && /speaker/.test(await one.text()),
  );
  const speaker = await fetch(`${peer.httpUrl}/api/events?device=${'5'.repeat(32)}&type=speaker`);
  t.teardown(() => speaker.body?.cancel().catch(() => undefined));
  await listed;
  await drawn(phone);
  await hasItems('Switch person', 'Alarms', 'Settings');
});

appTest('Home shows an album on one shelf only, and a phone’s queue has no hearts', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const { albumId } = (await songsOf(peer)).find(({ title }) => title === 'Kettle')!;
  const phone = await watch.visit(`${peer.httpUrl}/albums/${albumId}`, { name: 'Anna', device: PHONE });
  await phone.locator('.actions .lamp').tap();
  const recent = async () => (await asMachine(peer, '/api/history/recent?profile=Anna')).json.sources.length;
  await until('the album was started', recent, Boolean);
  await go(phone, '/playing?view=queue');
  await phone.locator('.queue-next .song').first().waitFor();
  t.equal(await phone.locator('.queue .love:visible').count(), 0);

  await go(phone, '/');
  await phone.getByRole('heading', { name: 'Recently played' }).waitFor();
  await phone.getByRole('heading', { name: WINDOW.name, level: 1 }).waitFor();
  const names = () => phone.locator('.home-albums h3, .shortcuts .cut').allTextContents();
  await t.resolves(titlesBecome(names, [WINDOW.name, SALT.name]));
});
