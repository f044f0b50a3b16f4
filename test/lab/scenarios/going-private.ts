// A house of three is made private while one computer is off. A phone tries every address, and the owner gets all three
// in by following the pages.
import { installed, skip } from '../world.ts'; // first: it runs this file again in a world of its own
import type { Page } from 'playwright-core';
import t from 'tap';
import { logInWithForm } from '../../browser/app-parts/login.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { avahiMissing, startAvahi } from '../avahi.ts';
import { openBrowser, openPage } from '../browser.ts';
import { curl, type Fetched } from '../curl.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { apiOf, command, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const SHARED_NAME = 'spotify-peer.local';
const PHONE = { viewport: { width: 360, height: 740 } };

const chromium = await findChromium();
const missing =
  skip ||
  programMissing() ||
  avahiMissing() ||
  (!chromium && 'Chromium is not installed') ||
  (!installed('curl') && 'curl is not installed');

const urlOf = (host: string): string => `http://${host}:7700`;
const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

const hasPlaylist = (peer: Peer): Promise<unknown> =>
  until(
    `${peer.name} has the playlist`,
    async () => (await apiOf(peer)).playlists(),
    ({ length }) => length === 1,
  );

t.test('a house of three goes private with one computer off', { skip: missing }, async (t) => {
  const lab = await Lab.create({ name: 'going-private', hosts: 4 });
  t.teardown(() => lab.close());
  const [atticHost, deskHost, nasHost, phone] = lab.hosts as [Host, Host, Host, Host];
  await startAvahi(phone);
  const start = (host: Host, name: string): Promise<Peer> => startPeer(host, { name, folders: [] });

  const sharedAddress = async (): Promise<string | undefined> =>
    (await phone.exec('avahi-resolve', ['-4', '-n', SHARED_NAME])).stdout.trim().split('\t')[1];
  const sharedNameLeadsTo = ({ name, host }: Peer): Promise<unknown> =>
    until(`${SHARED_NAME} leads to ${name}`, sharedAddress, (address) => address === host.address);

  /** The lab's curl can't look up .local names, so Avahi does that for it. */
  const read = async (host: string, path: string): Promise<Fetched> => {
    if (host !== SHARED_NAME) return curl(phone, urlOf(host) + path);
    const { value: address } = await until(`${SHARED_NAME} resolves`, sharedAddress, Boolean);
    return curl(phone, urlOf(host) + path, '--resolve', `${SHARED_NAME}:7700:${address}`);
  };
  const readPlaylists = (host: string): Promise<Fetched> => read(host, '/api/playlists');

  // The computer that starts first holds the shared address.
  const attic = await start(atticHost, 'attic');
  await (await apiOf(attic)).post('/api/playlists', { profile: 'Anna', name: 'Diary' });
  await sharedNameLeadsTo(attic);
  const [desk, nasBefore] = await Promise.all([start(deskHost, 'desk'), start(nasHost, 'nas')]);
  await meet([attic, desk, nasBefore]);
  await Promise.all([desk, nasBefore].map(hasPlaylist));
  await nasBefore.process.kill('SIGTERM');
  t.match((await readPlaylists(SHARED_NAME)).body, 'Diary', 'at first, any phone reads the playlist');
  const { appPassword } = (await status(attic)).network;

  const browser = await openBrowser(phone, chromium as string);
  t.teardown(() => browser.close());
  const visitor = await openPage(browser, PHONE);
  await visitor.goto(`${urlOf(atticHost.address)}/playlists`);
  await visitor.getByRole('link', { name: 'Diary' }).first().waitFor();

  /** Opens the link that `login` prints on a computer. */
  const openWithLogin = async (peer: Peer): Promise<Page> => {
    const [path] = /\/login\?token=\w+/.exec((await command(peer, ['login'])).stdout) ?? [];
    const page = await openPage(browser, PHONE);
    await page.addInitScript("localStorage.setItem('profile', 'Anna')");
    await page.goto(urlOf(peer.host.address) + path);
    return page;
  };

  const owner = await openWithLogin(desk);
  const dialog = owner.getByRole('dialog');
  await owner.goto(`${urlOf(deskHost.address)}/house`);

  await t.test('the dialog says which computers it closes, and afterwards which stayed open', async (t) => {
    await press(owner, 'Make private');
    t.ok(await dialog.getByRole('switch', { name: 'attic' }).isChecked());
    await dialog.getByText('nas: Offline, so it stays open').waitFor();
    await dialog.getByLabel('Password').fill(PASSWORD);
    await press(owner, 'Make private');
    await dialog.getByText('attic: Closed until it joins').waitFor();
    await dialog.getByText('nas: Not found at the moment, and may be open').waitFor();
  });

  await t.test('no phone reads a playlist from a computer that was on', async (t) => {
    for (const host of [SHARED_NAME, atticHost.address, deskHost.address]) {
      t.equal((await readPlaylists(host)).status, 403, host);
      const app = await read(host, `/rest/getPlaylists?f=json&u=Anna&p=${appPassword}`);
      t.match(app.body, '"status":"failed"', `a music app at ${host}`);
    }

    await visitor.getByRole('heading', { name: 'This house is now private' }).waitFor();
    t.notMatch(await visitor.content(), 'Diary', 'a page that was open shows it no more');

    await sharedNameLeadsTo(desk);
    t.match(JSON.parse((await readPlaylists(SHARED_NAME)).body), { error: { reason: 'needsLogin' } });
  });

  const add = async (peer: Peer): Promise<void> => {
    const page = await openWithLogin(peer);
    await press(page, `Add ${peer.name}`);
    await page
      .getByRole('dialog')
      .getByLabel('Private computer')
      .selectOption({ index: peer === attic ? 0 : 1 });
    await page.getByRole('dialog').getByLabel('Owner’s name').fill('Anna');
    await page.getByRole('dialog').getByLabel('Password').fill(PASSWORD);
    await press(page, `Add ${peer.name}`);
    await page.getByText(`${peer.name} has joined your private house`).waitFor();
    await page.close();
  };

  await t.test('the owner gets all three in by following the pages', async (t) => {
    t.match(await visitor.locator('main code').innerText(), / login$/, 'the refusal page gives the way back');
    await add(attic);
    await dialog.getByText('attic: Joined.').waitFor();

    const nas = await start(nasHost, 'nas');
    await dialog.getByText('nas: Still open to everyone').waitFor();
    await until(
      'nas sees both private computers',
      () => status(nas),
      ({ network }) => network.privateNearby?.length === 2,
    );
    await add(nas);
    await dialog.getByText('Your house is now private.').waitFor();

    await meet([attic, desk, nas]);
    for (const host of [SHARED_NAME, atticHost.address, deskHost.address, nasHost.address])
      t.equal((await readPlaylists(host)).status, 403, host);

    await logInWithForm(visitor, 'Anna');
    await visitor.getByRole('link', { name: 'Diary' }).first().waitFor();
  });
});
