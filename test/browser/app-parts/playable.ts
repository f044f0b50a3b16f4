// Whatever can be played can be found, and its tile has its menu.
import type { Locator } from 'playwright-core';
import { mp3 } from '../../fixtures/audio.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { head, stationServer, TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { until } from '../../lab/until.ts';
import { go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { PHONE, shows, titlesBecome } from './visitor.ts';

/** A library needs twelve songs to have mixes. */
const HUMS = {
  name: 'Hums',
  artist: 'Ada Reed',
  songs: Object.fromEntries([1, 2, 3, 4, 5, 6].map((i) => [`Hum ${i}`, 60])),
};

appTest('search finds Liked Songs, mixes and your own playlists, in the app’s language', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT, HUMS]);
  for (let i = 0; i < 7; i++) await asMachine(peer, '/api/playlists', { profile: 'Anna', name: `Road ${i}` });
  await asMachine(peer, '/api/playlists', { profile: 'Zoe', name: 'Winding road' });
  const page = await watch.visit(peer.httpUrl, { name: 'Zoe', device: { locale: 'es' } });
  const mix = await page.locator('.mixes h3').first().innerText();
  const search = (words: string) => page.locator('.side input[type=search]').first().fill(words);
  const found = page.locator('.found-playlists b');
  await search(mix);
  await found.getByText(mix).waitFor();
  await search('road');
  await found.nth(6).waitFor();
  t.equal(await found.first().textContent(), 'Winding road', 'although the computer’s six are all Anna’s');
  await search('te gustan');
  await titlesBecome(() => found.allTextContents(), ['Canciones que te gustan']);
  await page.keyboard.press('Enter');
  await page.waitForURL('**/liked');
});

appTest('a station plays from Search, and then from Recently played until it is removed', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW], { internet: TEST_INTERNET });
  const sound = Buffer.concat(Array<Buffer>(60).fill(await mp3({ frequency: 500 })));
  const { url } = await stationServer(t, {
    '/live'(socket) {
      socket.write(head('audio/mpeg'));
      socket.write(sound);
    },
  });
  await asMachine(peer, '/api/stations', { name: 'Attic FM', url: `${url}/other` });
  const { id } = (await asMachine(peer, '/api/stations', { name: 'Harbour FM', url: `${url}/live` })).json;
  const page = await watch.visit(`${peer.httpUrl}/search?q=harbour`, { name: 'Anna' });
  const recent = async (): Promise<string[]> =>
    (await asMachine(peer, '/api/history/recent?profile=Anna')).json.sources.map(({ name }: { name: string }) => name);
  const play = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: `Play ${name}` }).click();
    await until(`${name} was started last`, recent, ([latest]) => latest === name);
  };
  await play('Harbour FM');
  await shows(page, 'Harbour FM');

  await go(page, '/');
  await page.getByRole('heading', { name: 'Recently played' }).waitFor();
  await play(WINDOW.name);
  await shows(page, 'Kettle');
  await play('Harbour FM');
  await shows(page, 'Harbour FM');
  await page.locator('.tile h3', { hasText: 'Harbour FM' }).click();
  await titlesBecome(() => page.locator('.stations li b').allTextContents(), ['Harbour FM', 'Attic FM']);

  await page.goto('about:blank');
  await asMachine(peer, `/api/stations/${id}/remove`, {});
  t.strictSame(await recent(), [WINDOW.name]);
});

appTest('a long press and the menu key open the menu of a tile’s page', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT, HUMS]);
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Chill' });
  const phone = await watch.open(PHONE);
  const session = await phone.context().newCDPSession(phone);
  const itemsAfter = async (open: () => Promise<unknown>): Promise<string[]> => {
    await open();
    await phone.locator('.menu button:focus').waitFor();
    const items = await phone.getByRole('menuitem').allTextContents();
    await phone.locator('.menu-title').tap();
    return items;
  };
  const hold = async (link: Locator): Promise<void> => {
    await link.tap({ trial: true });
    const { x, y } = (await link.boundingBox())!;
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 20, y: y + 20 }] });
    await phone.getByRole('menu').waitFor();
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page: phone });
  // The menus come with the second page.
  await phone.locator('.tile').first().waitFor();
  await itemsAfter(() => phone.getByRole('button', { name: 'Anna: settings and more' }).tap());
  for (const kind of ['albums', 'playlists', 'mixes']) {
    await go(phone, '/');
    const link = phone.locator(`main a[href^="/${kind}/"]`).first();
    const held = await itemsAfter(() => hold(link));
    const keyed = await itemsAfter(() => link.press(kind === 'mixes' ? 'Shift+F10' : 'ContextMenu'));
    await link.tap();
    const onPage = await itemsAfter(() => phone.locator('.actions [aria-haspopup=menu]').tap());
    t.strictSame([held, keyed], [onPage, onPage], kind);
  }
});
