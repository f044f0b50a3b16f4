// The pages behind the library's Browse button, and the random order and filters of Albums.
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { flac, type FixtureTags } from '../fixtures/audio.ts';
import { fill } from '../fixtures/backups/backup-disks.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { home } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { labels } from './app-parts/labels.ts';
import { activeFilter, chooseInLibraryMenu } from './app-parts/library-menu.ts';
import { becomesTrue, PHONE, shows, titlesBecome, UNREACHABLE } from './app-parts/visitor.ts';

const { browse, common, downloads, lists, songMenu } = labels;
const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
/** More than one page of a long list. */
const TAPES = 260;

const byBach = [['COMPOSER', 'Johanna Bach']] as const;
const live = { artist: 'The Tides', album: 'Live', year: 1977, genre: 'Rock' };
const SONGS: Record<string, FixtureTags> = {
  'Bootlegs/1977/a opener.flac': { ...live, title: 'Zenith', track: 2 },
  'Bootlegs/1977/b closer.flac': { ...live, title: 'Anchor', track: 1 },
  // Without this song, the folder 1977 would hold the whole album, and have its order.
  'Classical/encore.flac': { ...live, title: 'Encore', track: 3 },
  'Bootlegs/interview.flac': { title: 'Interview', artist: 'The Tides', album: 'Talk', year: 1994, genre: 'Rock' },
  'Classical/fugue.flac': { title: 'Fugue', album: 'Organ', year: 1998, genre: 'Baroque', comments: byBach },
  'Books/one.flac': { title: 'One', album: 'Novel', year: 2011, genre: 'Audiobook', comments: [['COMPOSER', 'Nell']] },
};
for (let tape = 1; tape <= TAPES; tape++)
  SONGS[`Tapes/${tape}.flac`] = { title: `Tape ${tape}`, artist: 'Archive', album: `Box ${tape % 20}` };

const texts = (page: Page, selector: string) => page.locator(selector).allTextContents();
const reads = (page: Page, selector: string, wanted: string[]) => titlesBecome(() => texts(page, selector), wanted);
const press = (page: Page, name: string) => page.locator('main').getByRole('button', { name, exact: true }).click();
const openTile = (page: Page, name: string) => page.locator('.tile a', { hasText: name }).click();

async function browseTo(page: Page, name: string): Promise<void> {
  await go(page, '/albums');
  await press(page, browse.title);
  await page.getByRole('menuitem', { name }).click();
  await page.getByRole('heading', { level: 1, name }).waitFor();
}

async function chooseInMenuOf(page: Page, folder: string, name: string): Promise<void> {
  await press(page, songMenu.moreAbout(folder));
  await page.getByRole('menuitem', { name, exact: true }).click();
}

async function startHall(t: Test) {
  const where = await home(t);
  const files = Object.entries(SONGS).map(([path, tags], i) => {
    const seconds = path.startsWith('Tapes') ? 0.1 : 30;
    return [path, flac({ seconds, frequency: 200 + i, tags, audible: true })];
  });
  await fill(where.music, Object.fromEntries(files));
  // A peer that only listens on loopback is not offered to pages as a fallback.
  const peer = await settledPeer(t, where, { name: 'hall', http: { port: 0 } });
  const get = async (path: string): Promise<any> => (await fetch(`${peer.httpUrl}/api/${path}`)).json();
  const countSongs = async (): Promise<number> => (await get('songs?limit=1')).total;
  await until('the songs are scanned', countSongs, (total) => total === files.length);
  return { peer, get, music: where.music };
}

appTest('browsing the library', async (t, watch) => {
  const { peer, get, music } = await startHall(t);
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: SMALL_PHONE });

  await t.test('a random order stays after an album and a reload, until it is drawn again', async (t) => {
    const firstAlbums = async () => (await texts(page, '.tile h3')).slice(0, 8);
    // After a reload, the page shows its cached list while it asks for the same order again.
    const seeds = new Set<string | null>([null]);
    const seedOf = (response: { url(): string }) => new URL(response.url()).searchParams.get('seed');
    const draw = async (act: () => Promise<void>): Promise<string[]> => {
      const [response] = await Promise.all([page.waitForResponse((each) => !seeds.has(seedOf(each))), act()]);
      seeds.add(seedOf(response));
      const names = (await response.json()).albums.slice(0, 8).map(({ name }: { name: string }) => name);
      await titlesBecome(firstAlbums, names);
      return names;
    };
    const order = await draw(() => chooseInLibraryMenu(page, lists.albumOrders.random));

    await page.locator('.tile a').first().click();
    await page.locator('.song').first().waitFor();
    await page.goBack();
    await titlesBecome(firstAlbums, order);
    await page.reload();
    await titlesBecome(firstAlbums, order);
    t.notSame(await draw(() => press(page, browse.reshuffle)), order);
  });

  await t.test('albums are filtered by genre and decade', async (t) => {
    await chooseInLibraryMenu(page, lists.albumOrders.name);
    await chooseInLibraryMenu(page, `${browse.genre}…`);
    await page.getByRole('dialog').getByRole('button', { name: 'Rock' }).click();
    await reads(page, '.tile h3', ['Live', 'Talk']);
    await chooseInLibraryMenu(page, `${browse.decade}…`);
    await page.getByRole('dialog').getByRole('button', { name: '90s' }).click();
    await reads(page, '.tile h3', ['Talk']);
    t.strictSame(await faultsOf(page), []);

    await activeFilter(page, 'Rock').click();
    await reads(page, '.tile h3', ['Organ', 'Talk']);
  });

  await t.test('Browse leads to decades and composers, which leave out books', async (t) => {
    t.equal(await page.locator('.shelves a').count(), 6, 'only Books has joined the five chips');
    await browseTo(page, browse.decades);
    await reads(page, '.genre-cards b', ['90s', '70s']);
    await browseTo(page, browse.composers);
    await reads(page, '.tile h3', ['Johanna Bach']);
    t.strictSame(await faultsOf(page), []);

    await openTile(page, 'Johanna Bach');
    await reads(page, '.song-title', ['Fugue']);
    await press(page, common.play);
    await shows(page, 'Fugue');
  });

  await t.test('Folders leads to the switch, and fills once a folder is shown', async (t) => {
    await browseTo(page, browse.folders);
    const link = page.getByRole('link', { name: browse.chooseFolders });
    t.match(await link.getAttribute('href'), '/house/this-computer#folders');
    await asMachine(peer, '/api/folders/show', { path: music, isShown: true });
    await reads(page, '.tile h3', ['Books', 'Bootlegs', 'Classical', 'Tapes']);
    t.strictSame(await faultsOf(page), []);
  });

  await t.test('a folder’s menu plays it with all below it, and adds it to a playlist', async (t) => {
    const { json: playlist } = await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' });
    await chooseInMenuOf(page, 'Bootlegs', common.play);
    await shows(page, 'Interview');
    await chooseInMenuOf(page, 'Bootlegs', songMenu.addToPlaylist);
    await page.getByRole('dialog').getByText('Car').click();
    const titles = async () => (await get(`playlists/${playlist.id}`)).items.map(({ song }: any) => song.title);
    await t.resolves(titlesBecome(titles, ['Interview', 'Zenith', 'Anchor']));
  });

  await t.test('songs are in the order of their files, and an open folder follows a rename', async (t) => {
    await openTile(page, 'Bootlegs');
    await reads(page, '.song-title', ['Interview']);
    await openTile(page, '1977');
    await reads(page, '.song-title', ['Zenith', 'Anchor']);
    await reads(page, '.breadcrumbs a', [browse.folders, 'Bootlegs']);
    t.strictSame(await faultsOf(page), []);

    await rename(join(music, 'Bootlegs/1977/a opener.flac'), join(music, 'Bootlegs/1977/c encore.flac'));
    await reads(page, '.song-title', ['Anchor', 'Zenith']);
    await page.locator('.song-title', { hasText: 'Zenith' }).click();
    await shows(page, 'Zenith');
  });

  await t.test('a long folder draws few rows, and scrolls to its end', async (t) => {
    await page.locator('.breadcrumbs a').first().click();
    await openTile(page, 'Tapes');
    await page.getByText('Tape 1', { exact: true }).waitFor();
    await page.evaluate('scrollTo(0, 1e6)');
    await page.getByText(`Tape ${TAPES}`, { exact: true }).waitFor();
    t.ok((await page.locator('.song').count()) < 60);
  });

  await t.test('a downloaded folder stays after it is hidden, and plays offline', async (t) => {
    await browseTo(page, browse.folders);
    await chooseInMenuOf(page, 'Bootlegs', downloads.download);
    await page.locator('.tile', { hasText: 'Bootlegs' }).locator('.download-mark').waitFor();
    await becomesTrue(page, "'offline-player' in localStorage");

    watch.expect(/status of 404/);
    await go(page, '/downloads');
    await asMachine(peer, '/api/folders/show', { path: music, isShown: false });
    await page.getByText(downloads.gone).waitFor();
    await reads(page, '.downloads li h2', [downloads.goneFolder]);

    watch.expect(UNREACHABLE);
    await peer.stop();
    await browseTo(page, browse.folders);
    await openTile(page, downloads.goneFolder);
    await reads(page, '.song-title', ['Interview', 'Anchor', 'Zenith']);
    await page.locator('.song-title', { hasText: 'Anchor' }).click();
    await shows(page, 'Anchor');

    await browseTo(page, browse.decades);
    await reads(page, '.genre-cards b', ['90s', '70s']);
    await go(page, '/albums?decade=1970');
    await reads(page, '.tile h3', ['Live']);
    await press(page, browse.title);
    t.notOk((await texts(page, '[role=menuitem]')).includes(browse.composers));
  });
});
