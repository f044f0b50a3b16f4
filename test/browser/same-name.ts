// Two computers that have the same name, as two Raspberry Pis do out of the box.
import { settledPeer } from '../fixtures/peer.ts';
import { settled } from '../fixtures/settled.ts';
import { home } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, knowsSongs, machineWith, SALT, WINDOW } from './app-parts/house.ts';

appTest('only computers that share a name are shown with the start of their IDs', async (t, watch) => {
  const first = await machineWith(t, [WINDOW], { name: 'raspberrypi' });
  const where = await home(t);
  await addAlbums(where, [{ ...SALT, songs: { 'Low Tide': 5 } }]);
  const second = await settledPeer(t, where, { name: 'raspberrypi' });
  const attic = await settledPeer(t, await home(t), { name: 'attic' });
  await knowsSongs(first, 4);
  await settled(first, second, attic);
  const names = [first, second].map(({ core }) => `raspberrypi (${core.id.slice(0, 4)})`).sort();

  const page = await watch.visit(`${first.httpUrl}/house`, { name: 'Anna' });
  const windows = page.locator('.window-name');
  await windows.nth(2).waitFor();
  t.strictSame((await windows.allTextContents()).sort(), ['attic', ...names]);

  await page.goto(`${first.httpUrl}/albums`);
  await page.getByRole('button', { name: 'Sort and filter' }).click();
  const filters = page.getByText(/^Only from /);
  await filters.nth(1).waitFor();
  t.strictSame(
    (await filters.allTextContents()).sort(),
    names.map((name) => `Only from ${name}`),
  );
});
