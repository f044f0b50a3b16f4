// The player during a book: chapters, steps, Undo and speed, at home and away.
import { rename } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { fill, type Files } from '../../fixtures/backups/backup-disks.ts';
import { manyFileBook, MANY_FILE_BOOK, ONE_FILE_BOOK, oneFileBook, PARTS } from '../../fixtures/music/book-files.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import * as book from './book-listener.ts';
import { addAlbums, knowsSongs, SALT } from './house.ts';
import { labels } from './labels.ts';
import { becomesTrue, heardTo, secondOf, shows, UNREACHABLE, type Watch } from './visitor.ts';

const { player: words, common } = labels;

async function openBook(t: Test, watch: Watch, name: string, files: Files) {
  const where = await home(t);
  await fill(where.music, files);
  await addAlbums(where, [SALT]);
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, Object.keys(files).length + 3);

  const songs = await songsOf(peer);
  const pageOf = (album: string): string =>
    `${peer.httpUrl}/albums/${songs.find((song) => song.album === album)?.albumId}`;
  const page = await watch.open();
  await book.observe(page);
  await watch.visit(pageOf(name), { name: 'Anna', page });

  const api = new Listener(peer.httpUrl, where);
  const queueBecomes = (claim: string, holds: (queue: any) => boolean): Promise<unknown> =>
    until(claim, async () => (await api.get('queues'))[0] ?? {}, holds);
  return { peer, where, api, page, pageOf, queueBecomes };
}

const undo = (page: Page): Promise<void> => page.locator('.toast').getByRole('button', { name: common.undo }).click();

async function stopsAfterChapter(t: Test, page: Page): Promise<void> {
  const timer = (pressed: boolean) => page.getByRole('button', { name: words.sleep, pressed }).first();
  await book.seekTo(page, 200);
  await timer(false).click();
  await page.getByRole('menuitem', { name: words.afterChapter }).click();
  await timer(true).waitFor();

  await book.seekTo(page, 957);
  await timer(false).waitFor();
  await book.elementPlaysAt(page);
  await book.showsChapter(page, 'Landfall');
  t.equal(await secondOf(page), 960);
}

appTest('a book in one file', async (t, watch) => {
  const { peer, api, page, pageOf, queueBecomes } = await openBook(t, watch, ONE_FILE_BOOK, await oneFileBook(t));
  await book.playAlbum(page);
  await book.showsChapter(page, 'The Harbour');

  await t.test('Previous and Next move by chapter, also on the lock screen, and the steps by seconds', async (t) => {
    await book.press(page, words.next);
    await book.showsChapter(page, 'Open Water');
    await book.press(page, common.pause);
    await book.seekTo(page, 600);
    await book.press(page, words.stepForward(30));
    await book.press(page, words.stepBack(15));
    t.equal(await secondOf(page), 615);

    await book.press(page, words.back);
    t.equal(await secondOf(page), 480);
    await page.evaluate('lockScreen.nexttrack()');
    await book.showsChapter(page, 'Landfall');
    await page.evaluate('lockScreen.previoustrack()');
    await book.showsChapter(page, 'Open Water');
  });

  await t.test('Undo restores the place that was listened to, and its bookmark', async (t) => {
    const bookmark = async (): Promise<number> => (await api.get('bookmarks?profile=Anna')).bookmarks[0]?.resumeMs;
    const bookmarkBecomes = (second: number): Promise<unknown> =>
      until(`the bookmark is at second ${second}`, bookmark, (ms) => ms === second * 1_000);
    // The steps so far count as one search, until something has been listened to.
    await book.seekTo(page, 150);
    await bookmarkBecomes(150);
    const [{ song }] = await api.get('queues');
    // The page reads the bookmarks late, so it first takes the next jumps for a part of that search.
    const late = Promise.withResolvers<void>();
    await page.route('**/api/bookmarks?*', (route) => late.promise.then(() => route.continue()));
    await api.post('bookmarks', { profile: 'Anna', places: [{ song: song.id, positionMs: 200_000 }] });
    await book.isNear(page, 200);

    await book.seekTo(page, 900);
    await book.seekTo(page, 1_200);
    await bookmarkBecomes(1_200);
    await page.getByText(words.jumpedFrom('0:00', ONE_FILE_BOOK)).waitFor();
    late.resolve();
    await page.getByText(words.jumpedFrom('3:20', ONE_FILE_BOOK)).waitFor();
    await undo(page);
    t.equal(await secondOf(page), 200);
    await bookmarkBecomes(200);
  });

  await t.test('a speed applies to the sound, the queue, the lock screen and the time left', async (t) => {
    await book.chooseSpeed(page, 2);
    t.equal(await page.locator('.player .time-left').textContent(), '−10:20');
    t.equal(await secondOf(page), 200);

    await book.press(page, common.play);
    await book.elementPlaysAt(page, 2);
    await queueBecomes('the queue has the speed', ({ speed, playing }) => speed === 2 && playing);
    t.equal(await page.evaluate('lockScreen.rate'), 2);
  });

  await t.test('the sleep timer stops at the end of the chapter that a seek leads to', async (t) => {
    await stopsAfterChapter(t, page);
    await queueBecomes('the queue has stopped', ({ playing, sleep }) => !playing && sleep === null);
    await book.seekTo(page, 200);
    await book.press(page, common.play);
    await book.elementPlaysAt(page, 2);
  });

  await t.test('a second device changes the speed, and takes the book over at that speed', async () => {
    const other = await watch.open();
    await book.observe(other);
    await watch.visit(peer.httpUrl, { name: 'Anna', page: other });
    await book.showsSpeed(other, 2);
    await book.chooseSpeed(other, 1.5);
    await book.elementPlaysAt(page, 1.5);

    await other.getByRole('button', { name: labels.home.playHere }).click();
    await book.elementPlaysAt(other, 1.5);
    await book.elementPlaysAt(page);
    await book.isNear(page, await secondOf(other));

    const [queue] = await api.get('queues');
    await api.post(`queues/Anna/${queue.id}`, { devices: [queue.id, ...queue.devices] });
    await book.showsSpeed(page, 1);
    await page.getByRole('button', { name: words.speed }).click();
    await page.getByText(words.noSpeedInGroup).waitFor();

    await api.post(`queues/Anna/${queue.id}`, { devices: [queue.id] });
    await other.close();
    await book.elementPlaysAt(page, 1.5);
  });

  const moveWallClock = () => page.evaluate('{ const now = Date.now; Date.now = () => now() + 3_600_000; }');

  await t.test('after the device has slept, the book is paused where it was heard', async () => {
    // The page compares its clock with the computer's when playback starts, which must see the true time.
    await heardTo(page, (await secondOf(page)) + 2);
    const heard = await secondOf(page);
    // Every answer is changed, since the page may still be timing the group that it has just left.
    await page.route('**/api/time', async (route) => {
      const time = await api.get('time');
      await route.fulfill({ json: { ...time, steadyMs: time.steadyMs + 3_600_000 } });
    });
    await moveWallClock();
    await queueBecomes('the queue is paused', ({ playing }) => !playing);
    await page.unrouteAll({ behavior: 'wait' });
    await book.elementPlaysAt(page);
    // The computer's own clock hasn't moved, so it prefers the place that was stored a few seconds ago.
    await book.isNear(page, heard - 5);
  });

  await t.test('the book plays on after the clock is corrected', async () => {
    await book.press(page, common.play);
    await heardTo(page, (await secondOf(page)) + 1);
    await moveWallClock();
    await heardTo(page, (await secondOf(page)) + 3);
  });

  await t.test('music plays at normal speed through Web Audio', async (t) => {
    await page.goto(pageOf(SALT.name));
    await book.playAlbum(page);
    await shows(page, 'Low Tide');
    await heardTo(page, 1);
    await book.elementPlaysAt(page);
    t.equal(await page.evaluate('lockScreen.rate'), 1);
    t.equal(await page.getByRole('button', { name: words.speed }).count(), 0);
  });

  await t.test('away from home, a book that was downloaded without chapters has them, and its speed', async () => {
    await page.goto(pageOf(ONE_FILE_BOOK));
    await page.getByRole('button', { name: labels.downloads.download, exact: true }).first().click();
    await becomesTrue(page, inDownloads('readonly', "count(IDBKeyRange.bound(['audio'], ['chapters', []]))", '=== 2'));
    await page.evaluate(inDownloads('readwrite', "delete(IDBKeyRange.bound(['chapters'], ['chapters', []]))"));
    await page.reload();
    await becomesTrue(page, inDownloads('readonly', "count(IDBKeyRange.bound(['chapters'], ['chapters', []]))"));
    await page.getByLabel(common.downloaded, { exact: true }).first().waitFor();

    watch.expect(UNREACHABLE);
    await peer.stop();
    await book.playAlbum(page);
    await book.showsChapter(page, 'The Harbour');
    await book.elementPlaysAt(page, 1.5);
    await book.press(page, words.next);
    await book.showsChapter(page, 'Open Water');
    await book.chooseSpeed(page, 0.75);
    await book.elementPlaysAt(page, 0.75);
  });

  await t.test('away from home, the sleep timer stops at the end of the chapter', async (t) => {
    await stopsAfterChapter(t, page);
  });
});

/** An expression that makes a request to the page's store of downloads. */
const inDownloads = (mode: string, request: string, comparison = ''): string => `(async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const found = (await indexedDB.databases()).find(({ name }) => name.startsWith('downloads/'));
  const database = found && (await done(indexedDB.open(found.name)));
  return database && (await done(database.transaction('downloads', '${mode}').objectStore('downloads').${request})) ${comparison};
})()`;

appTest(`a book of ${PARTS} files moves by file, steps across files, and undoes a run of taps`, async (t, watch) => {
  const { page, queueBecomes } = await openBook(t, watch, MANY_FILE_BOOK, await manyFileBook());
  const isAt = (title: string): Promise<void> =>
    page.locator('.playing-song').getByText(title, { exact: true }).waitFor();
  await book.playAlbum(page);
  await heardTo(page, 1);
  await book.press(page, common.pause);

  await book.seekTo(page, 20);
  await book.press(page, words.stepForward(30));
  await isAt('Night 2');
  await book.press(page, words.stepBack(15));
  await isAt('Night 1');
  t.equal(await secondOf(page), 35);
  await queueBecomes('the book is still paused', ({ index, playing }) => index === 0 && !playing);
  t.equal(await page.locator('.toast').count(), 0);

  for (let taps = 0; taps < 10; taps++) await page.keyboard.press('Shift+ArrowRight');
  await isAt('Night 11');
  await undo(page);
  await isAt('Night 1');
  await queueBecomes('the queue is back', ({ index, positionMs }) => index === 0 && positionMs < 20_000);
});

appTest('a book whose disk is unplugged stays at its place', async (t, watch) => {
  const { page, api, where } = await openBook(t, watch, MANY_FILE_BOOK, await manyFileBook());
  const [, , third] = (await api.get(`albums/${page.url().split('/').at(-1)}`)).tracks;
  await api.post('bookmarks', { profile: 'Anna', places: [{ song: third.id, positionMs: 20_000 }] });
  const resume = page.locator('main').getByRole('button', { name: labels.books.continue });
  await resume.waitFor();

  watch.expect(/status of (404|50\d)/);
  await rename(where.music, `${where.music}-unplugged`);
  await resume.click();
  await page.locator('.toast').waitFor();
  await page.locator('.player').getByRole('button', { name: common.play, exact: true }).waitFor();

  t.equal(await secondOf(page), 20);
  const isAtPlace = ([queue]: any[]): boolean => queue?.index === 2 && queue.positionMs === 20_000 && !queue.playing;
  await until('the queue stays there too', () => api.get('queues'), isAtPlace);
});
