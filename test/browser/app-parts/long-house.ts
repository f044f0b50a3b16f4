// A machine with more songs than any test could write down. They are made up as the page asks for them.
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tap';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { SAMPLE_TUNE } from '../../../lib/music/wav.ts';
import { generatedSource } from '../../../peer/streaming/generated.ts';
import { numberedSongs, startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { replaceAudio } from '../../fixtures/parts/memory-source.ts';
import { replace } from '../../fixtures/replace.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { touch } from './finger.ts';
import { COVER } from './house.ts';
import { becomesTrue, drawn, hold, PHONE } from './visitor.ts';

const coverOf = (index: number): string => contentId(`cover ${index}`);

async function longHouse(t: Test, total: number, { hasCovers = false } = {}): Promise<{ readonly url: string }> {
  const { peer, core } = await startLonePeer(t, { songs: numberedSongs(60) });
  // The real files would end before a test could see them playing.
  replaceAudio(t, core, generatedSource(SAMPLE_TUNE));
  const songs = await songsOf(peer);
  const songAt = (index: number) => ({
    ...songs[index % songs.length]!,
    ...(index >= songs.length && { id: contentId<SongId>(`${index}`), recordingId: contentId<SongId>(`${index}`) }),
    ...(hasCovers && { cover: coverOf(index) }),
    title: `Song ${index + 1}`,
    durationMs: 20_000,
    plays: 0,
  });
  const { songList } = await core.session();
  replace(t, songList, 'page', async (_query, { offset, limit }) => {
    const count = Math.max(0, Math.min(limit, total - offset));
    const some = Array.from({ length: count }, (_, i) => songAt(offset + i));
    return { total, durationMs: total, version: 1, songs: LazyList.from(some) };
  });
  replace(t, songList, 'letters', async () => ({ version: 1, letters: [] }));
  return { url: peer.httpUrl };
}

appTest('a hundred thousand songs scroll to the end, with a few dozen rows in the page', async (t, watch) => {
  const long = await longHouse(t, 100_000);
  const page = await watch.visit(`${long.url}/songs`);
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

const ROWS = "[...document.querySelectorAll('.song')]";
const rowAt = (page: Page, index: number): Locator => page.locator(`.song[data-index="${index}"]`);
const scrollToRow = (page: Page, index: number): Promise<unknown> =>
  page.evaluate(`scrollBy(0, document.querySelector('.long-list').getBoundingClientRect().top +
    ${index + 0.25} * ${ROWS}[0].offsetHeight)`);

async function showRow(page: Page, index: number): Promise<void> {
  await scrollToRow(page, index);
  await rowAt(page, index).waitFor();
  await drawn(page);
  await page.locator('.song[aria-busy]').first().waitFor({ state: 'detached' });
  await drawn(page);
}

appTest('rows are reused, and are read and tabbed through in the order on the screen', async (t, watch) => {
  const page = await watch.visit(`${(await longHouse(t, 100_000)).url}/songs`);
  await rowAt(page, 0).waitFor();
  await showRow(page, 500);
  await page.evaluate(`void (window.known = new Set(document.querySelectorAll('.song-title')))`);
  for (const index of [507, 547, 530, 70_000, 69_990]) {
    await showRow(page, index);
    const created = await page.evaluate<number>(
      `${ROWS}.filter((row) => !known.has(row.querySelector('.song-title'))).length`,
    );
    t.equal(created, 0, `no row is created at ${index}`);
    const isInOrder = await page.evaluate(`${ROWS}.every((row, i, [first]) =>
      row.offsetTop === i * first.offsetHeight && Number(row.ariaRowIndex) === Number(first.ariaRowIndex) + i &&
      row.querySelector('.song-title').textContent === 'Song ' + row.ariaRowIndex)`);
    t.ok(isInOrder, `the rows are in order at ${index}`);
  }

  // Safari has no moveBefore, which keeps the focus in an element that moves.
  await page.evaluate('delete Element.prototype.moveBefore');
  const focused = (): Promise<unknown> => page.evaluate("document.activeElement.closest('.song')?.dataset.index");
  await rowAt(page, 70_005).focus();
  await showRow(page, 70_012);
  t.equal(await focused(), '70005', 'a row keeps the focus while most others are replaced');
  await showRow(page, 70_000);
  await page.keyboard.press('ArrowDown');
  await becomesTrue(
    page,
    `document.querySelector('.song button[tabindex="0"]').closest('[data-index="70006"]') !== null`,
  );
  const lefts: number[] = [];
  while ((await focused()) === '70006') {
    lefts.push(await page.evaluate<number>('document.activeElement.getBoundingClientRect().left'));
    await page.keyboard.press('Tab');
  }
  t.ok(lefts.length > 3);
  t.strictSame(
    lefts,
    [...lefts].sort((a, b) => a - b),
    'Tab goes from left to right',
  );
  t.equal(await focused(), undefined, 'Tab then leaves the list');
});

appTest('a reused row keeps nothing of its previous song', async (t, watch) => {
  const page = await watch.open({ ...PHONE, reducedMotion: 'no-preference' });
  await page.route('**/api/covers/*', (route) => route.fulfill({ body: COVER, contentType: 'image/png' }));
  await watch.visit(`${(await longHouse(t, 100_000, { hasCovers: true })).url}/songs`, { name: 'Anna', page });
  const marked = page.locator(`.song:is(:focus-within, [aria-selected=true], [data-swiping], [style*=translate]),
    .song :is([aria-pressed=true], .swipe-hint):visible`);
  await rowAt(page, 2).locator('.love').click();
  await rowAt(page, 2).locator('.love[aria-pressed=true]').waitFor();
  await rowAt(page, 3).locator('.song-title').click();
  await showRow(page, 1_000);
  t.equal(await marked.count(), 0, 'the focus, selection and like stay behind');
  await showRow(page, 0);
  t.equal(await marked.count(), 2, 'the selection and like return with their songs');

  await page.evaluate(`window.fades = 0;
    addEventListener('transitionrun', ({ target }) => (fades += target.matches('.love')))`);
  const sendSongs = await hold(page, '**/api/songs?*');
  await scrollToRow(page, 2_000);
  await page.locator('.song[aria-rowindex="2001"][aria-busy]').waitFor();
  t.equal(await page.locator('.song :visible:not(.waiting), .song[tabindex]').count(), 0, 'loading rows are blank');
  t.equal(await marked.count(), 0);
  await page.evaluate(`void (window.pictures = [...document.querySelectorAll('.song img')])`);
  sendSongs();
  await showRow(page, 2_000);
  t.match(await rowAt(page, 2_000).locator('img').getAttribute('src'), coverOf(2_000));
  t.ok(await page.evaluate('pictures.every((picture) => !picture.isConnected)'), 'no previous cover remains');
  t.equal(await page.evaluate('fades'), 0, 'no heart fades');

  await rowAt(page, 2_004)
    .getByRole('button', { name: /^More options/ })
    .click();
  await showRow(page, 1_000);
  await page.getByRole('menu', { name: 'Song 2005' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  t.equal(await marked.count(), 0, "closing a menu doesn't focus another song");

  await page.reload();
  await page.locator('.song[data-index]').first().waitFor();
  await showRow(page, 0);
  await rowAt(page, 4).locator('.song-title').hover();
  await page.mouse.down();
  await page.mouse.move(150, 400);
  await showRow(page, 1_000);
  t.equal(await page.locator('.dragged').textContent(), 'Song 5', 'a drag keeps its song');
  t.equal(await marked.count(), 0);
  await page.mouse.up();

  const lift = await touch(rowAt(page, 1_004), [40, 0]);
  await page.locator('.song[data-swiping]').waitFor();
  await showRow(page, 2_000);
  t.equal(await marked.count(), 0, 'a swipe stays behind');
  await lift();
});
