// Page addresses on a phone over plain HTTP: reopening a tab away from home, Back, the tabs and pull-to-refresh.
import t from 'tap';
import { eventually } from '../fixtures/clients/listener.ts';
import { WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { Phone } from './away-parts/phone.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const { people, common } = labels;
const options = { skip: withChromium.skip };
const ALBUM = {
  ...WINDOW,
  genre: 'Folk',
  songs: { Kettle: 200, ...Object.fromEntries(Array.from({ length: 15 }, (_, i) => [`Plate ${i}`, 1])) },
};

const TAB = { home: '.tabs a >> nth=0', search: '.tabs a >> nth=1', library: '.tabs a >> nth=2' };
const linkTo = (path: string) => `a[href^="${path}"]:not(.tabs a):visible`;
const tap = (phone: Phone, selector: string) => phone.page.locator(selector).first().tap();
const addressOf = (phone: Phone) => phone.page.evaluate<string>('location.href.slice(location.origin.length)');
const isAt = (phone: Phone, address: string) => eventually(() => addressOf(phone), address);

/** Each page that works offline: its path, a text on it, and the taps that lead there from the previous one. */
const WALK = [
  ['/playing', 'Kettle', linkTo('/playing')],
  ['/artists/', ALBUM.name, `main ${linkTo('/artists/')}`],
  ['/albums/', 'Plate 1', `main ${linkTo('/albums/')}`],
  ['/search', 'Folk', TAB.search],
  ['/genres', 'Folk', 'main a[href="/genres"]'],
  ['/genres/', ALBUM.name, linkTo('/genres/')],
  ['/albums', ALBUM.name, TAB.library],
  ['/artists', ALBUM.artist, linkTo('/artists')],
  ['/songs', 'Plate 1', linkTo('/songs')],
  ['/playlists', 'Trip', linkTo('/playlists')],
  ['/liked', 'Kettle', linkTo('/liked')],
  ['/playlists/', 'Kettle', TAB.library, `${linkTo('/playlists/')} >> text=Trip`],
  ['/downloads', 'Trip', `main a[href="/downloads"]`],
  ['/settings', 'English', '.top .push button:visible >> nth=-1', `role=menuitem[name="${common.settingsPage}"]`],
] as const;

t.test('every page that works offline reopens after a restart without a network', options, async (t) => {
  const house = await toneHouse(t, [ALBUM]);
  const songs = [house.songId('Kettle')];
  await house.api('stars', { songs, starred: true });
  const phone = await Phone.start(t, house);
  await phone.download(`/playlists/${(await house.api('playlists', { name: 'Trip', songs })).id}`);
  await phone.download(house.albumPath(ALBUM.name));
  await phone.tap(common.play);
  await phone.hears('Kettle');
  const shows = (text: string) => phone.page.locator('main').filter({ hasText: text }).waitFor();

  const tabs = new Map<string, string>();
  for (const [path, text, ...taps] of WALK) {
    for (const selector of taps) await tap(phone, selector);
    await eventually(async () => (await addressOf(phone)).slice(0, `/?app#at=${path}`.length), `/?app#at=${path}`);
    await shows(text);
    tabs.set(await addressOf(phone), text);
  }
  t.equal(tabs.size, WALK.length);

  phone.link.set('refuse');
  for (const [address, text] of tabs) {
    await phone.restart(address);
    await shows(text);
    t.equal(await addressOf(phone), address, address);
  }

  const isCancelled = (pixelsDown: number) =>
    phone.page.evaluate(`{
      const target = document.querySelector('main');
      const touch = (type, clientY) => target.dispatchEvent(new TouchEvent(type, {
        touches: [new Touch({ identifier: 1, target, clientY })], bubbles: true, cancelable: true,
      }));
      touch('touchstart', 200);
      !touch('touchmove', 200 + ${pixelsDown});
    }`);
  t.notOk(await isCancelled(30), 'only iOS needs a listener');
  const styles = '[document.documentElement, document.body].map((one) => getComputedStyle(one).overscrollBehaviorY)';
  t.strictSame(await phone.page.evaluate(styles), ['none', 'none']);

  await phone.page.addInitScript("Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' })");
  phone.link.set('pass');
  await phone.open('/settings');
  await shows('English');
  t.equal(
    ...(await eventually(() => isCancelled(30), true)),
    'on iOS, pulling down at the top is cancelled at home too',
  );
  t.notOk(await isCancelled(-30), 'the page still scrolls down');
  await phone.page.evaluate('scrollTo(0, 100)');
  t.notOk(await isCancelled(30), 'and up again');
  t.strictSame(phone.errors, []);
});

t.test('old addresses, Back and Close work, and each tab remembers its place', options, async (t) => {
  const house = await toneHouse(t, [ALBUM]);
  const phone = await Phone.start(t, house);
  const { page } = phone;
  const album = `/?app#at=${house.albumPath(ALBUM.name)}`;

  const opened = {
    // A link with its own fragment keeps its form.
    '/house/this-computer#network': '/house/this-computer#network',
    '/': '/?app',
    '/#anything': '/?app#anything',
  };
  for (const [from, to] of Object.entries(opened)) {
    await phone.open(from);
    await t.resolves(
      page.waitForURL((url) => url.href === url.origin + to),
      `${from} leads to ${to}`,
    );
  }
  await phone.open('/#at=/.//albums');
  t.equal(await addressOf(phone), '/?app#at=/albums', 'a path never begins like a host');
  await phone.open(house.albumPath(ALBUM.name));
  t.equal(await addressOf(phone), album);
  await page.locator('a[href="#main"]').press('Enter');
  t.equal(await addressOf(phone), album, 'the skip link leaves the address alone');

  await phone.tap(common.play);
  await page.evaluate('scrollTo(0, 300)');
  await tap(phone, TAB.search);
  await page.locator('.search-page-field input').fill('a & b');
  await tap(phone, TAB.library);
  await isAt(phone, album);
  t.equal(...(await eventually(() => page.evaluate('scrollY'), 300)), 'Library is where it was left');
  await tap(phone, TAB.library);
  t.equal(...(await isAt(phone, '/?app#at=/albums')), 'a second tap goes to its first page');

  await page.goBack();
  await page.goBack();
  t.equal(await page.locator('.search-page-field input').inputValue(), 'a & b');
  await page.goBack();
  await phone.go('/playing');
  await phone.go('/playing');
  await page.keyboard.press('Escape');
  t.equal(...(await isAt(phone, album)), 'Now playing closes to the page before it, even if it was opened twice');
  t.strictSame(phone.errors, []);
});

t.test('a link to a section of the same page opens it, and scrolls to it again the second time', options, async (t) => {
  const phone = await Phone.start(t, await toneHouse(t, [ALBUM]));
  const isInView = () =>
    phone.page.evaluate('document.getElementById("add").getBoundingClientRect().top < innerHeight');
  await phone.open('/house');
  for (const time of ['first', 'second']) {
    await phone.page.getByRole('link', { name: people.showCode }).tap();
    t.equal(...(await isAt(phone, '/?app#at=/house#add')), time);
    await phone.page.locator('#add svg').first().waitFor();
    t.equal(...(await eventually(isInView, true)), time);
    await phone.page.mouse.wheel(0, -10_000);
    await eventually(() => phone.page.evaluate('scrollY'), 0);
  }
});
