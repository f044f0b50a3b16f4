// Play last, and Play on a list that has changed.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { flac } from '../fixtures/audio.ts';
import { Listener } from '../fixtures/clients/listener.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { home } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { shows } from './app-parts/visitor.ts';

const ALBUMS = { Dawn: ['Alder', 'Birch'], Dusk: ['Cedar', 'Damson'] };

appTest('Play last waits for the list, and Play plays what the page shows', async (t, watch) => {
  const where = await home(t);
  for (const [album, titles] of Object.entries(ALBUMS))
    for (const [i, title] of titles.entries()) {
      const tags = { title, artist: 'Nora Feld', album, track: i + 1 };
      const audio = flac({ seconds: 60, audible: true, frequency: 200 + title.charCodeAt(0), tags });
      await writeFile(join(where.music, `${title}.flac`), audio);
    }
  const peer = await settledPeer(t, where);
  const listener = new Listener(peer.httpUrl, where);
  const dawn = await listener.album('Dawn', 2);
  const dusk = await listener.album('Dusk', 2);
  for (const { id } of dawn) await asMachine(peer, '/api/stars', { profile: 'Anna', songs: [id], starred: true });

  const page = await watch.visit(`${peer.httpUrl}/albums/${dawn[0]?.albumId}`, { name: 'Anna' });
  const press = (name: string): Promise<void> =>
    page.locator('main .actions').getByRole('button', { name, exact: true }).click();

  await press('Play');
  await shows(page, 'Alder');
  await go(page, `/albums/${dusk[0]?.albumId}`);
  await press('More options for Dusk');
  await page.getByRole('menuitem', { name: 'Play last' }).click();
  await go(page, '/playing');
  await page.locator('.queue-next').getByText('Damson').waitFor();
  t.same(await page.locator('.queue-next .song-title').allTextContents(), ['Birch', 'Cedar', 'Damson']);
  t.match(await page.locator('.queue').textContent(), /Next from Dawn.*Birch.*After that.*Cedar/);
  t.match(await page.locator('main').textContent(), 'From Dawn, song 1 of 2');
  for (const title of ['Birch', 'Cedar']) {
    await page.locator('.player').getByRole('button', { name: 'Next', exact: true }).click();
    await shows(page, title);
  }
  t.notMatch(await page.locator('main').textContent(), /from Dawn/i, 'the second album is not named after the first');

  await go(page, '/liked');
  await press('Play');
  await press('Pause');
  await page.locator('main select').selectOption('title');
  await press('Play');
  await shows(page, 'Alder');
  await page.locator('.playing-song').click({ button: 'right' });
  await t.resolves(page.getByRole('menuitem', { name: 'Start radio' }).waitFor(), "the player has its song's menu");
});
