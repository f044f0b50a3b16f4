// Liked Songs, Recently played, the listening history, genres in search, and albums without covers.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { addAlbums, knowsSongs, machineWith, SALT, WINDOW } from './house.ts';
import { shows } from './visitor.ts';

appTest('Liked Songs and listening history', async (t, watch) => {
  const page = await watch.open();
  const where = await home(t);
  await addAlbums(where, [WINDOW, SALT]);
  await rm(join(where.music, 'album 1', 'cover.png'));
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 6);
  const ask = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
  const { songs } = await ask('/api/search?q=');
  const idOf = (title: string): string => songs.find((song: any) => song.title === title).id;
  const like = (title: string, starred = true): Promise<unknown> =>
    ask('/api/stars', { profile: 'Anna', songs: [idOf(title)], starred });
  const play = (title: string, at: number): Promise<unknown> =>
    ask('/api/plays', { profile: 'Anna', song: idOf(title), listenedMs: 20_000, at });
  const open = (name: string): Promise<void> => page.getByRole('link', { name, exact: true }).click();
  const section = (name: string) => page.locator('main section', { has: page.getByRole('heading', { name }) });
  const lists = (titles: readonly string[]): Promise<unknown> =>
    until(
      `the page lists ${titles.join(', ')}`,
      () => page.locator('main .song-title').allTextContents(),
      (shown) => shown.join() === titles.join(),
    );

  const lastYear = new Date().getFullYear() - 1;
  for (const day of [1, 2]) await play('Kettle', new Date(lastYear, 5, day).getTime());
  await play('Blue Plates', new Date(lastYear, 6).getTime());
  await play('Low Tide', Date.now());
  await watch.visit(peer.httpUrl, { name: 'Anna', page });

  await t.test('Home shows recent albums, with initials for a missing cover', async (t) => {
    const recent = section('Recently played');
    await recent.waitFor();
    t.same(await recent.locator('h3').allTextContents(), [SALT.name, WINDOW.name]);
    const initials = recent.locator('.cover').evaluateAll((all) => all.map((one) => one.getAttribute('data-initials')));
    t.same(await initials, ['SH', null]);
  });

  await t.test('the history shows recent songs and the top lists of a year, until it is cleared', async (t) => {
    await open('Show history');
    await lists(['Low Tide', 'Blue Plates', 'Kettle', 'Kettle']);
    await open('Most played');
    await page.getByLabel('Period').selectOption(String(lastYear));
    await lists(['Kettle', 'Blue Plates']);
    t.same(await section('Top artists').locator('h3').allTextContents(), [WINDOW.artist]);
    t.same(await section('Top albums').locator('h3').allTextContents(), [WINDOW.name]);
    await page.getByLabel('Period').selectOption('All time');
    await section('Top songs').getByText('Low Tide').waitFor();
    t.equal(await page.locator('main .song-title').count(), 3);
    await ask('/api/history/forget', { profile: 'Anna' });
    await page.getByText('Nothing played yet').waitFor();
  });

  await t.test('search leads to a genre', async () => {
    await page.locator('.side input[type=search]').fill('folk');
    await section('Genres').getByRole('link', { name: 'Folk' }).click();
    await page.getByRole('heading', { name: 'Folk', level: 1 }).waitFor();
  });

  await t.test('Liked Songs follows likes, latest first, and plays', async () => {
    await open('Liked Songs');
    await page.getByText('Songs you like will appear here').waitFor();
    for (const title of ['Driftwood', 'Low Tide', 'Kettle']) await like(title);
    await lists(['Kettle', 'Low Tide', 'Driftwood']);
    await like('Low Tide', false);
    await lists(['Kettle', 'Driftwood']);
    await page.locator('.playlist-head').getByRole('button', { name: 'Play', exact: true }).click();
    await shows(page, 'Kettle');
  });

  await t.test('Undo brings back a song that was unliked by mistake', async () => {
    await page.getByRole('main').getByRole('button', { name: 'Like Kettle' }).click();
    await lists(['Driftwood']);
    await page.getByRole('button', { name: 'Undo' }).click();
    await lists(['Kettle', 'Driftwood']);
  });
});

appTest('Most played opens on the month of the last play, or on all time if that was long ago', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const [song] = await songsOf(peer);
  const page = await watch.open();
  const lastYear = new Date().getFullYear() - 1;
  for (const [year, period] of [
    [lastYear - 5, 'All time'],
    [lastYear, `June ${lastYear}`],
  ] as const) {
    const at = new Date(year, 5, 15).getTime();
    await asMachine(peer, '/api/plays', { profile: 'Anna', song: song!.id, listenedMs: 120_000, at });
    await watch.visit(`${peer.httpUrl}/history/top`, { name: 'Anna', page });
    await page.locator('main .song-title').waitFor();
    t.equal(await page.getByLabel('Period').inputValue(), period);
  }
});
