// Setting up a computer without a terminal: the first run, folders, its name, joining, and moving to another address.
import { mkdir, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Peer } from '../../../peer/peer.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, PASSWORD } from '../../fixtures/private-house.ts';
import { wav } from '../../fixtures/audio.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { logInWithForm } from './login.ts';
import { expand } from './sections.ts';
import { knowsSongs, machineWith, SALT, WINDOW } from './house.ts';
import { heardTo, PHONE, REFUSED, shows, UNREACHABLE } from './visitor.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

const hasSongs = (peer: Peer, songs: number) =>
  until(
    `${songs} songs`,
    () => peer.core.status(),
    ({ catalog }) => catalog.songs === songs,
  );

const knowsOf = (page: Page, { httpPort }: Peer) =>
  until(
    'the page knows the other computer',
    () => page.evaluate("sessionStorage.getItem('machines')"),
    (machines) => String(machines).includes(`:${httpPort}`),
  );

/** A peer that only listens on loopback is not offered to pages as a fallback. */
const http = { port: 0 };

appTest('from an empty peer to a playing song, then a second folder comes and goes', async (t, watch) => {
  const page = await watch.open();
  const folders = await home(t);
  const first = folders.music;
  const second = join(dirname(folders.music), 'More <b>music');
  await mkdir(second);
  await writeFile(join(first, 'Morning.wav'), wav({ seconds: 30, frequency: 330 }));
  await writeFile(join(second, 'Evening.wav'), wav({ seconds: 1, frequency: 550 }));
  const peer = await settledPeer(t, folders, { folders: [], name: 'hall' });
  const path = page.getByRole('textbox', { name: 'Folder path' });

  const link = peer.loginLink();
  await page.goto(link);
  await button(page, 'Add folder').click();
  await page.getByRole('list', { name: 'Folders' }).waitFor();
  await path.fill(homedir());
  await button(page, 'Add this folder').dblclick();
  await page.getByText('This includes your whole home folder').waitFor();
  t.same(peer.core.folders.paths, [], 'a home folder is not shared without a warning');
  await path.fill(dirname(first));
  await button(page, 'Go').click();
  await button(page, basename(first)).click();
  await page.getByText('1 audio file here').waitFor();
  await button(page, 'Add this folder').click();
  await page.getByText('1 song in your library').waitFor();

  await page.reload();
  await page.getByRole('textbox', { name: 'Your name' }).fill('Anna');
  await button(page, 'Play my music').click();
  await page.getByText('Hello, Anna').waitFor();
  await shows(page, 'Morning');
  await heardTo(page, 1);
  t.equal(await page.getByText('Where is your music?').count(), 0, 'it stops asking once there are songs');
  await button(page, 'Go to my library').click();
  // The file has no album tag, so Home lists the song itself.
  await page.locator('main section', { hasText: 'Recently added' }).getByText('Morning').waitFor();
  t.equal(await page.evaluate('scrollY'), 0);

  await page.goto(`${peer.httpUrl}/house/this-computer#folders`);
  await button(page, 'Add folder').click();
  await page.getByRole('list', { name: 'Folders' }).waitFor();
  watch.expect(/status of 4\d\d.*\/api\/folders/);
  await path.fill(`${second} typo`);
  await button(page, 'Add this folder').click();
  await page.getByText('There’s no folder at that path').waitFor();
  await path.fill(second);
  await button(page, 'Add this folder').click();
  await page.getByText('hall shares 2 songs').waitFor();
  await button(page, /^Remove .*More <b>music$/).click();
  await button(page, 'Remove').click();
  await page.getByText('hall shares 1 song').waitFor();
  await page.locator('main li :focus').waitFor();
  await hasSongs(peer, 1);

  await expand(page, 'computer');
  await page.getByRole('textbox', { name: 'Computer name' }).fill('Living room');
  await button(page, 'Rename').click();
  await page.getByText('Living room shares 1 song').waitFor();

  watch.expect(REFUSED);
  const other = await watch.visit(link, { name: 'Ben' });
  await other.getByText('That link has expired or was already used').waitFor();
  await other.goto(`${peer.httpUrl}/house#music`);
  await other.locator('#music li', { hasText: '1 file' }).waitFor();
  t.equal(await button(other, 'Add folder').count(), 0);
  t.notMatch(await other.locator('main').textContent(), first);
  const statuses = await other.evaluate(`Promise.all([
      fetch('/api/folders'),
      fetch('/api/folders/browse', { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' }),
    ]).then((responses) => responses.map(({ status }) => status))`);
  t.same(statuses, [403, 403], 'another browser can neither list nor browse the folders');

  await new Listener(peer.httpUrl, folders).act('playlists', { name: 'Mornings' });
  const next = await settledPeer(t, await home(t), { folders: [], name: 'attic' });
  await hasSongs(next, 1);
  await watch.visit(next.loginLink(), { page: other });
  await other.getByRole('link', { name: 'Add folder' }).waitFor();
  t.pass('the next computer gets the welcome page too, although the house has songs and a listener');
});

appTest('the setup returns after the library has been indexed, and ends on another page', async (t, watch) => {
  const page = await watch.open();
  const peer = await machineWith(t, [SALT], { name: 'kitchen', http });
  await page.goto(peer.loginLink());
  const welcome = page.getByText(/songs? in your library/);
  await welcome.waitFor();
  await page.route('**/api/status', async (route) => {
    const status = await peer.core.status();
    await route.fulfill({ json: { ...status, catalog: { ...status.catalog, indexingPercent: 50 } } });
  });
  await peer.core.folders.rescan();
  await welcome.waitFor({ state: 'detached' });
  await page.unrouteAll({ behavior: 'wait' });
  await peer.core.folders.rescan();
  await welcome.waitFor();

  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await page.getByRole('link', { name: SALT.name }).first().waitFor();
  await page.getByRole('link', { name: 'Home', exact: true }).click();
  await page.getByText('Recently added').waitFor();
});

appTest('a new computer offers to join the private network that it finds', async (t, watch) => {
  const page = await watch.open();
  const kitchen = await machineWith(t, [SALT], { name: 'kitchen', http });
  const { code } = await kitchen.core.network.close({ newKey: false });
  await addPeople(kitchen, { Nora: 'owner' });
  const attic = await settledPeer(t, await home(t), { name: 'attic', http });
  await page.goto(attic.loginLink());
  await page.getByText('We found a private house (kitchen)').waitFor();
  await button(page, 'Add attic').click();
  await button(page, 'Use a join code instead').click();
  await page.getByRole('textbox', { name: 'Join code' }).fill(code ?? '');
  watch.expect(REFUSED);
  watch.expect(UNREACHABLE);
  await button(page, 'Join').click();
  await page.locator('.porch').waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await logInWithForm(page, 'Nora');
  await page.getByText(/songs? in your library/).waitFor();

  const other = await watch.visit(kitchen.httpUrl);
  await other.getByRole('textbox', { name: 'Name' }).fill('Nora');
  await other.getByLabel('Password').fill(PASSWORD);
  await button(other, 'Log in').click();
  await knowsOf(other, attic);
  const cookie = (await other.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  const session = () =>
    fetch(`${attic.httpUrl}/api/session`, { headers: { cookie } }).then((response) => response.text());
  await until('attic accepts the login', session, (text) => text.includes('Nora'));
  // The pages show a cover, which attic only has once it has copied the album.
  await settled(kitchen, attic);
  watch.expect(UNREACHABLE);
  await kitchen.stop();
  // Cookies are shared between ports, and these computers differ in nothing else.
  await other.context().clearCookies();
  await button(other, 'Open it on attic').click();
  await other.waitForURL((url) => url.port === String(attic.httpPort) && url.pathname === '/');
  t.match(await other.evaluate("fetch('/api/session').then((response) => response.json())"), {
    user: { name: 'Nora' },
  });
});

appTest(
  'when the computer of a page goes off, a link leads to another with the same name and queue',
  async (t, watch) => {
    const attic = await machineWith(t, [WINDOW], { name: 'attic', http });
    const kitchen = await settledPeer(t, await home(t), { name: 'kitchen', http });
    await knowsSongs(kitchen, Object.keys(WINDOW.songs).length);
    const page = await watch.visit(`${kitchen.httpUrl}/albums`, { name: 'Carla' });
    await page.getByRole('link', { name: WINDOW.name }).first().click();
    await page.locator('.song-play').first().click();
    const [title = ''] = Object.keys(WINDOW.songs);
    await shows(page, title);
    await heardTo(page, 1);
    await page.locator('.player').getByRole('button', { name: 'Pause' }).first().click();
    await knowsOf(page, attic);
    const queues = () => fetch(`${attic.httpUrl}/api/queues`).then((response) => response.text());
    await until('attic has the queue', queues, (text) => text.includes(title));
    watch.expect(UNREACHABLE);
    await kitchen.stop();
    await button(page, 'Open it on attic').click();
    await page.waitForURL((url) => url.port === String(attic.httpPort) && url.hash === '');
    await shows(page, title);
    await page.reload();
    await shows(page, title);
    t.equal(await page.evaluate("localStorage.getItem('profile')"), 'Carla');
  },
);

appTest('once there are songs, the first page has the name and Play on a small screen', async (t, watch) => {
  const peer = await machineWith(t, [SALT], { http });
  const phone = await watch.open({ ...PHONE, viewport: { width: 360, height: 640 } });
  await phone.goto(peer.loginLink());
  const { y, height } = (await phone.getByRole('button', { name: 'Play my music' }).boundingBox())!;
  t.ok(y + height < (await phone.locator('.player').boundingBox())!.y);
  t.ok((await phone.getByRole('textbox', { name: 'Your name' }).boundingBox())!.y < y);
  t.equal(await phone.locator('.first-more > :first-child a').count(), 4);
  t.equal(await phone.getByRole('link', { name: 'make your house private' }).getAttribute('href'), '/house#people');

  await phone.locator('.first-more a').first().click();
  await phone.locator('#folders').waitFor();
  await phone.goBack();
  await t.resolves(phone.getByRole('button', { name: 'Play my music' }).waitFor(), 'the setup waits for a new folder');

  await phone.getByRole('link', { name: 'make your house private' }).click();
  const addDevice = phone.getByRole('button', { name: 'Add a phone or computer' });
  for (const time of ['first', 'second']) {
    await phone.getByRole('link', { name: /show them the QR code/ }).click();
    await t.resolves(phone.locator('#add .setting-body').waitFor(), `a link expands its section the ${time} time`);
    await addDevice.click();
  }
});

appTest(
  'a computer that follows its house into privacy is told of nothing offline or left behind',
  async (t, watch) => {
    const kitchen = await machineWith(t, [SALT], { name: 'kitchen', http });
    const folders = await home(t);
    const attic = await settledPeer(t, folders, { name: 'attic', http });
    await new Listener(attic.httpUrl, folders).act('playlists', { name: 'Kites' });
    await settled(kitchen, attic);
    const page = await watch.visit(`${attic.httpUrl}/house`, { name: 'Nora', loginLink: attic.loginLink() });
    const { code } = await kitchen.core.network.close({ newKey: false });
    await page.getByText('Online, in a private house').waitFor();
    t.notMatch(await page.locator('main').innerText(), /offline|switch kitchen on/i);

    await page.goto(`${attic.httpUrl}/house/this-computer#network`);
    await button(page, 'Join another house').click();
    await page.getByRole('textbox', { name: 'Join code' }).fill(code ?? '');
    await button(page, 'Join').click();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page
      .locator('#network')
      .getByText(code ?? '')
      .waitFor();
    await page.getByText('still in the previous house').waitFor({ state: 'detached' });
  },
);
