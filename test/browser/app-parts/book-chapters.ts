// The chapters of a book in several files, on its page and in the player, at home and away.
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { chapteredBook } from '../../fixtures/music/book-shelf.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { isNear, press, showsChapter } from './book-listener.ts';
import { labels } from './labels.ts';
import { titlesBecome, UNREACHABLE, type Watch } from './visitor.ts';

const rows = (page: Page): Promise<string[]> => page.locator('.chapter b').allTextContents();
const row = (page: Page, title: string) => page.locator('.chapter', { hasText: title });

async function openBook(t: Test, watch: Watch, parts: readonly string[][], chapterMs: number) {
  const where = await home(t);
  await fill(where.music, await chapteredBook('Seasons', parts, chapterMs));
  const peer = await settledPeer(t, where);
  const [part] = await new Listener(peer.httpUrl, where).album('Seasons', parts.length, 'mp3');
  return { peer, page: await watch.visit(`${peer.httpUrl}/albums/${part?.albumId}`, { name: 'Anna' }) };
}

appTest("a book's page and the player have the chapters of all its files, also away from home", async (t, watch) => {
  const { peer, page } = await openBook(t, watch, [['Thaw', 'Flood', 'Rest'], ['Frost', 'Rest'], []], 40_000);
  const first = ['Thaw', 'Flood', 'Rest'].map((title) => `Part 1 · ${title}`);
  const titles = [...first, 'Part 2 · Frost', 'Part 2 · Rest', 'Seasons 3'];
  await titlesBecome(() => rows(page), titles);
  t.match(await page.locator('.by').textContent(), '6 chapters');

  await row(page, 'Flood').click();
  await isNear(page, 40);
  await row(page, 'Part 2 · Rest').click();
  await page.locator('.playing-song').getByText('Seasons 2').waitFor();
  await isNear(page, 40);
  await row(page, 'Frost').getByText('Finished').waitFor();
  await row(page, 'Thaw').getByText('Finished').waitFor();
  t.notMatch(await row(page, 'Part 1 · Rest').textContent(), 'Finished', 'a skipped chapter is not finished');
  await page.locator('.actions').getByRole('button', { name: 'Pause' }).click();

  await page.locator('.player a[href="/playing"]').first().click();
  const list = page.getByRole('region', { name: labels.player.chapters });
  const isAt = (title: string) => list.locator('[aria-current]', { hasText: title }).waitFor();
  await isAt('Part 2 · Rest');
  t.match(await list.getByRole('button').allTextContents(), titles);
  await list.getByRole('button', { name: 'Frost' }).click();
  await isAt('Frost');
  await press(page, labels.player.back);
  await isAt('Part 1 · Rest');
  await list.getByRole('button', { name: 'Seasons 3' }).click();
  await isAt('Seasons 3');

  await page.goBack();
  await page.getByRole('button', { name: labels.downloads.download, exact: true }).first().click();
  await page.locator('.actions').getByLabel(labels.common.downloaded, { exact: true }).first().waitFor();
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  watch.expect(UNREACHABLE);
  await peer.stop();
  await page.reload();
  await titlesBecome(() => rows(page), titles);
  await row(page, 'Flood').click();
  await showsChapter(page, 'Flood');
});

appTest('a book with too many chapters says so', async (t, watch) => {
  const { page } = await openBook(t, watch, [Array.from({ length: 603 }, (_, i) => `Day ${i + 1}`)], 100);
  await page.getByText('the list leaves out 3 chapters').waitFor();
  t.match(await page.locator('.by').textContent(), '600 chapters');
});
