// A playlist's cover away from home, the banners while a house goes private, and how a restore counts.
import { BEST_OF, STANDARD, writeAlbum } from '../fixtures/music/album-files.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine, PASSWORD } from '../fixtures/private-house.ts';
import { computer, protectedSongs } from '../fixtures/computer.ts';
import { eventually } from '../fixtures/clients/listener.ts';
import { home } from '../fixtures/whole-peer.ts';
import { faultsOf } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { drawn, hold } from './app-parts/visitor.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';

appTest('a downloaded playlist keeps its chosen cover away from home', async (t) => {
  const house = await toneHouse(t, [
    { ...WINDOW, songs: { Kettle: 1 } },
    { ...SALT, songs: { Driftwood: 1 } },
  ]);
  const { id } = await house.api('playlists', { name: 'Trip', songs: [house.songId('Kettle')] });
  const phone = await Phone.start(t, house);
  const chooseCover = async (width: number): Promise<void> => {
    const draw = `Object.assign(document.createElement('canvas'), { width: ${width}, height: ${width} }).toDataURL()`;
    const [, cover] = (await phone.page.evaluate<string>(draw)).split(',');
    await asMachine(house.peer, `/api/playlists/${id}/cover`, { cover });
  };
  const storedCovers = () =>
    phone.page.evaluate<string[]>(`indexedDB.databases().then(([{ name }]) => new Promise((resolve) => {
      indexedDB.open(name).onsuccess = ({ target }) => {
        const keys = target.result.transaction('downloads').objectStore('downloads').getAllKeys();
        keys.onsuccess = () => resolve(keys.result.filter(([kind]) => kind === 'covers').map(([, id]) => id));
      };
    }))`);
  const isStored = async () =>
    (await storedCovers()).includes((await asMachine(house.peer, `/api/playlists/${id}`)).json.cover);

  await chooseCover(20);
  await phone.download(`/playlists/${id}`);
  await eventually(isStored, true);
  await chooseCover(30);
  t.equal(...(await eventually(isStored, true)), 'a new cover follows');

  // Removing another download deletes every picture that is no longer wanted.
  await phone.download(house.albumPath(SALT.name));
  await phone.go('/downloads');
  await phone.tap(new RegExp(`^Remove.*${SALT.name}`));
  await eventually(async () => (await storedCovers()).length, 2);

  phone.link.set('refuse');
  await phone.restart(`/#at=/playlists/${id}`);
  const width = () => phone.page.evaluate("document.querySelector('.playlist-head img')?.naturalWidth");
  t.equal(...(await eventually(width, 30)));
  t.strictSame(phone.errors, []);
});

appTest('the warning about a login without a name waits until the house has its owner', async (t, watch) => {
  const laptop = await settledPeer(t, await home(t), { name: 'laptop' });
  const page = await watch.visit(`${laptop.httpUrl}/house`, { name: 'Ana', loginLink: laptop.loginLink() });
  const warning = page.getByText('logged in without a name');
  await page.getByRole('button', { name: 'Make private' }).click();
  await page.getByRole('dialog').getByLabel('Password').fill(PASSWORD);

  const release = await hold(page, '**/api/login');
  const accounts = page.waitForResponse(
    async (one) => one.url().endsWith('/api/users') && /Ana/.test(await one.text()),
  );
  await page.keyboard.press('Enter');
  await accounts;
  await drawn(page);
  t.equal(await warning.count(), 0);
  release();
  await page.getByText('You’re logged in as Ana.').waitFor();
  t.equal(await warning.count(), 0);

  await watch.visit(`${laptop.httpUrl}/playlists`, { loginLink: laptop.loginLink(), page });
  await t.resolves(warning.waitFor(), 'a browser that stays without a name is still warned');
});

appTest('a restore counts songs, and mentions files only if a song has several', async (t, watch) => {
  const folders = await home(t);
  await writeAlbum(folders.music, STANDARD);
  await writeAlbum(folders.music, BEST_OF);
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 5);
  await attic.peer.stop();

  const page = await watch.visit(`${hall.peer.httpUrl}/restore#computers`, {
    name: 'Ana',
    loginLink: hall.peer.loginLink(),
  });
  await page
    .locator('#computers')
    .getByRole('button', { name: /Restore/ })
    .click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/^5 songs in 7 files · /).waitFor();
  t.strictSame(await faultsOf(page), []);
  await dialog.getByRole('button', { name: 'Restore' }).click();
  await page.getByText('Restored 7 of 7 files').waitFor();
});

appTest('a song’s menu opens beside the pointer, wherever it has room', async (t, watch) => {
  const peer = await machineWith(t, [{ name: 'Sea', artist: 'Ida', songs: { Ebb: 120 } }]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  const more = page.locator('main .song [aria-haspopup]');
  for (const height of [1_000, 480]) {
    await page.setViewportSize({ width: 1_280, height });
    await page.locator('main .song').hover();
    await more.click();
    const menu = (await page.getByRole('menu').boundingBox())!;
    const button = (await more.boundingBox())!;
    t.ok(menu.x + menu.width <= button.x + button.width / 2 + 1, `at a height of ${height}`);
    await page.keyboard.press('Escape');
  }
});
