// Undoing accidents, and finding space for copies, without a terminal.
import { mkdir, readFile, rename, rm, truncate } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { DELUXE, writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';

appTest('a shortfall is fixed in Settings, and a deleted album and playlist are restored', async (t, watch) => {
  const page = await watch.open();
  const folders = await home(t);
  const album = await writeAlbum(folders.music, DELUXE);
  const hashes = Object.values(await hashesIn(album)).sort();
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall', undefined, { cacheBytes: 0 });
  const songs = await hall.api.album(DELUXE.album, 5);
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  await watch.visit(`${attic.peer.httpUrl}/house`, { name: 'Ben', page });
  await page.locator('.attention').getByText('5 songs can’t be copied').waitFor();
  await page.getByText('Make space on hall').waitFor();

  await watch.visit(`${hall.peer.httpUrl}/house/this-computer#copies`, {
    name: 'Ben',
    loginLink: hall.peer.loginLink(),
    page,
  });
  await page.getByText('5 songs can’t be copied').waitFor();
  await page.getByRole('switch', { name: 'Keep a copy of every song' }).click();
  await page.getByText('Every song has been copied').waitFor();
  await page.getByText('5 of 5 songs safe').waitFor();
  await page.getByLabel(labels.copies.findToPin).fill(DELUXE.album);
  await button(labels.copies.pin).click();
  await page.locator('li', { hasText: DELUXE.album }).getByText(labels.copies.downloaded(5, 5)).waitFor();
  await protectedSongs(attic, 5);

  const { id } = await attic.api.act('playlists', { name: 'Kites', songs: songs.map((song) => song.id) });
  await watch.visit(`${attic.peer.httpUrl}/playlists/${id}`, { name: 'Ben', loginLink: attic.peer.loginLink(), page });
  await page
    .getByRole('button', { name: /More.*Kites/ })
    .first()
    .click();
  await page.getByRole('menuitem', { name: /^Delete/ }).click();
  await page.getByText('This playlist belongs to Anna').waitFor();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Delete/ })
    .click();
  await page.waitForURL('**/playlists');
  await page.goto(new URL('/recovery', page.url()).href);
  await page.getByText(/Anna · 5 songs · Deleted .* by ben/i).waitFor();
  await button('Put back Kites').click();
  await page.locator('.song', { hasText: 'Spare Reel' }).waitFor();

  await rm(album, { recursive: true });
  await page.getByRole('link', { name: 'Open Trash' }).click();
  await button('Restore to a folder').click();
  await page.locator(`datalist option`).waitFor({ state: 'attached' });
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await page.getByText('Restored 5 of 5 songs').waitFor();
  await page.getByText('There are no songs in the trash').waitFor();
  t.strictSame(Object.values(await hashesIn(folders.music)).sort(), hashes);
  await page.locator('.restore-progress').getByRole('button', { name: 'Dismiss' }).click();
  await page.getByText('Restored 5 of 5 songs').waitFor({ state: 'detached' });

  await page.goto(`${attic.peer.httpUrl}/restore#backups`);
  const backup = join(t.testdir(), 'backup');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Export backup' }).click(),
  ]);
  await download.saveAs(backup);
  await page.locator('input[type=file]').setInputFiles(backup);
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await page.getByText('already has everything in that backup').waitFor();
  t.equal(await page.getByText('Restored 5 of 5 songs').count(), 0, 'it stays dismissed after a reload');
});

appTest('a damaged file is announced, and repaired with a button', async (t, watch) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  const good = await readFile(rain);
  const attic = await computer(t, 'attic', folders);
  await computer(t, 'hall');
  await protectedSongs(attic, 1);
  const page = await watch.visit(attic.peer.httpUrl, { name: 'Ben', loginLink: attic.peer.loginLink() });
  await truncate(rain, 300_000);
  await page.getByText('attic has damaged or unreadable music files').waitFor();
  await page.getByRole('link', { name: 'Repair files' }).click();
  await page.getByText('1 file is damaged').waitFor();
  await page.locator('#copy-only').waitFor();
  t.equal(await page.locator('#damaged ~ #copy-only').count(), 1, 'repairing is offered before restoring');
  await page.getByRole('button', { name: 'Repair' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Repair' }).click();
  await page.getByText('Repaired 1 file').waitFor();
  await page.getByText('1 file is damaged').waitFor({ state: 'detached' });
  t.ok((await readFile(rain)).equals(good));
});

appTest("the house page names a folder that another computer can't read", async (t, watch) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const attic = await computer(t, 'attic', folders, { cacheBytes: 0 });
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 1);
  const page = await watch.visit(`${hall.peer.httpUrl}/house`, { name: 'Ben', loginLink: hall.peer.loginLink() });
  await rename(attic.music, `${attic.music}-away`);
  await attic.peer.core.folders.rescan();
  const warning = `attic can’t read a music folder (${basename(attic.music)}).`;
  await page.getByText(warning).waitFor();
  await page.getByText('restore it from its copies').waitFor();
  t.equal(await page.getByText('There’s no readable original').count(), 0);
  await page.goto(`${hall.peer.httpUrl}/house/this-computer`);
  await page.getByRole('button', { name: 'Restore as files' }).waitFor();
});

appTest('the monthly check is turned back on with a button', async (t, watch) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const attic = await computer(t, 'attic', folders);
  await attic.api.post('storage', { verify: false });
  const page = await watch.visit(`${attic.peer.httpUrl}/house/this-computer#damaged`, {
    name: 'Ben',
    loginLink: attic.peer.loginLink(),
  });
  const button = page.getByRole('button', { name: 'Turn on monthly check' });
  await button.click();
  await button.waitFor({ state: 'detached' });
  t.equal((await attic.api.get('storage')).verify, true);
});

appTest(
  "Restore beside a folder's missing songs brings back their files, and says if it used tags",
  async (t, watch) => {
    const folders = await home(t);
    await writeSong(folders, 'Rain');
    const files = await hashesIn(folders.music);
    const attic = await computer(t, 'attic', folders);
    const hall = await computer(t, 'hall');
    await protectedSongs(attic, 1);

    await hall.api.post('restore', { machine: attic.peer.core.id, to: (await home(t)).music });
    const other = await watch.visit(`${hall.peer.httpUrl}/restore`, { name: 'Ben', loginLink: hall.peer.loginLink() });
    await other.getByText('Files were named after their tags').waitFor();

    await rename(folders.music, `${folders.music}.dead`);
    await mkdir(folders.music);
    await attic.api.post('folders/rescan', {});
    const page = await watch.visit(`${attic.peer.httpUrl}/house/this-computer#folders`, {
      name: 'Ben',
      loginLink: attic.peer.loginLink(),
    });
    await page.locator('.folder-list').getByRole('button', { name: 'Restore' }).click();
    await page
      .getByRole('dialog')
      .getByText(/^1 song ·/)
      .waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
    await page.getByText('Restored 1 of 1 song').waitFor();
    t.strictSame(await hashesIn(folders.music), files);
  },
);
