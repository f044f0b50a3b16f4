// A newcomer imports before adding music, finds the wishlist from other pages, and takes it to a shop.
import { privateHouse, PASSWORD } from '../fixtures/private-house.ts';
import { appTest } from './app-parts/app-test.ts';
import { machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { becomesTrue, chooseInPersonMenu, PHONE, REFUSED, titlesBecome, UNREACHABLE } from './app-parts/visitor.ts';
import { Link } from './away-parts/phone-link.ts';
import { navigateTo } from './away-parts/phone.ts';

const { imports, wishlist, frame } = labels;

const file = (name: string, json: object) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(JSON.stringify(json)),
});
const track = { artistName: SALT.artist, albumName: SALT.name, trackName: 'Driftwood (feat. Odd)' };
const EXPORT = [
  file('YourLibrary.json', {
    tracks: [{ artist: WINDOW.artist, album: WINDOW.name, track: 'Kettle' }],
    bannedTracks: [],
  }),
  file('Playlist1.json', { playlists: [{ name: 'Trip', items: [{ track }] }] }),
];

const STORED_RECORDS = `(async () => {
  const resultOf = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const [{ store }] = JSON.parse(localStorage['download-owners']);
  const database = await resultOf(indexedDB.open('downloads/' + store));
  return JSON.stringify(await resultOf(database.transaction('downloads').objectStore('downloads').getAll()));
})()`;

appTest('pages lead to the wishlist, which opens away from home until its owner logs out', async (t, watch) => {
  const peer = await privateHouse(t, { Anna: 'owner' });
  const link = await Link.to(t, peer.httpUrl);
  const url = `http://127.0.0.1:${link.port}`;
  const page = await watch.visit(url, { name: 'Anna', password: PASSWORD, device: PHONE });
  const go = (path: string) => page.evaluate(navigateTo(path));
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).tap();
  const lists = (...albums: string[]) =>
    titlesBecome(async () => (await page.locator('.wishlist-row summary b').allTextContents()).sort(), albums);

  await follow(imports.open);
  await page.locator('.import-drop input').setInputFiles(EXPORT);
  await page.getByRole('button', { name: imports.apply, exact: true }).tap();
  await follow(imports.toPlaylists);
  await page.locator('main').getByRole('link', { name: 'Trip' }).tap();
  await page.locator('.song').getByRole('link', { name: wishlist.title }).tap();
  await lists(SALT.name);
  await go('/liked');
  await follow(wishlist.waitingLikes(1));
  await lists(WINDOW.name, SALT.name);
  await go('/search?q=kitchen');
  await lists(WINDOW.name);
  await go('/');
  await page.locator('.first-way').getByRole('link', { name: wishlist.open }).waitFor();

  for (const { name } of [SALT, WINDOW])
    await becomesTrue(page, `${STORED_RECORDS}.then((all) => /${name}/.test(all))`);
  await becomesTrue(page, "navigator.serviceWorker.ready.then(() => 'offline-player' in localStorage)");
  watch.expect(UNREACHABLE);
  link.set('refuse');
  await page.reload();
  await follow(frame.openWishlist);
  await lists(WINDOW.name, SALT.name);
  t.equal(await page.locator('.no-answer a').count(), 0, 'the wishlist has no link to itself');
  await page.getByRole('searchbox', { name: wishlist.filter }).pressSequentially('marta dri');
  await lists(SALT.name);

  await page.goto('about:blank');
  link.set('pass');
  watch.expect(REFUSED);
  await page.goto(`${url}/wishlist?online`);
  await lists(WINDOW.name, SALT.name);
  await Promise.all([page.waitForEvent('load'), chooseInPersonMenu(page, 'Log out')]);
  await page.locator('[type=password]').waitFor();
  t.equal(await page.evaluate(STORED_RECORDS), '[]');
  t.equal(await page.evaluate("'offline-player' in localStorage"), false);
});

appTest('a sung line is highlighted together with its translation', async (t, watch) => {
  const words = '[00:00.00]水が沸く\n[00:00.00]The kettle sings\n[01:50.00]止まる\n[01:50.00]and then it stops\n';
  const peer = await machineWith(t, [{ ...WINDOW, words }]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kettle' }).click();
  await page.evaluate(navigateTo('/playing'));
  const current = page.locator('.lyrics [aria-current]');
  await current.first().waitFor();
  t.strictSame(await current.allTextContents(), ['水が沸く', 'The kettle sings']);
});
