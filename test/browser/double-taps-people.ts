// Continues double-taps.ts with the first run, House, invitations, and the remaining pages of the library.
// Recovering a database is tapped twice in recover-database.ts, which has a damaged one. So is splitting in
// app-parts/versions.ts, and removing looked-up covers and lyrics in app-parts/lookup.ts.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import { wav } from '../fixtures/audio.ts';
import { scrobbleServer, SECRETS } from '../fixtures/internet/scrobble-server.ts';
import { stationDirectory, TEST_INTERNET } from '../fixtures/internet/station-server.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine, PASSWORD, privateHouse } from '../fixtures/private-house.ts';
import { ListedSpeaker } from '../fixtures/speakers/listed-speaker.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { knowsSongs, machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { button, doubleTaps, secondClick } from './app-parts/tap-twice.ts';

/** Enough for the mix New to you. */
const SONGS = 12;
const [, NEW_TO_YOU] = APP_MIXES.keys();

const item = (page: Page, name: string): Locator => page.getByRole('menuitem', { name });

appTest('double taps on a new computer', async (t, watch) => {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i}`, album: `Album ${i}`, genre: 'Folk' };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 1, frequency: 200 + 10 * i, tags }));
  }
  const { internet } = await stationDirectory(t, [{ name: 'Jazz', url: 'http://radio.example/jazz' }]);
  const peer = await settledPeer(t, folders, { folders: [], roles: ['users', 'recommendations'], internet });
  const page = await watch.visit(peer.httpUrl, { name: 'Anna', loginLink: peer.loginLink() });
  const { step, tapTwice } = doubleTaps(t, watch, page);
  const main = page.locator('main');
  const dialog = page.getByRole('dialog');

  await step('the first run', async () => {
    await button(main, 'Add folder').click();
    await page.getByRole('list', { name: 'Folders' }).waitFor();
    await page.getByRole('textbox', { name: 'Folder path' }).fill(folders.music);
    await tapTwice(button(page, 'Add this folder'), /folders\/add$/);
    await knowsSongs(peer, SONGS);
  });

  await step('Clear listening history', async () => {
    await asMachine(peer, '/api/plays', { profile: 'Anna', song: (await songsOf(peer))[0]!.id, listenedMs: 20_000 });
    await go(page, `/mixes/${NEW_TO_YOU}`);
    await button(main, 'Clear listening history').click();
    await tapTwice(button(dialog, 'Clear listening history'), /history\/forget$/);
  });

  await step('the station directory', async () => {
    await go(page, '/stations');
    await page.getByLabel('Find stations').fill('jazz');
    await button(main, 'Search').click();
    await tapTwice(button(main, 'Add Jazz'), /stations$/);
  });

  await step('House: a hidden speaker', async () => {
    new ListedSpeaker(peer, 'Bedroom TV', {});
    await button(page.locator('.player'), 'Connect to a device').click();
    await button(page, 'Rename or hide Bedroom TV').click();
    await button(page, 'Hide this speaker').click();
    await page.getByText('Bedroom TV is hidden').waitFor();
    await page.goto(`${peer.httpUrl}/house#network-speakers`);
    await tapTwice(button(main, 'Unhide Bedroom TV'), /devices\/\w+$/);
  });

  await step('House: Make private', async () => {
    await page.goto(`${peer.httpUrl}/house`);
    await button(main, 'Make private').click();
    await dialog.getByLabel('Password').fill(PASSWORD);
    await tapTwice(button(dialog, 'Make private'), /network\/(close|private)$/);
    await page.getByText('You’re logged in as Anna.').waitFor();
  });
});

appTest('double taps on people and invitations', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member' });
  const page = await watch.visit(`${peer.httpUrl}/house`, { name: 'Nora', password: PASSWORD });
  const { step, tapTwice } = doubleTaps(t, watch, page);
  const dialog = page.getByRole('dialog');

  /** @returns the path of the invitation's link */
  async function invite(name: string): Promise<string> {
    await button(page, 'Invite a person').click();
    await dialog.getByLabel('Name').first().fill(name);
    const answer = page.waitForResponse(
      (one) => one.request().method() === 'POST' && one.url().endsWith('invitations'),
    );
    await button(dialog, 'Create invitation').click();
    await dialog.locator('p:focus').waitFor();
    await page.keyboard.press('Escape');
    return (await (await answer).json()).path;
  }

  await step('removing a person', async () => {
    await button(page, 'More options: Ben').click();
    await item(page, 'Remove Ben').click();
    await tapTwice(button(dialog, 'Remove Ben'), /users\/remove$/);
  });

  await step('revoking an invitation', async () => {
    await invite('Cleo');
    await button(page, 'More options: Cleo').click();
    await tapTwice(item(page, 'Revoke invitation'), /invitations\/revoke$/);
  });

  await step('accepting an invitation', async () => {
    const dora = await watch.visit(peer.httpUrl + (await invite('Dora')));
    await dora.getByLabel('Password').fill(PASSWORD);
    // An accepted invitation loads another page, so tapTwice couldn't wait for this one to settle.
    const { posts } = doubleTaps(t, watch, dora);
    await button(dora, 'Accept invitation').evaluate((element: any) => [element.click(), element.click()]);
    await dora.waitForURL(`${peer.httpUrl}/`);
    t.equal(posts.filter((path) => path === '/api/invitations/accept').length, 1);
  });
});

appTest('double taps in playlists, song menus, folders, versions and Last.fm', async (t, watch) => {
  const albums = [WINDOW, { ...SALT, name: WINDOW.name, artist: WINDOW.artist }];
  const peer = await machineWith(t, albums, { internet: TEST_INTERNET });
  const kettle = (await songsOf(peer)).find(({ title }) => title === 'Kettle')!;
  const { json } = await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Sunday', songs: [kettle.id] });
  const page = await watch.visit(`${peer.httpUrl}/playlists/${json.id}`, { name: 'Anna', loginLink: peer.loginLink() });
  const { posts, step, tapTwice } = doubleTaps(t, watch, page);
  const main = page.locator('main');
  const dialog = page.getByRole('dialog');

  async function openSongMenu(): Promise<void> {
    const row = main.locator('.song', { hasText: 'Kettle' }).first();
    await row.hover();
    await button(row, /^More/).click();
  }

  await step("a playlist's suggestions", () => tapTwice(main.locator('.add-suggested').first(), /\/add$/));

  await step("a playlist's rows", async () => {
    await openSongMenu();
    await tapTwice(item(page, 'Remove from this playlist'), /\/remove$/);
  });

  await asMachine(peer, '/api/stars', { profile: 'Anna', songs: [kettle.id], starred: true });
  await asMachine(peer, '/api/plays', { profile: 'Anna', song: kettle.id, listenedMs: 120_000 });
  const artist = `/artists/${kettle.artists![0]!.id}`;
  for (const path of [artist, '/liked', '/search?q=kettle', '/history', '/charts']) {
    await step(`the song menu on ${path}`, async () => {
      await page.goto(peer.httpUrl + path);
      await openSongMenu();
      await item(page, 'Add to playlist').click();
      await dialog.getByRole('textbox').fill(`From ${path.split(/\W/)[1]}`);
      await tapTwice(button(dialog, /^Create/), /playlists$/);

      await openSongMenu();
      await tapTwice(item(page, 'Hide song'), /hidden$/);
      await tapTwice(button(page.locator('.toast', { hasText: /hidden/i }), /^Undo/), /hidden$/);
    });
  }

  await step('Remove from Liked Songs', async () => {
    await page.goto(`${peer.httpUrl}/liked`);
    await openSongMenu();
    await tapTwice(item(page, labels.songMenu.loveNoMore), /stars$/);
    await button(page.locator('.toast'), /^Undo/).click();
  });

  await step("a menu item's second tap misses the dialog that it opened", async () => {
    await openSongMenu();
    await item(page, 'Add to playlist').click();
    await button(dialog, /^From liked/).hover();
    posts.length = 0;
    await secondClick(page);
    await watch.settled(page);
    t.notMatch(posts.join(), 'playlists', 'no playlist is chosen');
  });

  await step('a folder as a new playlist', async () => {
    await asMachine(peer, '/api/folders/show', { path: peer.core.folders.paths[0], isShown: true });
    await go(page, '/folders');
    await button(main.locator('.folder-page .actions'), 'Add to playlist').click();
    await dialog.getByRole('textbox').fill('Tea');
    await tapTwice(button(dialog, 'Create “Tea”'), /playlists$/);
  });

  await step("a song's versions", async () => {
    await go(page, `/songs/${kettle.id}`);
    await main.getByRole('heading', { name: 'Kettle' }).waitFor();
    await openSongMenu();
    await item(page, labels.songMenu.details).click();
    await button(page, 'Split or merge').click();
    await page.getByRole('searchbox', { name: 'Merge with' }).fill('spoons');
    await tapTwice(button(dialog, 'Merge'), /merge$/);
  });

  await step('Last.fm', async () => {
    const server = await scrobbleServer(t);
    server.isApproved = true;
    await go(page, '/settings#scrobbling');
    await button(page.getByRole('group', { name: 'Last.fm' }), 'Connect').click();
    await page.getByLabel('API key').fill(SECRETS.apiKey);
    await page.getByLabel('Shared secret').fill(SECRETS.apiSecret);
    await page.getByLabel('Server address (optional)').fill(server.url);
    await tapTwice(button(dialog, 'Connect'), /scrobbling\/connect$/);
    await tapTwice(button(dialog, 'Finish'), /scrobbling\/finish$/);
  });
});
