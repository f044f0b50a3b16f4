// Continues double-taps.ts with backups, uploads, downloads, mixes, scrobbling and This computer. It also checks that
// a held button comes back, and holds no other.
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import { wav } from '../fixtures/audio.ts';
import { computer } from '../fixtures/computer.ts';
import { hasSongs, lostHouse } from '../fixtures/houses/lost-house.ts';
import { lostLaptop } from '../fixtures/houses/lost-laptop.ts';
import { scrobbleServer, SECRETS } from '../fixtures/internet/scrobble-server.ts';
import { TEST_INTERNET } from '../fixtures/internet/station-server.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, SALT, WINDOW } from './app-parts/house.ts';
import { button, doubleTaps, secondClick, tapsTaken } from './app-parts/tap-twice.ts';
import { heardTo, hold, PHONE, UNREACHABLE } from './app-parts/visitor.ts';

/** Enough for the mix New to you. */
const SONGS = 12;
const [, NEW_TO_YOU] = APP_MIXES.keys();

appTest('double taps while restoring', async (t, watch) => {
  const { disk } = await lostHouse(t, { songs: 2, isPrivate: false });
  const fresh = await computer(t, 'fresh');
  const { peer } = fresh;
  const address = `${peer.httpUrl}/restore?from=${encodeURIComponent(disk)}`;
  const page = await watch.visit(address, { name: 'Anna', loginLink: peer.loginLink() });
  const { step, tapTwice } = doubleTaps(t, watch, page);
  const submit = page.getByRole('dialog').locator('[type=submit]');

  await step('a backup disk', async () => {
    await button(page, /^Restore everything/).click();
    await page.getByLabel('Folder on fresh').fill(`${fresh.music}-restored`);
    await tapTwice(submit, /rebuild$/);
    await hasSongs(fresh, 2);
    await tapTwice(button(page, /^(Done|Continue as)/), /storage\/disks$/);
  });

  await step('an automatic backup and a file', async () => {
    await peer.core.backups.automatic.saveToday();
    await page.goto(`${peer.httpUrl}/restore`);
    await page.locator('#backups li button').first().click();
    await tapTwice(submit, /backup\/restore$/);

    const buffer = await (await page.request.get(`${peer.httpUrl}/api/backup`)).body();
    await page.locator('#backups [type=file]').setInputFiles({ name: 'backup', mimeType: 'application/gzip', buffer });
    await tapTwice(submit, /backup\/upload$/);
  });
});

appTest('double taps that restore and forget a lost computer', async (t, watch) => {
  const { hall, old } = await lostLaptop(t);
  const page = await watch.visit(`${hall.peer.httpUrl}/restore`, { loginLink: hall.peer.loginLink() });
  const { tapTwice } = doubleTaps(t, watch, page);
  const dialog = page.getByRole('dialog');
  await button(page, 'Restore: old-laptop').click();
  await page.getByLabel('Folder on hall').fill(hall.music);
  await tapTwice(dialog.locator('[type=submit]'), /api\/restore$/);
  await page.locator('.restore-progress').getByText(hall.music).waitFor();

  await go(page, `/house/computers/${old.peer.core.id}`);
  await button(page, 'Forget old-laptop').click();
  await tapTwice(button(dialog, 'Forget old-laptop'), /forget$/);
});

appTest('double taps on a computer with music', async (t, watch) => {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i}`, album: `Album ${i}`, genre: 'Folk' };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 1, frequency: 200 + 10 * i, tags }));
  }
  const { peer, api } = await computer(t, 'hall', folders, { internet: TEST_INTERNET });
  const songs = await songsOf(peer);
  await api.post('stars', { profile: 'Anna', songs: [songs[0]!.id], starred: true });

  const visit = { name: 'Anna', loginLink: peer.loginLink(), device: PHONE };
  const page = await watch.visit(`${peer.httpUrl}/mixes/${NEW_TO_YOU}`, visit);
  const { posts, step, tapTwice } = doubleTaps(t, watch, page);
  const main = page.locator('main');
  const dialog = page.getByRole('dialog');
  const submit = dialog.locator('[type=submit]');

  await step('a mix, also with Enter and after a failure', async () => {
    const save = button(main, 'Save as playlist');
    await watch.settled(page);
    await tapTwice(save, /playlists$/);

    // The playlist exists by now, so every further request fails.
    watch.expect(/status of 409.*playlists$/);
    posts.length = 0;
    const release = await hold(page, '**/api/playlists');
    await save.click({ trial: true });
    await save.press('Enter');
    await save.press('Enter');
    release();
    await watch.settled(page);
    await page.unrouteAll({ behavior: 'wait' });
    t.strictSame(posts, ['/api/playlists'], 'Enter acts once');

    watch.expect(UNREACHABLE);
    await page.route('**/api/playlists', (route) => route.abort());
    await save.click();
    await watch.settled(page);
    await page.unrouteAll({ behavior: 'wait' });
    await tapTwice(save, /playlists$/);
  });

  await step('Downloads', async () => {
    for (const { albumId, album } of songs.slice(0, 3)) {
      await go(page, `/albums/${albumId}`);
      await main.getByRole('heading', { name: album }).waitFor();
      t.equal(await tapsTaken(button(main, 'Download to this device')), 1, 'Download');
      await main.locator('.actions a[href="/downloads"]').waitFor();
    }

    await go(page, '/downloads');
    const rows = main.locator('.downloads li');
    await rows.getByText('Downloaded').nth(2).waitFor();
    await button(rows, /^Remove/).click();
    await page.getByText('Download removed').waitFor();
    await secondClick(page);
    await button(page.locator('.toast'), /^Undo/).click();
    await rows.nth(2).waitFor();
    t.pass('the row that moves up is kept');
    t.equal(await tapsTaken(button(rows, /^Remove/)), 1, 'Remove download');
  });

  await step('scrobbling', async () => {
    const server = await scrobbleServer(t);
    await go(page, '/settings#scrobbling');
    await button(page.getByRole('group', { name: 'ListenBrainz' }), 'Connect').click();
    await page.getByLabel('User token').fill(SECRETS.token);
    await page.getByLabel('Server address (optional)').fill(server.url);
    await tapTwice(submit, /scrobbling\/connect$/);
    await button(main, 'Disconnect').click();
    await tapTwice(button(dialog, 'Disconnect'), /disconnect$/);
  });

  await step('backup disks and Empty trash', async () => {
    await go(page, '/house');
    await button(main, 'Add backup disk').click();
    await dialog.getByRole('textbox').fill((await home(t)).music);
    await tapTwice(submit, /storage\/disks$/);
    await go(page, '/recovery');
    await button(main, 'Empty trash').click();
    await tapTwice(button(dialog, 'Empty trash'), /trash\/empty$/);
    await go(page, '/house');
    await button(main.locator('#backup-disks'), /^Forget/).click();
    await tapTwice(button(dialog, 'Forget'), /disks\/forget$/);
  });

  await step('This computer: folders, libraries and logins', async () => {
    const more = (await home(t)).music;
    await go(page, '/house/this-computer#folders');
    await button(main, 'Add folder').click();
    await dialog.getByRole('list').waitFor();
    await dialog.getByRole('textbox').fill(more);
    await tapTwice(button(dialog, 'Add this folder'), /folders\/add$/);
    await main.locator('.folder-list li').nth(1).waitFor();
    await button(main.locator('.folder-list li', { hasText: more }), /^Remove/).click();
    await tapTwice(button(dialog, 'Remove'), /folders\/remove$/);

    await button(main, 'Make a library').click();
    await dialog.getByRole('list').waitFor();
    await button(dialog, 'Choose this folder').click();
    await dialog.getByLabel('Library name').fill('Kids');
    await tapTwice(submit, /folders\/library$/);
    await tapTwice(button(main, /^Undo library/), /folders\/library$/);
    await tapTwice(button(main, 'Accept uploads'), /inbox$/);

    await button(main, 'Log out other browsers').click();
    await tapTwice(button(dialog, 'Log out other browsers'), /logout\/others$/);
    await go(page, '/house/this-computer#damaged');
    await tapTwice(button(main, 'Check now'), /verify$/);
  });

  await step('This computer: kept albums, with two rows at once', async () => {
    await go(page, '/house/this-computer#copies');
    const copies = main.locator('#copies');
    for (const { album } of songs.slice(0, 2)) {
      await copies.getByLabel('Find an album or playlist').fill(album);
      await tapTwice(button(copies.locator('li', { hasText: album }), 'Keep a copy'), /collections$/);
    }

    const remove = copies.getByRole('button', { name: 'Remove', exact: true });
    await remove.nth(1).waitFor();
    const release = await hold(page, '**/api/pins/collections', (request) => request.method() === 'POST');
    for (const row of [0, 1]) await remove.nth(row).click();
    release();
    await remove.first().waitFor({ state: 'detached' });
    await page.unrouteAll({ behavior: 'wait' });
  });

  await step('uploads', async () => {
    const device = await home(t);
    await addAlbums(device, [SALT]);
    const album = join(device.music, 'album 0');
    const files = (await readdir(album)).map((name) => join(album, name));
    await go(page, '/upload');

    watch.expect(/status of 400.*uploads$/);
    const refusal = { status: 400, json: { error: { code: 'BAD_USAGE', message: 'Refused' } } };
    let isRefused = true;
    await page.route('**/api/uploads', (route) =>
      isRefused && route.request().method() === 'POST' ? route.fulfill(refusal) : route.continue(),
    );
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(main, 'Choose files').click()]);
    await chooser.setFiles(files);
    await button(main, 'Try again').waitFor();
    isRefused = false;
    t.equal(await tapsTaken(button(main, 'Try again')), 1, 'Try again');

    await main.locator('.upload-advice').first().waitFor();
    t.equal(await tapsTaken(button(main.locator('.upload-card'), 'Dismiss')), 1, 'dismissing a receipt');
    await button(main, /^Undo the upload/).click();
    await tapTwice(button(dialog, 'Move to trash'), /undo$/);
  });

  await step('Clear stored queue', async () => {
    await addAlbums(folders, [WINDOW]);
    await peer.core.folders.rescan();
    await go(page, '/albums');
    await main.getByRole('link', { name: WINDOW.name }).first().click();
    await main.getByRole('heading', { name: WINDOW.name }).waitFor();
    await button(main.locator('.actions'), /^Play/).click();
    await heardTo(page, 1);
    await button(page.locator('.player'), 'Pause').click();
    await go(page, '/downloads');
    t.equal(await tapsTaken(button(main, 'Clear stored queue')), 1);
  });
});
