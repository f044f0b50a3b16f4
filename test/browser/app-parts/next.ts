// What to hear next: a radio that goes on and learns, mixes with their reasons, and who is learned from.
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, type MadeAlbum } from './house.ts';
import { heardTo, shows } from './visitor.ts';
import type { SongId } from '../../../lib/ids.ts';

const numbered = (name: string): Record<string, number> =>
  Object.fromEntries(Array.from({ length: 6 }, (_, i) => [`${name} ${i + 1}`, 60]));
/** Smaller houses have no mixes. */
const ALBUMS: readonly MadeAlbum[] = [
  { name: 'Hums', artist: 'Ada Reed', genre: 'Folk', songs: numbered('Hum') },
  { name: 'Drones', artist: 'Bo Tarn', genre: 'Folk', songs: numbered('Drone') },
];

appTest('a radio goes on and learns, and mixes say what they were made from', async (t, watch) => {
  const page = await watch.open();
  const peer = await machineWith(t, ALBUMS, { name: 'cellar' });
  const rows = page.locator('.radio-songs .song');
  const current = page.locator('.radio-songs .song[aria-current]');
  const titles = (): Promise<string[]> => rows.locator('.song-title').allTextContents();
  const next = (): Promise<void> => page.keyboard.press('Shift+ArrowRight');

  await watch.visit(`${peer.httpUrl}/songs`, { name: 'Dora', page });
  await page.getByRole('button', { name: 'More options for Hum 3' }).click();
  await page.getByRole('menuitem', { name: 'Start radio' }).click();
  await current.getByText('Your starting point').waitFor();
  await shows(page, 'Hum 3');
  const { value: first } = await until('songs wait', titles, ({ length }) => length > 4);
  await current.getByRole('button', { name: 'More options for Hum 3' }).click();
  await page.getByRole('menuitem', { name: 'Add to playlist' }).press('Escape');
  await next();
  await shows(page, first[1] as string);
  t.match(await current.locator('.why').textContent(), /\S/, 'each song says why it is there');
  await heardTo(page, 2);
  await next();
  await rows
    .filter({ hasText: first[1] as string })
    .getByText('Skipped, so')
    .waitFor();
  for (let at = 2; at <= first.length; at += 1) {
    await current.locator('+ .song').waitFor();
    await next();
  }
  const { value: later } = await until('more songs wait', titles, ({ length }) => length > 7);
  t.ok(
    later.some((title) => !first.includes(title)),
    'it plays on past its first songs',
  );
  // The page runs ahead of the peer, which chooses new songs after each skip. The pause arrives after all of them.
  await page.locator('.player').getByRole('button', { name: 'Pause', exact: true }).click();
  const queues = () => peer.core.remote.queues();
  await until('the radio is paused', queues, ([queue]) => queue?.place.playing === false);
  const paused = await current.locator('.song-title').textContent();
  const notice = page.getByRole('status').getByText('New for you today');
  /** Opens the page again as if the last visit was long ago. */
  const comeBack = async (noticesOff: readonly string[]): Promise<void> => {
    const kept = { 'mixes told': { Dora: '2000-01-01' }, 'notices off': { Dora: noticesOff } };
    for (const [name, value] of Object.entries(kept))
      await page.evaluate(`localStorage.setItem('${name}', '${JSON.stringify(value)}')`);
    await page.reload();
    const told = (): Promise<string> => page.evaluate("localStorage.getItem('mixes told')");
    await until('the page has looked for mixes', told, (days) => !days.includes('2000'));
  };
  await comeBack(['mixes']);
  t.equal(await notice.count(), 0, 'no notice of new mixes, if it is switched off');
  await comeBack([]);
  await notice.waitFor();
  await current.locator('+ .song').waitFor();
  t.equal(await current.locator('.song-title').textContent(), paused, 'the radio is there after a reload');

  await page.getByRole('link', { name: 'Home', exact: true }).click();
  await page.locator('.arched-tile').first().click();
  await page.getByRole('heading', { name: 'About this mix' }).waitFor();
  const [title = '', ...others] = await page.locator('main .song-title').allTextContents();
  t.ok(others.length >= 7);
  t.equal(await page.locator('main .why').count(), 0, 'a mix gives no reason for each song');
  await page.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await shows(page, title);

  const historyIs = (what: string, isSo: (history: any) => boolean): Promise<unknown> =>
    until(what, async () => (await fetch(`${peer.httpUrl}/api/history?profile=Dora`)).json(), isSo);
  await page.getByRole('switch', { name: 'Use my history for recommendations' }).click();
  await historyIs('nothing more is learned from Dora', ({ counts }) => !counts);
  const [song] = await songsOf(peer);
  await peer.core.people(({ plays }) => plays.played(profileNamed('Dora'), song!.id as SongId, { listenedMs: 20_000 }));
  await page.getByText('to clear your history, first').waitFor();
  const mixPage = page.url();
  await page.goto(peer.loginLink());
  await page.goto(mixPage);
  await page.getByRole('button', { name: 'Clear listening history' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Clear listening history' }).click();
  await historyIs('her history is cleared', ({ plays }) => plays === 0);
});
