// A machine with more songs than any test could write down. They are made up as the page asks for them.
import type { Test } from 'tap';
import { SAMPLE_TUNE } from '../../../lib/music/wav.ts';
import { generatedSource } from '../../../peer/streaming/generated.ts';
import { numberedSongs, startLonePeer } from '../../fixtures/lone-peer.ts';
import { replaceAudio } from '../../fixtures/memory-source.ts';
import { replace } from '../../fixtures/replace.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { visit } from './visitor.ts';

async function longHouse(t: Test, total: number): Promise<{ readonly url: string }> {
  const { peer, core } = await startLonePeer(t, { songs: numberedSongs(60) });
  // The real files would end before a test could see them playing.
  replaceAudio(t, core, generatedSource(SAMPLE_TUNE));
  const songs = await songsOf(peer);
  const songAt = (index: number) => ({
    ...songs[index % songs.length]!,
    title: `Song ${index + 1}`,
    durationMs: 20_000,
    plays: 0,
  });
  const { songList } = await core.session();
  replace(t, songList, 'page', async (_query, { offset, limit }) => {
    const count = Math.max(0, Math.min(limit, total - offset));
    const some = Array.from({ length: count }, (_, i) => songAt(offset + i));
    return { total, durationMs: total, version: 1, songs: some };
  });
  replace(t, songList, 'letters', async () => ({ version: 1, letters: [] }));
  return { url: peer.httpUrl };
}

appTest('a hundred thousand songs scroll to the end, with a few dozen rows in the page', async (t, watch) => {
  const page = await watch.open();
  const long = await longHouse(t, 100_000);
  await visit(page, `${long.url}/songs`);
  const row = (number: number) => page.locator(`.song[aria-rowindex="${number}"][aria-selected]`);
  await row(2)
    .getByRole('button', { name: /^More options for/ })
    .click();
  await page.getByRole('menuitem', { name: 'Play next' }).waitFor();
  await page.keyboard.press('Escape');
  await row(1).locator('.song-title').click();
  await row(4)
    .locator('.song-title')
    .click({ modifiers: ['Shift'] });
  const tools = page.getByRole('toolbar', { name: 'Actions for 4 songs' });
  await tools.getByRole('button', { name: 'Play next' }).click();
  await page.locator('.playing-song strong', { hasText: 'Song 1' }).waitFor();
  await page.evaluate('scrollTo(0, document.body.scrollHeight)');
  await row(100_000).waitFor();
  t.ok((await page.locator('.table-row').count()) < 80);
});
