// The library's chips and filters, the pages of albums and playlists, and the layout of search results.
import type { Page } from 'playwright-core';
import { asMachine } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { faultsOf, go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, type MadeAlbum, SALT, WINDOW } from './house.ts';
import { labels } from './labels.ts';
import { activeFilter, chooseInLibraryMenu } from './library-menu.ts';
import { becomesTrue, following, hold, PHONE, shows, titlesBecome } from './visitor.ts';

const { common, downloads, frame, genrePages, lists, songMenu, songs: words } = labels;
const LONG: MadeAlbum = {
  name: 'Long Evening',
  artist: 'Ada Reed',
  songs: { Dusk: 120, ...Object.fromEntries(Array.from({ length: 24 }, (_, i) => [`Hum ${i}`, 1])) },
};
const TINT = "document.body.style.getPropertyValue('--light-tint')";

const press = (page: Page, name: string) => page.locator('main').getByRole('button', { name, exact: true }).click();
const follow = (page: Page, name: string) =>
  page.locator('.top, main').getByRole('link', { name, exact: true }).click();
const reads = (page: Page, selector: string, texts: string[]) =>
  titlesBecome(() => page.locator(selector).allTextContents(), texts);

appTest('an album takes its cover’s colour, and keeps its title and Play button while scrolling', async (t, watch) => {
  const peer = await machineWith(t, [LONG]);
  for (const [name, device] of Object.entries({ Anna: {}, Ben: PHONE })) {
    const page = await watch.open(device);
    const release = await hold(page, '**/api/covers/*', (request) => request.url().endsWith('size=800'));
    await watch.visit(`${peer.httpUrl}/albums`, { name, page });
    await becomesTrue(page, "document.querySelector('.tile img')?.naturalWidth");
    await page.locator('.tile a').click();
    await becomesTrue(page, `document.querySelector('.sleeve img[src$="size=320"]')?.naturalWidth`);
    release();
    await becomesTrue(page, TINT);
    t.notMatch(await page.locator('.album').innerText(), peer.core.name, 'the page names no computer');

    const bar = page.locator('.title-bar', { hasText: LONG.name });
    t.equal(await bar.count(), 0);
    await page.evaluate('scrollTo(0, 700)');
    t.equal((await bar.boundingBox())?.y, 0);
    t.strictSame(await faultsOf(page), []);
    await bar.getByRole('button', { name: songMenu.playNow(LONG.name) }).click();
    await shows(page, 'Dusk');
    await bar.getByRole('button', { name: common.pause }).waitFor();
    await page.getByRole('button', { name: frame.back }).click();
    await bar.waitFor({ state: 'detached' });
    await becomesTrue(page, `!${TINT}`);
  }
});

appTest('albums can be dragged to a playlist, which has a full cover and column headings', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' });
  const page = await watch.visit(`${peer.httpUrl}/albums?order=year`, { name: 'Anna' });
  const playlist = page.locator('.side-playlist');
  await page.getByText(`1990 · ${WINDOW.artist}`).dragTo(playlist);
  await playlist.locator('img').waitFor();
  await page.getByText(`2000 · ${SALT.artist}`).click();
  await page.locator('.sleeve [draggable=true]').dragTo(playlist);
  await playlist.click();
  await reads(page, '.item .song-title', Object.keys({ ...WINDOW.songs, ...SALT.songs }));
  await page.locator('.playlist-head .pane .cover:only-child img').waitFor();
  for (const [name, cell] of [
    [words.title, '.song-title'],
    [words.album, '.song-album'],
    [words.dateAdded, '.song-date:text("today")'],
    [words.time, '.song-time'],
  ]) {
    const heading = await page.getByRole('columnheader', { name }).boundingBox();
    t.equal(heading!.x, (await page.locator(`.item ${cell}`).first().boundingBox())!.x, `${name} is above its column`);
  }
});

appTest('the library has five chips, a list view and a Downloaded filter', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' });
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna' });
  await reads(page, 'main h3', [common.likedPage, 'Car']);
  t.equal(await page.locator('.shelves a').count(), 5);
  await go(page, `/albums/${(await songsOf(peer)).find(({ album }) => album === SALT.name)!.albumId}`);
  await press(page, downloads.download);
  await follow(page, common.downloaded);
  await page.locator('.downloads li .cover img').waitFor();
  t.strictSame(await faultsOf(page), []);

  await follow(page, common.playlistsPage);
  await reads(page, 'main h3', [common.likedPage, 'Car']);
  await chooseInLibraryMenu(page, common.downloaded);
  await page.getByText(downloads.none).waitFor();
  await follow(page, common.artistsPage);
  await reads(page, 'main h3', [SALT.artist]);
  await follow(page, common.songsPage);
  await reads(page, '.song-title', ['Driftwood', 'Harbour Light', 'Low Tide']);
  await press(page, songMenu.playNow('Driftwood'));
  await shows(page, 'Driftwood');
  await page.keyboard.press('w');
  await titlesBecome(() => following(page), ['Harbour Light', 'Low Tide']);
  await page.goBack();
  await follow(page, common.albumsPage);
  await chooseInLibraryMenu(page, lists.albumOrders.name);
  await chooseInLibraryMenu(page, lists.asList);
  await page.reload();
  await reads(page, '.tile h3', [SALT.name]);
  t.equal((await page.locator('.tile').boundingBox())?.height, 56, 'the list view is remembered');
  await activeFilter(page, common.downloaded).click();
  await reads(page, '.tile h3', [WINDOW.name, SALT.name]);
  await reads(page, ':focus', [lists.menu]);
});

appTest('the library’s controls fit in one row on a phone and at 200% zoom, also with a filter', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: { locale: 'es' } });
  for (const size of [
    { width: 360, height: 640 },
    { width: 720, height: 450 },
  ]) {
    await page.setViewportSize(size);
    for (const path of [
      '/playlists',
      '/albums',
      '/artists?only=loved',
      '/songs?downloaded=1',
      '/wishlist',
      '/downloads',
    ]) {
      await go(page, path);
      await page.locator(`.shelves [aria-current][href^="${path.split('?')[0]}"]`).waitFor();
      const { height } = (await page.locator('.library-row').boundingBox())!;
      t.ok(height <= 48, `${path} at ${size.width} px is ${height} px high`);
      t.equal(await page.evaluate('document.documentElement.scrollWidth'), size.width);
    }
  }
});

appTest('a menu doesn’t lead to the page that is open, and an album’s header has no list icons', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  const offers = async (...links: string[]): Promise<void> => {
    await page.locator('.song [aria-haspopup=menu]').first().click();
    await page.getByRole('menu').waitFor();
    t.strictSame(await page.getByRole('menuitem', { name: /^Go to/ }).allTextContents(), links);
    await page.getByRole('menuitem', { name: links[0]! }).click();
  };
  await offers(songMenu.goToAlbum, songMenu.goToArtist);
  await page.getByRole('heading', { level: 1, name: WINDOW.name }).waitFor();
  t.equal(
    await page
      .locator('.actions')
      .getByRole('button', { name: /^Add to/ })
      .count(),
    0,
  );
  await page.locator('.song-time').first().click();
  await page
    .locator('.song-time')
    .nth(1)
    .click({ modifiers: ['Shift'] });
  const iconOf = (name: string) => page.getByRole('button', { name, exact: true }).locator('svg').innerHTML();
  t.not(await iconOf(songMenu.playNext), await iconOf(labels.player.queue), 'Play next has its own icon');
  await page.getByRole('button', { name: labels.songList.clear }).click();
  await offers(songMenu.goToArtist);
  await page.getByRole('heading', { level: 1, name: WINDOW.artist }).waitFor();
  await offers(songMenu.goToAlbum);
});

appTest('search leads to the genres, shows albums beside songs, and narrows to one kind', async (t, watch) => {
  const peer = await machineWith(
    t,
    Array.from({ length: 9 }, (_, i) => ({
      name: `Rain ${i}`,
      artist: 'Ada',
      genre: 'Folk',
      songs: { [`Drop ${i}`]: 3 },
    })),
  );
  const page = await watch.visit(`${peer.httpUrl}/search`, { name: 'Anna' });
  await page.locator('.genre-cards a', { hasText: 'Folk' }).waitFor();
  await follow(page, genrePages.allGenres);
  await page.getByRole('heading', { level: 1, name: common.genresPage }).waitFor();
  await reads(page, '.genre-cards b', ['Folk']);
  await page.getByRole('searchbox').fill('rain');
  const albums = page.locator('.found-albums li');
  const songs = page.locator('.song');
  t.ok((await albums.first().boundingBox())!.y < (await songs.last().boundingBox())!.y);
  await press(page, common.albumsPage);
  await albums.nth(8).waitFor();
  t.strictSame([await albums.count(), await songs.count()], [9, 0]);
  await press(page, common.songsPage);
  await songs.nth(8).waitFor();
  t.equal(await albums.count(), 0);
  await page.getByRole('searchbox').clear();
  await page.getByRole('searchbox').fill('ada');
  await page.locator('.best').waitFor();
  await page.locator('.song-play').first().click();
  await page.getByRole('link', { name: labels.player.open }).click();
  await page.getByText('From your search', { exact: true }).waitFor();
});
