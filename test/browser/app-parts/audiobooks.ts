// An audiobook that was begun in a music app, and continues in the web app.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { flac } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { heardTo, shows } from './visitor.ts';

appTest('an audiobook shows the time left, continues in its chapter, and is bookmarked on pause', async (t, watch) => {
  const where = await home(t);
  for (const track of [1, 2]) {
    const tags = { title: `Chapter ${track}`, track, artist: 'Ida Wren', album: 'Tide', genre: 'Audiobook' };
    await writeFile(
      join(where.music, `${track}.flac`),
      flac({ seconds: 150, frequency: 300 + track, audible: true, tags }),
    );
  }
  const peer = await settledPeer(t, where);
  const anna = new Listener(peer.httpUrl, where);
  const [, second] = await anna.album('Tide', 2);
  const page = await watch.visit(`${peer.httpUrl}/albums/${second?.albumId}`, { name: 'Anna' });
  const row = page.locator('.chapter', { hasText: 'Chapter 2' });
  await row.waitFor();

  await (await MusicApp.of(peer)).ask('createBookmark', { id: `so-${second?.id}`, position: 60_000 });
  await row.getByText('2 min left').waitFor();
  await page.locator('.actions').getByRole('button', { name: 'Continue', exact: true }).click();
  await shows(page, 'Chapter 2');
  await heardTo(page, 62);
  await page.locator('.actions').getByRole('button', { name: 'Pause' }).click();
  const hasMoved = async (): Promise<boolean> =>
    (await anna.get('bookmarks?profile=Anna')).bookmarks[0].resumeMs > 61_000;
  t.same(...(await eventually(hasMoved, true)));
});
