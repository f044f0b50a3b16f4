// Hiding a genre and an album in the web app.
import { songsOf } from '../../fixtures/whole-peer.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';

appTest('a hidden genre stays out of a shuffled playlist, and its album still plays', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const caller = new Caller(peer);
  const songs = await songsOf(peer);
  const body = { profile: 'Anna', name: 'Everything', songs: songs.map(({ id }) => id) };
  const playlist = (await caller.ask('POST /api/playlists', { body })).json;
  const page = await watch.visit(`${peer.httpUrl}/genres`, { name: 'Anna' });
  const choose = async (name: string, item: string): Promise<void> => {
    await page
      .getByRole('button', { name: `More options for ${name}` })
      .first()
      .click();
    await page.getByRole('menuitem', { name: item, exact: true }).click();
  };
  const shuffles = async (album: typeof SALT): Promise<void> => {
    await page.locator('.actions').getByRole('button', { name: 'Shuffle' }).click();
    const read = async (): Promise<string> => {
      const [queue] = (await caller.ask('GET /api/queues', {})).json;
      const params = { person: 'Anna', id: queue?.id ?? '' };
      const ids = queue ? (await caller.ask('GET /api/queues/:person/:id', { params })).json.songs : [];
      return songs
        .flatMap(({ id, title }) => (ids.includes(id) ? title : []))
        .sort()
        .join();
    };
    const expected = Object.keys(album.songs).sort().join();
    await until(`only ${album.name} is queued`, read, (titles) => titles === expected);
  };

  await page.getByRole('link', { name: /Folk/ }).first().click();
  await choose('Folk', 'Hide genre');
  const readMenu = async (): Promise<string | null> => {
    await page.getByRole('button', { name: 'More options for Folk' }).click();
    const text = await page.getByRole('menuitem').textContent();
    await page.keyboard.press('Escape');
    return text;
  };
  await until('the menu offers to unhide it', readMenu, (text) => text === 'Unhide genre');
  await page.locator(`a[href="/playlists/${playlist.id}"]`).first().click();
  await page.getByRole('heading', { name: 'Everything' }).waitFor();
  await shuffles(SALT);

  await page.getByRole('link', { name: WINDOW.name }).first().click();
  await page.getByRole('heading', { name: WINDOW.name }).waitFor();
  await choose(WINDOW.name, 'Hide album');
  await shuffles(WINDOW);

  await page.goto(`${peer.httpUrl}/settings`);
  await page.getByRole('button', { name: 'Hidden music' }).click();
  const rows = page.locator('li.setting', { has: page.getByRole('button', { name: 'Unhide' }) });
  await rows.nth(1).waitFor();
  t.strictSame(await rows.locator('.setting-text').allTextContents(), [`${WINDOW.name}Album`, 'FolkGenre']);
  await rows.last().getByRole('button').click();
  await rows.filter({ hasText: 'Folk' }).waitFor({ state: 'detached' });
});
