// Sorting and filtering a playlist, its cover, the warning about duplicates, and the details of a song.
import { readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { asMachine, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { COVER } from './house.ts';
import { shows, UNREACHABLE } from './visitor.ts';

appTest('a playlist is sorted, filtered and described, and a song is rated and downloaded', async (t, watch) => {
  const folders = await home(t);
  await writeAlbum(folders.music, { ...STANDARD, format: 'mp3' });
  const lossless = await writeAlbum(folders.music, { ...STANDARD, titles: ['String', 'Gust'] });
  await rm(join(lossless, 'String.flac'));
  const original = await readFile(join(lossless, 'Gust.flac'));
  // A peer that only listens on loopback is not offered for failover.
  const http = { port: 0 };
  const attic = await privateHouse(t, { Nora: 'owner' }, folders, { name: 'attic', http });
  const hall = await joined(t, attic, { name: 'hall', http });
  const ask = async (path: string, body?: object): Promise<any> => (await asMachine(hall, `/api/${path}`, body)).json;
  const eventually = (what: string, read: () => Promise<unknown>, wanted: unknown): Promise<unknown> =>
    until(what, read, (value) => JSON.stringify(value) === JSON.stringify(wanted));
  const {
    value: { songs },
  } = await until(
    'hall lists four songs, one of them in two encodings',
    () => ask('search?q='),
    (found) => found.songs.length === 4 && found.songs.some(({ versions }: any) => versions),
  );
  const [string, gust, tail, landing] = STANDARD.titles.map((title) => songs.find((one: any) => one.title === title));
  const { id } = await ask('playlists', { profile: 'Nora', name: 'Kites', songs: [tail.id, gust.id, string.id] });
  const stored = async (): Promise<unknown[]> =>
    (await ask(`playlists/${id}`)).items.map(({ song, addedAtMs }: any) => [song.title, addedAtMs]);

  const page = await watch.open();
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const rows = (titles: readonly string[]): Promise<unknown> =>
    eventually(`the rows are ${titles}`, () => page.locator('.item .song-title').allTextContents(), titles);
  const choose = async (subject: string, item: string): Promise<void> => {
    await page
      .locator('main')
      .getByRole('button', { name: `More options for ${subject}` })
      .click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  const isAccessible = async (part: string): Promise<void> => {
    if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe);
    const { violations } = await page.evaluate<AxeResults>(`axe.run('${part}', { preload: false })`);
    t.same(
      violations.map((violation) => violation.id),
      [],
      `${part} is accessible`,
    );
  };
  const downloads = async (press: () => Promise<void>, message: string): Promise<void> => {
    const [download] = await Promise.all([page.waitForEvent('download'), press()]);
    t.equal(download.suggestedFilename(), 'Windlass Club - Gust.flac');
    t.ok(original.equals(await readFile(await download.path())), message);
  };
  const empty = await ask('playlists', { profile: 'Nora', name: 'Diary', visibility: 'private' });
  await page.goto(`${hall.httpUrl}/playlists/${empty.id}`);
  await page.locator('[name=name]').fill('Nora');
  await page.locator('[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
  await t.resolves(page.getByText('Only you can add songs to it.').waitFor(), 'her empty playlist speaks to her');
  await page.goto(`${hall.httpUrl}/playlists/${id}`);
  await rows(['Tail', 'Gust', 'String']);

  const before = await stored();
  await page.getByLabel('Sort by').selectOption('Title');
  await rows(['Gust', 'String', 'Tail']);
  await isAccessible('.playlist-head, .playlist-view');
  await choose('Gust', 'Remove from this playlist');
  await rows(['String', 'Tail']);
  await button(/^Undo/).click();
  await rows(['Gust', 'String', 'Tail']);
  t.same(await stored(), before, 'undo in a sorted view restores the place and the date');

  await page.getByLabel('Search in playlist').fill('nothing');
  await page.getByText('No results for “nothing”').waitFor();
  await page.getByLabel('Search in playlist').fill('str');
  await rows(['String']);
  await page.locator('.playlist-head .actions button').first().click();
  await shows(page, 'String');

  await button('Add description').click();
  await page.getByRole('dialog').getByLabel('Description').fill('For windy days');
  await page.locator('dialog [type=file]').setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: COVER });
  await isAccessible('dialog');
  await button('Save').click();
  await page.getByText('For windy days').waitFor();
  await page
    .locator(`.playlist-head img[src*="${(await ask(`playlists/${id}`)).cover}"]`)
    .first()
    .waitFor();

  await page.goto(`${hall.httpUrl}/albums/${landing.albumId}`);
  await choose(STANDARD.album, 'Add to playlist');
  await page.getByRole('dialog').getByRole('button', { name: 'Kites' }).click();
  await page.getByText('3 of these 4 songs are already in Kites.').waitFor();
  await isAccessible('dialog');
  await button('Skip duplicates').click();
  await page.getByText('Added to Kites').waitFor();
  t.equal((await stored()).length, 4);
  await choose('Gust', 'Add to playlist');
  await page.getByRole('dialog').getByText('Kites', { exact: true }).click();
  await button('Add anyway').click();
  await eventually('the duplicate is added', async () => (await stored()).length, 5);

  await choose('Gust', 'Details');
  await page
    .getByText(/Original on .*attic/)
    .nth(1)
    .waitFor();
  t.same(await page.locator('.song-formats b').allTextContents(), ['FLAC', 'MP3']);
  await downloads(() => button('Save file').first().click(), 'the download is the original file');
  const ratings = async (): Promise<number[]> =>
    (await ask('ratings?profile=Nora')).ratings.map(({ rating }: any) => rating);
  await button('4 stars').click();
  await eventually('the song is rated', ratings, [4]);
  await isAccessible('dialog');
  await button('4 stars').click();
  await eventually('the rating is removed', ratings, []);

  watch.expect(UNREACHABLE);
  await hall.stop();
  await downloads(() => button('Save file').first().click(), 'another computer serves the download after failover');
});
