// Putting an album back and undoing an upload, on a phone that has no computer's login.
import { rm } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { DELUXE, writeAlbum } from '../../fixtures/music/album-files.ts';
import { flac } from '../../fixtures/audio.ts';
import { privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { PHONE } from './visitor.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 740 } };
const TAPS_MAX = 5;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true });

/** @returns the number of taps that the page has seen */
async function tapFromHome(page: Page, targets: readonly Locator[]): Promise<number> {
  await page.goto(new URL('/', page.url()).href);
  await page.evaluate("window.taps = 0; addEventListener('touchend', () => window.taps++, true)");
  for (const target of targets) await target.tap();
  return page.evaluate('window.taps');
}

async function uploadWrongAlbum(page: Page): Promise<void> {
  await page.goto(new URL('/upload', page.url()).href);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Choose files').tap()]);
  const song = flac({ frequency: 333, tags: { title: 'Oops', artist: 'Kite', album: 'Wrong One' } });
  await chooser.setFiles([
    { name: 'oops.flac', mimeType: 'audio/flac', buffer: song },
    { name: 'oops.lrc', mimeType: 'text/plain', buffer: Buffer.from('[00:00.10]Oops') },
  ]);
  await page.getByText(/added 1 song/).waitFor();
}

appTest("an owner's phone puts an album back and undoes an upload on another computer", async (t, watch) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, DELUXE);
  await writeAlbum(folders.music, { ...DELUXE, album: 'Lessons', titles: ['Scales'] });
  const attic = await privateHouse(t, { Nora: 'owner' }, folders, { name: 'attic', graceMs: 100 });
  const hall = await joined(t, attic, { name: 'hall' });
  await attic.features.uploads.uploads.change(folders.music, undefined);
  await eventually(async () => (await hall.core.status()).copies?.protected, 6);
  const original = await hashesIn(folders.music);
  await rm(album, { recursive: true });
  await eventually(async () => (await songsOf(hall)).length, 1);

  const page = await watch.visit(hall.httpUrl, { name: 'Nora', password: PASSWORD, device: SMALL_PHONE });
  const house = link(page, 'House');

  const putBackTaps = await tapFromHome(page, [house, link(page, 'Trash'), button(page, `Put back ${DELUXE.album}`)]);
  await page.getByText('Put back 5 songs').waitFor();
  t.strictSame(await hashesIn(folders.music), original);
  await page.getByText('There are no songs in the trash').waitFor();

  await uploadWrongAlbum(page);
  const uploaded = await hashesIn(folders.music);
  const undo = [link(page, 'Add music'), button(page, /^Undo the upload of Wrong One/), button(page, 'Move to trash')];
  const undoTaps = await tapFromHome(page, [house, ...undo]);
  await page.getByText('Moved 1 song to the trash').waitFor();
  t.strictSame(await hashesIn(folders.music), original);
  t.ok(Math.max(putBackTaps, undoTaps) <= TAPS_MAX && putBackTaps > 0, `it takes ${putBackTaps} and ${undoTaps} taps`);

  await tapFromHome(page, [house, link(page, 'Trash'), button(page, 'Put back Oops')]);
  await page.getByText('Put back 1 song').waitFor();
  t.strictSame(await hashesIn(folders.music), uploaded);

  await rm(album, { recursive: true });
  await button(page, `Put back ${DELUXE.album}`).waitFor();
  await attic.stop();
  await button(page, `Put back ${DELUXE.album}`).tap();
  await page.getByText('attic is offline. Switch it on').waitFor();
});

appTest('in an open house, only the browser that uploaded an album can undo that', async (t, watch) => {
  const { peer, api, music } = await computer(t, 'attic');
  await api.post('inbox', { path: music });
  const uploader = await watch.visit(peer.httpUrl, { name: 'Anna', device: SMALL_PHONE });
  await uploadWrongAlbum(uploader);
  const namesake = await watch.visit(`${peer.httpUrl}/upload`, { name: 'Anna', device: SMALL_PHONE });
  await namesake.getByText('Anna added 1 song').waitFor();
  t.equal(await button(namesake, /^Undo/).count(), 0);

  await button(uploader, /^Undo the upload/).tap();
  await button(uploader, 'Move to trash').tap();
  await uploader.getByText('Moved 1 song to the trash').waitFor();
  t.strictSame(await hashesIn(music), {});

  await namesake.goto(`${peer.httpUrl}/recovery`);
  await namesake.getByText(labels.recovery.noOwnerYet).waitFor();
  await link(namesake, 'Allow this device').tap();
  await namesake.getByText('You need it to put songs back').waitFor();
});
