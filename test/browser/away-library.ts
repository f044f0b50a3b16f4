// What pages show while the downloads are their source.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { until } from '../lab/until.ts';
import { knowsSongs, SALT, WINDOW } from './app-parts/house.ts';
import { drawn } from './app-parts/visitor.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';
import { withChromium } from './engine-parts/browser.ts';

t.test('away, pages show the downloads and likes of their owner only', withChromium, async (t) => {
  const house = await toneHouse(t);
  const { id } = await house.api('playlists', { name: 'Mixed', songs: ['Low Tide', 'Kettle'].map(house.songId) });
  await house.api('stars', { starred: true, songs: ['Driftwood', 'Blue Plates'].map(house.songId) });
  const phone = await Phone.start(t, house);
  const { page } = phone;
  const shown = (text: string | RegExp) => page.locator('main').getByText(text).filter({ visible: true }).first();
  await phone.download(house.albumPath(WINDOW.name));
  await phone.go(`/playlists/${id}`);
  await shown('Low Tide').waitFor();

  phone.link.set('refuse');
  await page.locator('.song.not-downloaded').waitFor();
  await shown('Kettle').tap();
  t.ok(await phone.hears('Kettle'), 'a downloaded song plays from a playlist that is not downloaded');
  await phone.go(house.albumPath(WINDOW.name));
  await phone.tap('Like this album');

  await phone.open();
  await page.getByRole('heading', { name: 'Downloads' }).waitFor();
  await phone.go(house.albumPath(WINDOW.name));
  await shown('Seven Spoons').waitFor();
  await phone.go(house.albumPath(SALT.name));
  await shown('Not downloaded').waitFor();
  await phone.go('/liked');
  await shown('Blue Plates').waitFor();
  t.equal(await page.locator('main .song').count(), 1);
  await phone.go('/albums?only=loved');
  await page.locator('main .tile', { hasText: WINDOW.name }).waitFor();

  await page.evaluate("dispatchEvent(new StorageEvent('storage', { key: 'profile', newValue: 'Ben' }))");
  await shown(WINDOW.name).waitFor({ state: 'hidden' });
  await phone.go(house.albumPath(WINDOW.name));
  await page.locator('main').getByRole('searchbox').waitFor({ state: 'hidden' });
  await page.locator('main :is(.trouble, .needs-computer)').waitFor();
  t.equal(await page.locator('main .song').count(), 0, 'another person gets no cached page');
  t.same(phone.errors, []);
});

t.test('a download keeps songs whose files were deleted, until they leave its list', withChromium, async (t) => {
  const house = await toneHouse(t);
  await house.api('stars', { starred: true, songs: ['Driftwood', 'Low Tide'].map(house.songId) });
  const phone = await Phone.start(t, house);
  await phone.download('/liked');
  await phone.go('/downloads');

  await rm(join(house.music, SALT.name), { recursive: true });
  await house.peer.core.folders.rescan();
  await knowsSongs(house.peer, Object.keys(WINDOW.songs).length);
  await house.api('stars', { starred: false, songs: [house.songId('Low Tide')] });
  await phone.page.getByText('Downloaded · 1 song').waitFor();
  const queueFetched = phone.page.waitForResponse((response) => response.url().includes('/entries') && response.ok());
  await phone.tap('Play');
  await queueFetched;
  await phone.go('/playing');
  await phone.page.locator('main').getByText('Driftwood').first().waitFor();
  t.ok(await phone.hears('Driftwood'), 'it plays at home');
  phone.link.set('refuse');
  await phone.open();
  await phone.go('/liked');
  await phone.page.locator('main .song').getByText('Driftwood').tap();
  t.ok(await phone.hears('Driftwood'));
});

t.test('the app still opens if the link fails while it is renewing its start page', withChromium, async (t) => {
  const house = await toneHouse(t, [WINDOW]);
  const phone = await Phone.start(t, house);
  const { page, link } = phone;
  await phone.download(house.albumPath(WINDOW.name));
  link.set('refuse');
  await page.locator('.no-answer').waitFor();
  await page.exposeFunction('cutLink', () => link.set('refuse'));
  await page.evaluate(`{
    const real = fetch;
    const cutAndFetch = (...args) => cutLink().then(() => real(...args)).finally(() => (window.hasTried = true));
    void (window.fetch = (...args) => (args[0] === '/' ? cutAndFetch(...args) : real(...args)));
  }`);
  link.set('pass');
  await until('the start page is requested', () => page.evaluate('window.hasTried'), Boolean);
  await t.resolves(phone.open());
});

t.test('a pause right after Shuffle all is not mistaken for a computer that hangs', withChromium, async (t) => {
  const house = await toneHouse(t, [WINDOW]);
  const phone = await Phone.start(t, house);
  await phone.download(house.albumPath(WINDOW.name));
  // The timers that this press starts are held back until the pause is on its way.
  await phone.page.evaluate(`{
    const real = setTimeout;
    window.held = [];
    window.setTimeout = (run) => void held.push(run);
    document.querySelector('.player .lamp').click();
    void (window.setTimeout = real);
  }`);
  await phone.hears(...Object.keys(WINDOW.songs));
  await phone.page.evaluate("document.querySelector('.player .lamp').click(), held.forEach((run) => run())");
  await drawn(phone.page);
  t.equal(await phone.page.locator('.player .lamp').getAttribute('aria-label'), 'Play');
});
