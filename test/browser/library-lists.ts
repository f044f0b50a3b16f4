// The library's lists: their orders, letters and chips, album artists, genres and decades, also offline.
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { fill } from '../fixtures/backups/backup-disks.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { BANDS, recordShelf } from '../fixtures/music/record-shelf.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { knowsSongs } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { chooseInLibraryMenu } from './app-parts/library-menu.ts';
import { becomesTrue, PHONE, titlesBecome, UNREACHABLE } from './app-parts/visitor.ts';

const { artistPage, common, downloads, lists, songs: words } = labels;
const FILES = await recordShelf();
const SONGS = Object.keys(FILES).filter((path) => path.endsWith('.mp3')).length;
const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
const NINETIES = ['Encore', 'Harbour Light', 'Suite'];

const texts = (page: Page, selector: string) => page.locator(selector).allTextContents();
const reads = (page: Page, selector: string, wanted: string[]) => titlesBecome(() => texts(page, selector), wanted);
const beginsWith = (page: Page, selector: string, first: string) =>
  titlesBecome(async () => (await texts(page, selector)).slice(0, 1), [first]);
const press = (page: Page, name: string) => page.locator('main').getByRole('button', { name, exact: true }).click();
const openChip = (page: Page, path: string) => page.locator(`.shelves a[href="${path}"]`).click();
const counts = (page: Page, total: number) => reads(page, '.library-title [role=status]', [String(total)]);

async function openGenre(page: Page, name: string): Promise<void> {
  await go(page, '/genres');
  await page.locator('.genre-cards a', { hasText: name }).click();
  await page.getByRole('heading', { level: 1, name }).waitFor();
}

async function openArtist(page: Page, name: string): Promise<void> {
  await go(page, `/artists?q=${name}`);
  await page.locator('.tile a', { hasText: name }).click();
  await page.locator('.artist-head').waitFor();
}

/** Taps a letter, and waits for an item to appear in the first row below the chips. */
async function jumps(page: Page, letter: string, name: string): Promise<void> {
  await page.locator('.letters').getByRole('button', { name: letter, exact: true }).tap();
  const item = page.locator('main :is(.tile, .song)', { hasText: name });
  const gap = async (): Promise<number> =>
    (await item.boundingBox())!.y - (await page.locator('.top').boundingBox())!.height;
  await until(`${name} is at the top`, gap, (pixels) => Math.abs(pixels) < 3);
  await reads(page, '.letters [aria-current]', [letter]);
  await page.evaluate('scrollTo(0, 0)');
}

async function startHall(t: Test) {
  const where = await home(t);
  await fill(where.music, FILES);
  // A peer that only listens on loopback is not offered to pages as a fallback.
  const peer = await settledPeer(t, where, { name: 'hall', http: { port: 0 } });
  await knowsSongs(peer, SONGS);

  await asMachine(peer, '/api/autoplay', { profile: 'Anna', isOn: false });

  const songs = await songsOf(peer);
  const titles = new Map<string, string>(songs.map(({ id, title }) => [id, title]));
  const songCalled = (title: string) => songs.find((song) => song.title === title)!;

  /** Waits until Anna's queue has exactly these songs, in any order. */
  const queueHas = (wanted: readonly string[], http = peer.httpUrl) => {
    const read = async (): Promise<string[]> => {
      const get = async (path: string): Promise<any> => (await fetch(`${http}/api/${path}`)).json();
      const [{ id = '' } = {}] = await get('queues');
      const { songs: queued = [] } = await get(`queues/Anna/${id}`);
      return queued.map((song: any) => titles.get(song.id ?? song)).sort();
    };
    return titlesBecome(read, wanted);
  };
  return { peer, songCalled, queueHas };
}

appTest('the library’s lists', async (t, watch) => {
  const { peer, songCalled, queueHas } = await startHall(t);
  const liked = ['Suite', 'Tide 2', 'Heron Song'].map((title) => songCalled(title).id);
  await asMachine(peer, '/api/stars', { profile: 'Anna', songs: liked, starred: true });
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: SMALL_PHONE });

  await t.test('each list remembers its own order after a reload, and a link’s order wins', async () => {
    await chooseInLibraryMenu(page, lists.albumOrders.artist);
    await openChip(page, '/songs');
    await beginsWith(page, '.song-title', '90s');
    await chooseInLibraryMenu(page, words.title);
    await beginsWith(page, '.song-title', 'Zephyr Song');

    await page.goto(`${peer.httpUrl}/albums?order=name`);
    await beginsWith(page, '.tile h3', '90s Forever');
    await openChip(page, '/songs');
    await beginsWith(page, '.song-title', 'Zephyr Song');
    await openChip(page, '/albums');
    await beginsWith(page, '.tile h3', 'Amber Days');
  });

  await t.test('a phone jumps to a letter in alphabetical lists', async (t) => {
    await jumps(page, 'K', 'Kestrel Days');
    await go(page, '/albums?order=name');
    await beginsWith(page, '.tile h3', '90s Forever');
    await jumps(page, 'H', 'Harbour');
    await go(page, '/artists');
    await jumps(page, 'N', 'North');
    await go(page, '/songs?order=title');
    await jumps(page, 'J', 'Jasper Song');
    t.strictSame(await faultsOf(page), []);

    const at = async (letter: string) => (await page.locator('.letters').getByText(letter).boundingBox())!;
    const from = await at('B');
    await page.mouse.move(from.x + 5, from.y + 5);
    await page.mouse.down();
    await page.mouse.move(from.x + 5, (await at('R')).y + 5, { steps: 3 });
    await page.mouse.up();
    await reads(page, '.letters [aria-current]', ['R']);

    const albums = BANDS.slice(2).map((band) => songCalled(`${band} Song`).albumId);
    await asMachine(peer, '/api/stars', { profile: 'Anna', albums, starred: true });
    await go(page, '/albums?order=name&only=loved');
    await beginsWith(page, '.letters button', 'C');
    await jumps(page, 'K', 'Kestrel Days');

    await go(page, '/albums?order=year');
    await beginsWith(page, '.tile h3', '90s Forever');
    t.equal(await page.locator('.letters').count(), 0);
  });

  await t.test('Artists leaves out guests, unless they are asked for', async (t) => {
    const get = async (query: string): Promise<any[]> =>
      ((await (await fetch(`${peer.httpUrl}/api/artists?${query}`)).json()) as any).artists;
    const own = new Set((await get('albumArtists=true')).map(({ name }) => name));
    t.match(
      (await get('')).filter(({ name }) => !own.has(name)),
      { length: 1, 0: { name: 'Gus Guest', cover: null } },
    );

    await go(page, '/artists');
    await counts(page, 29);
    await chooseInLibraryMenu(page, lists.artists.all);
    await go(page, '/artists');
    await counts(page, 30);
    await chooseInLibraryMenu(page, lists.artists.albumArtists);
    await counts(page, 29);
  });

  await t.test('a guest has the uncut cover of an album on their page and in search', async (t) => {
    await openArtist(page, 'Gus Guest');
    await page.locator('.artist-head img').waitFor();
    t.equal(await page.locator('.portrait').count(), 0);
    await go(page, '/search?q=gus');
    await page.locator('.best .artist-picture img').waitFor();
  });

  await t.test('an artist’s page has albums, then singles and EPs, then appearances', async (t) => {
    await openArtist(page, 'Marta Quill');
    await reads(page, 'main section:has(.years, > .tiles):not(.similar-artists) :is(h2, h3)', [
      ...[common.albumsPage, 'Two Suites', 'Salt Hours'],
      ...[artistPage.singles, 'Remixes', 'Harbour'],
      ...[artistPage.appearsOn, '90s Forever'],
    ]);
    t.strictSame(await faultsOf(page), []);
  });

  await t.test('Play and Shuffle keep to the liked songs, the words, and the genre and decade', async (t) => {
    await press(page, artistPage.loved(2));
    await press(page, common.shuffle);
    await queueHas(['Suite', 'Tide 2']);

    await go(page, '/liked');
    await press(page, common.play);
    await queueHas(['Heron Song', 'Suite', 'Tide 2']);
    await press(page, labels.playlists.searchAndSort);
    await page.locator('main').getByRole('searchbox').fill('heron');
    await press(page, common.play);
    await queueHas(['Heron Song']);

    await openGenre(page, 'Jazz');
    await press(page, '90s');
    await reads(page, '.tile h3', ['Two Suites', 'Harbour']);
    await press(page, common.play);
    await queueHas(['Harbour Light', 'Suite']);
    t.strictSame(await faultsOf(page), []);
  });

  await t.test('a genre shows up to three covers', async (t) => {
    await go(page, '/genres');
    const covers = (name: string) => page.locator('.genre-cards a', { hasText: name }).locator('img').count();
    t.strictSame([await covers('Jazz'), await covers('Pop')], [3, 1]);
  });

  await t.test('search finds a decade, and the music that is named like one', async (t) => {
    for (const typed of ['1990s', "'90s", 'años 90', 'los 90', '90s']) {
      await go(page, '/genres');
      await go(page, `/search?q=${encodeURIComponent(typed)}`);
      await page.locator('.best a[href="/decades/1990"]', { hasText: common.albums(2) }).waitFor();
    }
    await reads(page, '.best b', ['90s', '90s Forever']);
    await beginsWith(page, '.song-title', '90s');

    await page.locator('.search-bar').getByText(common.albumsPage).click();
    await page.locator('.best a[href="/decades/1990"]').first().click();
    await reads(page, '.tile h3', ['Two Suites', 'Harbour']);
    await press(page, common.play);
    await queueHas(NINETIES);
    t.strictSame(await faultsOf(page), []);
  });

  await t.test('Downloads is one tap from Library, and all eight chips show at 360 pixels in Spanish', async (t) => {
    for (const title of ['Suite', '90s']) {
      await go(page, `/albums/${songCalled(title).albumId}`);
      await press(page, downloads.download);
      await page.getByRole('link', { name: common.downloaded, exact: true }).waitFor();
    }
    await go(page, '/albums');
    await openChip(page, '/downloads');
    await titlesBecome(async () => (await texts(page, '.downloads li h2')).sort(), ['90s Forever', 'Two Suites']);

    const spanish = await watch.visit(`${peer.httpUrl}/wishlist?downloaded=1`, {
      name: 'Anna',
      device: { ...SMALL_PHONE, locale: 'es' },
    });
    await spanish.locator('.shelves a').nth(7).waitFor();
    const isWhole = `(chip) => {
      const { left, right, top } = chip.getBoundingClientRect();
      const shows = (x) => document.elementFromPoint(x, top + 20) === chip;
      return shows(left + 1) && shows(right - 1) && chip.scrollWidth <= chip.clientWidth && top < 60;
    }`;
    t.equal(await spanish.evaluate(`[...document.querySelectorAll('.shelves a')].filter(${isWhole}).length`), 8);
  });

  await t.test('offline, the downloads have album artists, covers and decades', async () => {
    await becomesTrue(page, "'offline-player' in localStorage");
    watch.expect(UNREACHABLE);
    await peer.stop();

    await go(page, '/artists');
    await reads(page, '.tile h3', ['Marta Quill', 'Various Artists']);
    await openArtist(page, 'Gus Guest');
    await page.locator('.artist-head img').waitFor();
    await go(page, '/genres');
    await page.locator('.genre-cards a', { hasText: 'Pop' }).locator('img').waitFor();
    await go(page, '/decades/1990');
    await reads(page, '.tile h3', ['Two Suites']);
  });
});
