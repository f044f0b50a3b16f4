// The app says where the playing song comes from, and an artist starts with their top songs.
import type { SongId } from '../../lib/ids.ts';
import { profileNamed } from '../../peer/user-data/base/profile.ts';
import { songsOf } from '../fixtures/whole-peer.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { following, shows, titlesBecome } from './app-parts/visitor.ts';

appTest('autoplayed songs are not credited to the album before them', async (t, watch) => {
  const peer = await machineWith(t, [{ ...WINDOW, songs: { Kettle: 120 } }, SALT]);
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).click();
  await shows(page, 'Kettle');
  await go(page, '/playing');
  await page.getByRole('heading', { name: 'Autoplay' }).waitFor();
  await page.getByText('From Kitchen Window, song 1 of 1').waitFor();
  await page.locator('.playing-page:not(.centred) .lyrics').waitFor();
  t.equal(await page.getByRole('heading', { name: 'Up next' }).count(), 0);

  await page.keyboard.press('Shift+ArrowRight');
  await page.locator('.centred').getByText('No lyrics available').waitFor();
  t.equal(await page.locator('.playing-top > span').textContent(), 'Similar to Kitchen Window');
  t.strictSame(await faultsOf(page), []);

  await go(page, '/');
  const playAgain = page.getByRole('button', { name: 'Play Kitchen Window' }).first();
  await playAgain.waitFor();
  t.equal(await page.locator('.go-on h1').textContent(), SALT.name, 'Home names the album whose cover it shows');
  await playAgain.click();
  await shows(page, 'Kettle');
});

appTest("an artist's Play starts with the top songs", async (t, watch) => {
  const peer = await machineWith(t, [SALT]);
  const top = (await songsOf(peer)).find(({ title }) => title === 'Driftwood')!;
  await peer.core.people(({ plays }) => plays.played(profileNamed('Anna'), top.id as SongId, { listenedMs: 120_000 }));
  const page = await watch.visit(`${peer.httpUrl}/artists/${top.artists![0]!.id}`, { name: 'Anna' });
  await page.locator('.artist-head').getByRole('button', { name: 'Play', exact: true }).click();
  await shows(page, 'Driftwood');
  await go(page, '/playing');
  await titlesBecome(() => following(page), ['Low Tide', 'Harbour Light']);
});
