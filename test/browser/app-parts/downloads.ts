// Downloads on localhost, where there is a service worker. test/audio/phone-offline.ts covers plain HTTP.
import type { Page } from 'playwright-core';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { COVER, machineWith, SALT, WINDOW } from './house.ts';
import { makePrivate } from './login.ts';
import { chooseInPersonMenu, heardTo, PHONE, REFUSED, shows, UNREACHABLE } from './visitor.ts';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click();
const sees = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

async function download(page: Page): Promise<void> {
  await press(page, 'Download to this device');
  await page.locator('.actions a[href="/downloads"]').click();
}

appTest(
  'a download follows its list, reports a full phone, resumes, and plays after a reload offline',
  async (t, watch) => {
    const peer = await machineWith(t, [WINDOW]);
    const songs = (await songsOf(peer)).toSorted((a, b) => a.track - b.track).map(({ id }) => id);
    const page = await watch.open(PHONE);
    const like = (data: object) =>
      page.request.post(`${peer.httpUrl}/api/stars`, { data: { profile: 'Anna', starred: true, ...data } });
    await like({ songs: songs.slice(1) });
    const browser = await page.context().newCDPSession(page);
    await browser.send('Storage.overrideQuotaForOrigin', { origin: peer.httpUrl, quotaSize: 300_000 });
    await watch.visit(`${peer.httpUrl}/liked`, { name: 'Anna', page });
    await download(page);
    await page.locator('.downloads').getByText('can’t store more music').waitFor();
    await sees(page, '0 of 2 downloaded');
    await browser.send('Storage.overrideQuotaForOrigin', { origin: peer.httpUrl });
    await page.reload();
    await sees(page, 'Downloaded · 2 songs');
    const used = await page.getByText('on this device, including').innerText();
    await like({ songs });
    await sees(page, 'Downloaded · 3 songs');
    await like({ songs: songs.slice(2), starred: false });
    await sees(page, used);
    await sees(page, 'Downloaded · 2 songs');

    await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
    t.equal(...(await eventually(() => page.evaluate("'offline-player' in localStorage"), true)));
    watch.expect(UNREACHABLE);
    await peer.stop();
    await page.reload();
    await sees(page, 'Downloaded · 2 songs');
    await press(page, 'Play');
    await heardTo(page, 1);
  },
);

appTest(
  'downloads outlast going private and an expired login, are hidden from others, and end with a logout',
  async (t, watch) => {
    const peer = await machineWith(t, [WINDOW]);
    watch.expect(REFUSED);
    const page = await watch.visit(`${peer.httpUrl}/albums/${(await songsOf(peer))[0]!.albumId}`, {
      name: 'Nora',
      device: PHONE,
    });
    await download(page);
    await sees(page, 'Downloaded · 3 songs');
    await page.goto('about:blank');
    await makePrivate(peer);
    // The browser has to keep its storage, which `watch.visit` would clear.
    const returnsAs = async (name: string, text: string) => {
      await page.context().clearCookies();
      await page.goto(`${peer.httpUrl}/downloads`);
      await page.locator('[type=password]').waitFor();
      await page.request.post(`${peer.httpUrl}/api/login`, { data: { name, password: PASSWORD } });
      await page.reload();
      await sees(page, text);
    };
    const opensOffline = () => page.evaluate("'offline-player' in localStorage");
    await returnsAs('Gast', 'No downloads yet');
    t.equal(await opensOffline(), false);
    await returnsAs('Nora', 'Downloaded · 3 songs');
    t.equal(...(await eventually(opensOffline, true)));
    await Promise.all([page.waitForEvent('load'), chooseInPersonMenu(page, 'Log out')]);
    t.equal(await opensOffline(), false);
    await returnsAs('Nora', 'No downloads yet');
  },
);

appTest('an iPhone has track buttons and no volume, resumes after a call, and plays on offline', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.open({ ...PHONE, userAgent: 'iPhone' });
  await page.addInitScript(`
    window.actions = {};
    navigator.mediaSession.setActionHandler = (name, act) => (actions[name] = act);
    const { play, pause } = HTMLMediaElement.prototype;
    Audio.prototype.play = function () { return play.call((window.audio = this)); };
    window.ring = () => { audio.pause = audio.onemptied = () => (window.isTouched = true); pause.call(audio); };`);
  const get = async (path: string) => (await page.request.get(`${peer.httpUrl}/api/${path}`)).json();
  await watch.visit(`${peer.httpUrl}/albums/${(await songsOf(peer))[0]!.albumId}`, { name: 'Anna', page });
  await download(page);
  await sees(page, 'Downloaded · 3 songs');
  await press(page, 'Play');
  await heardTo(page, 1);
  t.strictSame(await page.evaluate('[!!actions.nexttrack, !!actions.seekforward]'), [true, false]);
  t.equal(...(await eventually(async () => (await get('devices'))[0]?.hasFixedVolume, true)));
  await Promise.all([
    page.waitForResponse(
      async (response) => response.url().endsWith('/api/queues') && !(await response.json())[0].playing,
    ),
    page.evaluate('ring()'),
  ]);
  t.notOk(await page.evaluate('window.isTouched'));
  await page.evaluate('delete audio.pause, audio.play()');
  t.equal(...(await eventually(async () => (await get('queues'))[0].playing, true)));
  watch.expect(UNREACHABLE);
  await peer.stop();
  await page.evaluate('audio.currentTime = audio.duration - 0.2');
  await shows(page, 'Blue Plates');
  await heardTo(page, 1);

  await sees(page, 'You’re offline');
  const answered: string[] = [];
  page.on('response', (response) => answered.push(new URL(response.url()).pathname));
  await machineWith(t, [], { http: { host: '127.0.0.1', port: Number(new URL(peer.httpUrl).port) } });
  for (const _ of [1, 2, 3]) await page.waitForResponse('**/api/session');
  t.strictSame(
    new Set(answered.filter((path) => path.startsWith('/api/'))),
    new Set(['/api/session']),
    'another house at this address is told nothing',
  );
});

appTest('the download of a deleted playlist is marked, and stays until it is removed', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.open(PHONE);
  const post = (path: string, data = {}) =>
    page.request.post(`${peer.httpUrl}/api/${path}`, { data: { profile: 'Anna', ...data } });
  const { id } = await (await post('playlists', { name: 'Trip', songs: [(await songsOf(peer))[0]!.id] })).json();
  await post(`playlists/${id}/cover`, {
    profile: undefined,
    cover: Buffer.concat([COVER, Buffer.of(0)]).toString('base64'),
  });
  const { cover } = await (await page.request.get(`${peer.httpUrl}/api/playlists/${id}`)).json();
  await watch.visit(`${peer.httpUrl}/playlists/${id}`, { name: 'Anna', page });
  await download(page);
  await page.locator(`.downloads img[src*="${cover}"]`).waitFor();
  watch.expect(/status of 404/);
  await post(`playlists/${id}/delete`);
  await sees(page, 'No longer in your library');
  await sees(page, 'Downloaded · 1 song');
  await press(page, 'Remove download of Trip');
  await sees(page, 'Download removed');
  await sees(page, /^0 MB on this device/);
  t.equal(await page.getByRole('button', { name: 'Undo' }).count(), 0);
});

appTest('a download follows a rename, and frees its paused song', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const songs = await songsOf(peer);
  const album = `${peer.httpUrl}/albums/${songs[0]!.albumId}`;
  const page = await watch.visit(album, { name: 'Anna', device: PHONE });
  const data = { profile: 'Anna', songs: songs.map(({ id }) => id) };
  const rename = (name: string) =>
    page.request.post(`${peer.httpUrl}/api/corrections`, { data: { ...data, album: name } });
  const names = () => page.locator('.downloads li h2').allInnerTexts();
  await download(page);
  await sees(page, 'Downloaded · 3 songs');
  await press(page, 'Play');
  await heardTo(page, 1);
  await rename('Pantry');
  t.strictSame(...(await eventually(names, ['Pantry'])));
  await page.locator('.downloads').getByRole('button', { name: 'Pause' }).click();

  // The download now has an id that the files never gave it, and misses the next rename.
  await page.goto('about:blank');
  await rename('Larder');
  await page.goto(album);
  await page
    .locator('.actions')
    .getByRole('link', { name: /^Downloaded/ })
    .click();
  await press(page, 'Remove download of Larder');
  await sees(page, /^0 MB on this device/);
  await page.locator('.player').getByRole('button', { name: 'Play', exact: true }).click();
  await heardTo(page, 3);
});

appTest('two downloads keep their songs if their albums swap names while the phone is away', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, { ...SALT, artist: WINDOW.artist }]);
  const songs = await songsOf(peer);
  const page = await watch.visit(peer.httpUrl, { name: 'Anna', device: PHONE });
  const albums = [WINDOW, SALT].map(({ name }) => songs.filter(({ album }) => album === name));
  for (const [first] of albums) {
    await page.goto(`${peer.httpUrl}/albums/${first!.albumId}`);
    await download(page);
  }
  const downloaded = page.getByText('Downloaded · 3 songs');
  await downloaded.nth(1).waitFor();
  await page.goto('about:blank');

  for (const [i, album] of ['Spare', WINDOW.name, SALT.name].entries()) {
    const data = { profile: 'Anna', songs: albums[i % 2]!.map(({ id }) => id), album };
    await page.request.post(`${peer.httpUrl}/api/corrections`, { data });
    await settled(peer);
  }

  const fetched: string[] = [];
  page.on('request', (request) => request.url().includes('/audio') && fetched.push(request.url()));
  await page.goto(`${peer.httpUrl}/downloads`);
  const firstTitles = () =>
    page.evaluate(`(async () => {
      const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
      const { name } = (await indexedDB.databases()).find(({ name }) => name.startsWith('downloads/'));
      const store = (await done(indexedDB.open(name))).transaction('downloads').objectStore('downloads');
      const lists = await done(store.getAll(IDBKeyRange.bound(['list'], ['list', []])));
      return lists.map(({ name, songs }) => name + ': ' + songs[0].title).sort();
    })()`);
  t.same(...(await eventually(firstTitles, ['Kitchen Window: Low Tide', 'Salt Hours: Kettle'])));
  await downloaded.nth(1).waitFor();
  t.same(fetched, []);
});
