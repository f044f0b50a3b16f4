// The mark of explicit songs, and the switches that turn them off.
import type { SongJson } from '../../../lib/api/songs.ts';
import { ALL_SONGS, labelOf, writeExplicitSongs } from '../../fixtures/music/explicit-songs.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { makePrivate } from './login.ts';
import { heardTo, shows } from './visitor.ts';

appTest('explicit songs are marked, and the browser never loads one once they are off', async (t, watch) => {
  const where = await home(t);
  await writeExplicitSongs(where.music);
  const peer = await settledPeer(t, where);
  await makePrivate(peer);
  await eventually(async () => (await songsOf(peer)).length, ALL_SONGS);
  const songs = await songsOf(peer);
  const named = (label: string) => songs.find((song) => labelOf(song) === label) as SongJson;
  const page = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Nora', password: PASSWORD });
  const guest = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Gast', password: PASSWORD });
  const own = { name: 'Allow explicit songs', exact: true };
  await page.locator('.side-house').click();
  await page.getByRole('button', { name: /^More.*: Gast/ }).click();
  await page.getByRole('menuitem', { name: 'Turn off explicit songs' }).click();
  await guest.getByText('An owner has turned this off').waitFor();
  t.ok(await guest.getByRole('switch', { ...own, checked: false }).isDisabled());

  await page.goto(`${peer.httpUrl}/settings`);
  await page.getByText(/Other music apps ignore it\.$/).waitFor();
  const saved = page.waitForResponse('**/api/explicit');
  await page.getByRole('switch', own).click();
  await saved;
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  const row = (title: string) => page.locator('main .song', { hasText: title });
  await page.goto(`${peer.httpUrl}/albums/${named('Mild').albumId}`);
  await row('Raw').getByRole('img', { name: 'Explicit' }).waitFor();
  t.equal(await row('Mild').getByRole('img', { name: 'Explicit' }).count(), 0);
  await row('Raw').locator('.song-play').click();
  await page.getByText('Explicit songs are turned off').waitFor();
  await row('Mild').locator('.song-play').click();
  await shows(page, 'Mild');
  await heardTo(page, 1);

  await page.goto(`${peer.httpUrl}/albums/${named('Rough explicit').albumId}`);
  await row('Rough').locator('.song-play').click();
  await shows(page, 'Rough');
  await heardTo(page, 1);
  const loaded = async () =>
    songs
      .filter(({ id }) => urls.some((url) => url.includes(id)))
      .map(labelOf)
      .sort();
  t.strictSame(...(await eventually(loaded, ['Mild', 'Rough clean'])));
});
