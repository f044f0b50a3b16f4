// Every part of the player, a row and a tile does what it looks like, and dialogs take the keyboard and give it back.
import type { Locator, Page } from 'playwright-core';
import { fill } from '../fixtures/backups/backup-disks.ts';
import { ONE_FILE_BOOK, oneFileBook } from '../fixtures/music/book-files.ts';
import { Listener } from '../fixtures/clients/listener.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, knowsSongs, SALT, WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { type Expectation, tapGrid } from './app-parts/tap-grid.ts';
import { drawn, following, PHONE, secondOf, shows, titlesBecome } from './app-parts/visitor.ts';

const { common, devices, player, playlists, songMenu } = labels;
const PARTS = 'Read Aloud';
const WITHOUT_CHAPTERS = { name: PARTS, artist: 'Ida Wren', genre: 'Audiobook', songs: { 'Part 1': 30 } };

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });
const rowOf = (page: Page, title: string): Locator => page.locator('main .song', { hasText: title });
const hasFocus = (element: Locator): Promise<void> => element.and(element.page().locator(':focus')).waitFor();

const toggles =
  (element: Locator, attribute: string): Expectation =>
  async (tap) => {
    const before = await element.getAttribute(attribute);
    await tap();
    await element.and(element.page().locator(`:not([${attribute}="${before}"])`)).waitFor();
  };

const opens =
  (opened: Locator): Expectation =>
  async (tap) => {
    await tap();
    await opened.waitFor();
    await opened.page().goBack();
    await opened.waitFor({ state: 'detached' });
  };

appTest('taps and focus', async (t, watch) => {
  const where = await home(t);
  await addAlbums(where, [WINDOW, SALT, WITHOUT_CHAPTERS]);
  await fill(where.music, await oneFileBook(t));
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 8);

  const api = new Listener(peer.httpUrl, where);
  const songs = await songsOf(peer);
  const pathOf = (album: string): string => `/albums/${songs.find((song) => song.album === album)?.albumId}`;
  const phone = await watch.open({ ...PHONE, viewport: { width: 360, height: 740 } });
  const bar = phone.locator('.player');
  const playsSecondSong: Expectation = async (tap) => {
    await tap();
    await shows(phone, 'Blue Plates');
    await rowOf(phone, 'Kettle').tap();
    await shows(phone, 'Kettle');
  };
  await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page: phone });

  await t.test('all of a tile opens its album', async () => {
    const tile = phone.locator('.tile', { hasText: WINDOW.name });
    await tile.waitFor();
    await tapGrid({ element: tile, expect: opens(rowOf(phone, 'Kettle')), columns: 3, rows: 4 });
  });

  await t.test('the small player has the device button only until something is loaded', async () => {
    await button(bar, devices.title).waitFor();
    await go(phone, pathOf(WINDOW.name));
    await rowOf(phone, 'Kettle').tap();
    await button(bar, devices.title).waitFor({ state: 'hidden' });
  });

  await t.test('all of a row plays its song, apart from its buttons', async (t) => {
    const row = rowOf(phone, 'Blue Plates');
    const heart = row.locator('.love');
    const buttons = [
      { element: heart, expect: toggles(heart, 'aria-pressed') },
      { element: button(row, songMenu.moreAbout('Blue Plates')), expect: opens(phone.getByRole('menu')) },
    ];
    const counts = await tapGrid({ element: row, expect: playsSecondSong, buttons, columns: 12, rows: 3 });
    t.notOk(counts.includes(0), `taps: ${counts}`);
  });

  await t.test('all of the small player opens Now playing, apart from its buttons', async (t) => {
    const heart = button(bar, player.loveSong);
    const lamp = bar.locator('.lamp');
    const buttons = [
      { element: heart, expect: toggles(heart, 'aria-pressed') },
      { element: lamp, expect: toggles(lamp, 'aria-label') },
      { element: button(bar, player.next), expect: playsSecondSong },
    ];
    // The top row of points lies on the progress line.
    const expect = opens(button(phone.locator('.playing-page'), devices.title));
    const counts = await tapGrid({ element: bar, expect, buttons, columns: 12, rows: 3 });
    t.notOk(counts.includes(0), `taps: ${counts}`);
    t.ok((await secondOf(phone)) < 100, 'the end of the progress line does not seek');
  });

  await t.test('the heart in a book likes the book, and a book offers chapters but no lyrics', async (t) => {
    for (const [book, chapterButtons] of [
      [ONE_FILE_BOOK, 1],
      [PARTS, 0],
    ] as const) {
      await go(phone, pathOf(book));
      await phone.getByRole('heading', { name: book }).waitFor();
      await phone.locator('main .actions .lamp').tap();
      await bar.getByText(chapterButtons ? 'The Harbour' : 'Part 1').waitFor();
      await button(bar, player.loveBook).tap();
      await phone.locator('main').getByRole('button', { name: player.loveBook, pressed: true }).waitFor();
      t.ok((await bar.locator('strong').boundingBox())!.width >= 140, 'the title has room');

      await bar.locator('strong').tap();
      await phone.locator('.playing-deck').waitFor();
      if (chapterButtons) await button(phone, player.chapters).waitFor();
      t.equal(await phone.getByRole('button', { name: /^(Lyrics|Chapters)$/ }).count(), chapterButtons);
    }
    t.strictSame(await faultsOf(phone), []);
  });

  const ids = songs.filter(({ album }) => album === SALT.name).map(({ id }) => id);
  const { id } = await api.post('playlists', { profile: 'Ben', name: 'Chill', songs: ids });
  for (const name of ['Dinner', 'Evening']) await api.post('playlists', { profile: 'Ben', name });
  const page = await watch.visit(peer.httpUrl + pathOf(SALT.name), { name: 'Ben' });
  const dialog = page.getByRole('dialog');
  const choose = async (title: string, item: string): Promise<void> => {
    await button(page, songMenu.moreAbout(title)).click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  await button(page, songMenu.playNow('Low Tide')).click();

  await t.test('every window wider than a phone has Like and the volume', async () => {
    for (const width of [701, 841, 961, 1200, 1440]) {
      await page.setViewportSize({ width, height: 700 });
      await button(page, player.loveSong).click({ trial: true });
      await page.getByRole('slider', { name: player.volume }).click({ trial: true });
      await button(page, player.mute).click({ trial: true });
    }
  });

  await t.test('in a half-width window, the queue button shows the upcoming songs without scrolling', async (t) => {
    await page.setViewportSize({ width: 720, height: 700 });
    await button(page, player.queue).click();

    const next = await page.locator('.queue-next .song-title').first().boundingBox();
    const bar = await page.locator('.player').boundingBox();
    t.ok(next && bar && next.y + next.height < bar.y);

    await button(page, player.queue).click();
    await page.setViewportSize({ width: 1440, height: 700 });
  });

  await t.test('Hide is in the menu, and Undo also puts the song back into the queue', async () => {
    await go(page, '/playing');
    await choose('Harbour Light', songMenu.never);
    await titlesBecome(() => following(page), ['Driftwood']);
    await page.getByRole('button', { name: common.undo }).click();
    await titlesBecome(() => following(page), ['Harbour Light', 'Driftwood']);
  });

  await t.test('Home says Next once, and the search field is empty away from the results', async (t) => {
    await go(page, '/');
    await page.locator('.go-on-next').getByText('Driftwood').waitFor();
    t.equal(await page.locator('.go-on-next').getByText(labels.home.then).count(), 1);

    const field = page.getByRole('searchbox', { name: common.searchLibrary });
    await field.fill('salt');
    await page.locator('.search-results').getByRole('link', { name: SALT.name }).first().click();
    await page.locator('.search-results').waitFor({ state: 'detached' });
    t.equal(await field.inputValue(), '');
    await page.goBack();
    await page.locator('.search-results').waitFor();
    t.equal(await field.inputValue(), 'salt');
  });

  await t.test('a dialog focuses the field that it was opened for, or else its first', async (t) => {
    await go(page, `/playlists/${id}`);
    await button(page, playlists.chooseCover).click();
    await hasFocus(dialog.getByLabel(playlists.nameOfPlaylist));
    await page.keyboard.press('Escape');

    await button(page, playlists.addDescription).click();
    await page.keyboard.type('Rain and nothing to do');
    // A click beside the dialog must not discard the text.
    await page.mouse.click(2, 2);
    await dialog.locator('[type=submit]').click();
    await page.locator('.playlist-head').getByText('Rain and nothing to do').waitFor();
    await page.locator('.playlist-head :focus').waitFor();

    await go(phone, pathOf(SALT.name));
    await button(phone, songMenu.moreAbout('Low Tide')).tap();
    await phone.getByRole('menuitem', { name: songMenu.addToPlaylist }).tap();
    await phone.getByRole('dialog').waitFor();
    t.equal(await phone.locator('input:focus').count(), 0, 'no keyboard covers the choices on a phone');
  });

  await t.test('no shortcut works in a menu or dialog, even when it has lost the focus', async (t) => {
    for (const open of [() => button(page, songMenu.moreAbout('Driftwood')).click(), () => page.keyboard.press('?')]) {
      await open();
      await page.locator(':is(.menu, dialog) :focus').blur();
      await page.keyboard.press('r');
      await drawn(page);
      t.equal(await button(page, player.repeatOff).getAttribute('aria-pressed'), 'false');
      await page.locator('.menu, dialog').press('Escape');
    }
  });

  await t.test('the focus moves to the neighbour of a removed row or playlist', async () => {
    await choose('Harbour Light', 'Remove from');
    await rowOf(page, 'Harbour Light').waitFor({ state: 'detached' });
    await page.locator('main .song:focus-within').waitFor();

    await go(page, '/playlists');
    await page.locator('main').getByRole('link', { name: 'Dinner' }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: playlists.delete }).click();
    await hasFocus(page.locator('main').getByRole('link', { name: /Chill|Evening/ }));
  });
});
