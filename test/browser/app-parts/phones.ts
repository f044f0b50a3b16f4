// A new phone on an open network: its profile, the Back button, lyrics and the home-screen icon. Also many windows at once.
import type { Locator, Page, Request } from 'playwright-core';
import type { Test } from 'tap';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { chooseInPersonMenu, shows } from './visitor.ts';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;
const WINDOWS = 8;

const button = (within: Locator | Page, name: RegExp | string): Locator =>
  within.getByRole('button', { name, exact: true }).first();

/** A computer on which Anna has liked a song. */
async function annasComputer(t: Test) {
  const peer = await machineWith(t, [WINDOW, SALT], { name: 'hall' });
  const url = peer.httpUrl;
  const api = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
  const { songs } = await api('/api/search?q=');
  const song = (title: string): any => songs.find((one: any) => one.title === title);
  const likesOf = async (name: string): Promise<string[]> =>
    (await api(`/api/stars?profile=${name}`)).stars.map((star: any) => star.song.title);
  await api('/api/stars', { profile: 'Anna', songs: [song('Low Tide').id], starred: true });
  return { url, api, song, likesOf, album: `${url}/albums/${song('Kettle').albumId}` };
}

appTest('a new browser is asked who is listening, and takes only its own things from Guest', async (t, watch) => {
  const { url, api, song, likesOf, album } = await annasComputer(t);
  const phone = await watch.visit(`${url}/playlists`, { device: PHONE });
  const banner = phone.getByRole('group', { name: 'Who’s listening?' });
  const dialog = phone.getByRole('dialog');
  await button(banner, 'Anna').waitFor();
  await button(phone, 'Guest: settings and more').waitFor();
  await api('/api/stars', { profile: 'Guest', songs: [song('Driftwood').id], starred: true });
  await button(phone, 'Create playlist').click();
  await dialog.getByRole('textbox').first().fill('Road trip');
  await phone.keyboard.press('Enter');
  await phone.waitForURL(/playlists\/\w+/);
  await api(`/api${new URL(phone.url()).pathname}/add`, { songs: [song('Kettle').id] });

  await phone.goto(album);
  await button(phone.locator('main'), 'Play').click();
  await shows(phone, 'Kettle');
  await phone.keyboard.press('l');
  await until(
    'Guest has both likes',
    () => likesOf('Guest'),
    ({ length }) => length === 2,
  );
  await button(banner, 'Enter your name').click();
  await dialog.getByRole('textbox', { name: 'Your name' }).fill('Ben');
  await phone.keyboard.press('Enter');
  await phone.getByText('Moved what you saved as Guest to Ben').waitFor();
  t.same([await likesOf('Ben'), await likesOf('Guest')], [['Kettle'], ['Driftwood']]);
  t.same(
    (await api('/api/playlists')).map(({ name, owner, songs }: any) => [name, owner, songs]),
    [['Road trip', 'Ben', 1]],
  );
  t.equal(await banner.count(), 0);

  await chooseInPersonMenu(phone, 'Switch person');
  await button(dialog, 'Anna').click();
  await button(phone, 'Anna: settings and more').waitFor();
  t.same(await likesOf('Anna'), ['Low Tide'], 'switching moves nothing');
});

appTest('Back closes menus and dialogs, and otherwise leaves the page in one step', async (t, watch) => {
  const { url, album } = await annasComputer(t);
  const phone = await watch.visit(album, { name: 'Anna', device: PHONE });
  const dialog = phone.getByRole('dialog');
  await button(phone.locator('main'), 'Play').click();
  await phone.locator('.playing-song strong').click();
  const more = phone.locator('.playing-title [aria-haspopup=menu]');
  await more.click();
  await phone.goBack();
  await phone.getByRole('menu').waitFor({ state: 'detached' });
  await more.click();
  await phone.getByRole('menuitem', { name: /Add to playlist/ }).click();
  await dialog.waitFor();
  await phone.goBack();
  await dialog.waitFor({ state: 'detached' });
  t.equal(phone.url(), `${url}/playing`);

  await more.click();
  await phone.getByRole('menu').press('Escape');
  await phone.goBack();
  await phone.waitForURL(album);

  await chooseInPersonMenu(phone, 'Settings');
  await phone.getByRole('heading', { name: 'Settings', exact: true }).waitFor();
  await phone.goBack();
  await phone.waitForURL(album);
});

appTest('“Not now” is remembered, and Guest is translated', async (t, watch) => {
  const { url, album } = await annasComputer(t);
  const page = await watch.open({ locale: 'es' });
  await page.goto(url);
  await button(page, 'Ahora no').click();
  await page.goto(album);
  await button(page, 'Invitado: ajustes y más').waitFor();
  t.equal(await page.locator('.whos-listening').count(), 0);
});

appTest('the manifest and its icons are served', async (t, watch) => {
  const { httpUrl: url } = await settledPeer(t, await home(t));
  const phone = await watch.open(PHONE);
  await phone.goto(url);
  const linked = async (rel: string): Promise<string> =>
    (await phone.locator(`link[rel=${rel}]`).getAttribute('href')) ?? '';
  const manifest = await fetch(url + (await linked('manifest')));
  t.equal(manifest.headers.get('content-type')?.split(';')[0], 'application/manifest+json');
  const { icons } = (await manifest.json()) as { icons: { src: string; sizes: string }[] };
  for (const { src, sizes } of [...icons, { src: await linked('apple-touch-icon'), sizes: '180x180' }]) {
    const response = await fetch(url + src);
    const png = Buffer.from(await response.arrayBuffer());
    t.same(
      [response.headers.get('content-type'), `${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`],
      ['image/png', sizes],
    );
  }
});

appTest('eight visible windows share one event stream, also after its holder closes', async (t, watch) => {
  const { url, api } = await annasComputer(t);
  await api('/api/playlists', { profile: 'Anna', name: 'Road trip' });
  const first = await watch.open({ viewport: { width: 1200, height: 500 } });
  const context = first.context();
  const streams = new Map<Request, Page>();
  context.on(
    'request',
    (request) => request.url().includes('/api/events') && streams.set(request, request.frame().page()),
  );
  context.on('requestfailed', (request) => streams.delete(request));
  context.on('requestfinished', (request) => streams.delete(request));
  const holders = (): Page[] => [...streams.values()].filter((page) => !page.isClosed());
  for (let i = 0; i < WINDOWS; i++) {
    const page = i === 0 ? first : await context.newPage();
    await page.goto(`${url}/playlists`);
    await page.locator('main').getByText('Road trip').first().waitFor();
    t.notOk(await page.evaluate('document.hidden'));
  }
  for (const name of ['Before', 'After']) {
    await until(
      'one stream is open',
      async () => holders().length,
      (count) => count === 1,
    );
    await api('/api/playlists', { profile: 'Anna', name });
    for (const page of context.pages()) await page.locator('main').getByText(name, { exact: true }).first().waitFor();
    await holders()[0]?.close();
  }
});
