// A book's speed, jumps and end as several devices show them, after a reload and away from home.
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { partsOf } from '../../fixtures/music/book-shelf.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { navigateTo, Phone } from '../away-parts/phone.ts';
import { toneHouse } from '../away-parts/phone-music.ts';
import { appTest } from './app-test.ts';
import * as book from './book-listener.ts';
import { labels } from './labels.ts';
import { heardTo, shows, type Watch } from './visitor.ts';

const { common, player } = labels;

/** Tide lasts about 19 minutes in two parts. */
async function twoBooks(t: Test, watch: Watch) {
  const where = await home(t);
  await fill(where.music, await partsOf({ album: 'Tide', artist: 'Ida', seconds: [539, 541], frequency: 300 }));
  await fill(where.music, await partsOf({ album: 'Dunes', artist: 'Ida', seconds: [715], frequency: 400 }));
  const peer = await settledPeer(t, where);
  const anna = new Listener(peer.httpUrl, where);
  const tide = await anna.album('Tide', 2, 'mp3');
  const [dunes] = await anna.album('Dunes', 1, 'mp3');

  async function open(path: string): Promise<Page> {
    const page = await watch.open();
    await book.observe(page);
    await watch.visit(`${peer.httpUrl}${path}`, { name: 'Anna', page });
    return page;
  }
  return { anna, tide, open, tidePath: `/albums/${tide[0]?.albumId}`, dunesPath: `/albums/${dunes?.albumId}` };
}

const jumped = (page: Page, time: string, part: string) => page.getByText(player.jumpedFrom(time, part)).waitFor();
const undo = (page: Page): Promise<void> => page.locator('.toast').getByRole('button', { name: common.undo }).click();
const isInPart = (page: Page, part: string) => page.locator('.book-progress', { hasText: part }).waitFor();
const hasLeft = (page: Page, minutes: number) =>
  page.locator('main').getByText(`${minutes} min left`, { exact: true }).first().waitFor();

appTest('the time left follows the speed of the book on every device', async (t, watch) => {
  const { anna, open, tidePath } = await twoBooks(t, watch);
  const first = await open(tidePath);
  await book.playAlbum(first);
  await heardTo(first, 1);
  await book.chooseSpeed(first, 1.5);
  await book.seekTo(first, 20);
  await book.press(first, common.pause);
  await hasLeft(first, 12);

  const second = await open(tidePath);
  await hasLeft(second, 12);
  await first.goto('about:blank');
  await book.playAlbum(second);
  await book.elementPlaysAt(second, 1.5);
  await book.chooseSpeed(second, 2);
  await book.press(second, common.pause);
  const isPaused = ([queue]: any[]): boolean => queue.chosenSpeed === 2 && !queue.playing;
  await until('the second device has paused', () => anna.get('queues'), isPaused);
  await second.close();

  await first.goBack();
  await hasLeft(first, 9);
  await book.press(first, common.play);
  await book.elementPlaysAt(first, 2);

  // A queue whose device has changed is not renewed, and doesn't advance at its speed.
  const [{ id }] = await anna.get('queues');
  await anna.post(`queues/Anna/${id}`, { playing: false, devices: ['d'.repeat(32)] });
  await first.reload();
  await book.showsSpeed(first, 2);
  await hasLeft(first, 9);
});

appTest("a music app's jump names its part, can be undone twice, and ends with its book", async (t, watch) => {
  const { anna, tide, open, tidePath, dunesPath } = await twoBooks(t, watch);
  const saveElsewhere = (part: number, positionMs: number) =>
    anna.post('bookmarks', { profile: 'Anna', places: [{ song: tide[part]?.id, positionMs }] });
  await saveElsewhere(0, 123_000);
  const page = await open(tidePath);
  await isInPart(page, 'Part 1');

  await saveElsewhere(1, 200_000);
  await jumped(page, '2:03', 'Tide · Part 1');
  await undo(page);
  await isInPart(page, 'Part 1');
  await jumped(page, '3:20', 'Tide · Part 2');
  await undo(page);
  await isInPart(page, 'Part 2');
  await jumped(page, '2:03', 'Tide · Part 1');

  await page.evaluate(navigateTo(dunesPath));
  await page.getByRole('heading', { name: 'Dunes', level: 1 }).waitFor();
  await book.playAlbum(page);
  await shows(page, 'Part 1');
  t.equal(await page.locator('.toast').count(), 0);

  await heardTo(page, 1);
  await page.reload();
  await page.evaluate(navigateTo(tidePath));
  await isInPart(page, 'Part 2');
  await book.playAlbum(page);
  await heardTo(page, 201);
  await book.press(page, common.pause);
  t.equal(await page.locator('.toast').count(), 0, 'it is not offered again after a reload');
});

appTest('a finished book leaves Home, here and on another device', async (t, watch) => {
  const { tide, open, tidePath } = await twoBooks(t, watch);
  const page = await open(tidePath);
  await page.locator('.chapter', { hasText: 'Part 2' }).click();
  await heardTo(page, 1);
  await book.press(page, common.pause);
  await page.evaluate(navigateTo('/'));
  const pages = [page, await open('/')];
  for (const one of pages) await one.locator('.go-on').waitFor();

  await book.seekTo(page, Math.floor(tide[1]!.durationMs / 1_000) - 3);
  await book.press(page, common.play);
  for (const one of pages) await one.locator('.go-on').waitFor({ state: 'detached' });

  // The second page may only have stopped offering it because it now shows that queue.
  const later = await open(tidePath);
  await later.locator('.book-progress', { hasText: common.finished }).waitFor();
  await later.evaluate(navigateTo('/'));
  await later.getByRole('heading', { name: 'Recently played' }).waitFor();
  await later.locator('.go-on').waitFor({ state: 'detached' });
});

appTest('away from home, a jump is undone twice, and a finished book shows as such', async (t) => {
  const songs = { Ebb: 120, Flow: 120, Neap: 120, Bore: 120 };
  const house = await toneHouse(t, [{ name: 'Tide', artist: 'Ida', genre: 'Audiobook', songs }]);
  const phone = await Phone.start(t, house);
  const { page } = phone;
  const pick = async (title: string): Promise<void> => {
    await page.locator('.chapter', { hasText: title }).tap();
    await phone.hears(title);
  };
  await phone.download(house.albumPath('Tide'));
  await pick('Ebb');
  phone.link.set('refuse');
  await page.locator('.no-answer.calm').waitFor();

  await pick('Bore');
  for (const title of ['Ebb', 'Bore']) {
    await page.getByText(new RegExp(`^Jumped from .* in ${title}$`)).waitFor();
    await undo(page);
    await phone.hears(title);
  }
  await phone.tap('Pause');

  await phone.tap('More options for Tide');
  await page.getByRole('menuitem', { name: 'Mark as finished' }).tap();
  await page.locator('.book-progress', { hasText: common.finished }).waitFor();
  await phone.restart();
  await phone.go('/downloads');
  await phone.page.locator('.downloads li', { hasText: common.finished }).waitFor();
  await phone.go('/');
  await phone.page.locator('.downloads').waitFor({ state: 'detached' });
  t.equal(await phone.page.locator('.go-on').count(), 0);
  t.strictSame(phone.errors, []);
});
