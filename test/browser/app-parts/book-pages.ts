// Listening to books and podcasts from their pages, and the library's lists with books in them.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { partsOf, podcast } from '../../fixtures/music/book-shelf.ts';
import { MARKS } from '../../fixtures/music/chapters.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { navigateTo, Phone } from '../away-parts/phone.ts';
import { toneHouse } from '../away-parts/phone-music.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { chooseSpeed } from './book-listener.ts';
import { heardTo, shows, titlesBecome } from './visitor.ts';

const go = (page: Page, path: string): Promise<unknown> => page.evaluate(navigateTo(path));
const row = (page: Page, title: string) => page.locator('.chapter', { has: page.getByText(title, { exact: true }) });
const action = (page: Page, name: string | RegExp) => page.locator('.actions').getByRole('button', { name });
const tilesBecome = (page: Page, names: readonly string[]): Promise<unknown> =>
  titlesBecome(() => page.locator('main .tile h3').allTextContents(), names);

appTest('a one-file M4B lists its chapters, and follows playback through them', async (t, watch) => {
  if (spawnSync('ffmpeg', ['-version']).error) return void t.pass('ffmpeg is not installed', { skip: true });
  const where = await home(t);
  const chapters = MARKS.map(
    ({ startMs, title }) => `[CHAPTER]\nTIMEBASE=1/1000\nSTART=${startMs}\nEND=${startMs + 60_000}\ntitle=${title}\n`,
  );
  const input = `;FFMETADATA1\ntitle=Dome\nalbum=Dome\nartist=Ida Wren\n${chapters.join('')}`;
  const options = '-v error -f lavfi -i anullsrc=r=22050:cl=mono:d=180 -f ffmetadata -i - -map 0 -map_metadata 1';
  execFileSync('ffmpeg', [...options.split(' '), join(where.music, 'Dome.m4b')], { input });
  const peer = await settledPeer(t, where);
  await new Listener(peer.httpUrl, where).album('Dome', 1, 'm4a');

  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna' });
  await page.getByRole('heading', { name: 'Books' }).waitFor();
  await page.locator('.tile a', { hasText: 'Dome' }).click();
  await row(page, 'Yonder Hill').click();
  await heardTo(page, 61);
  t.match(await page.locator('.by').textContent(), 'Ida Wren · 3 chapters, 3 minutes');
  t.match(await page.locator('.chapter').allTextContents(), [/Gate.*Finished/, /Hill.*1 min left/, /Bay.*1 minute/]);
  t.equal(await action(page, 'Shuffle').count(), 0);

  await action(page, 'Pause').click();
  await page.getByText('2 min left').waitFor();
  await chooseSpeed(page, 2);
  await page.locator('.book-progress').getByText('1 min left').waitFor();
  await action(page, 'Continue').click();

  await page.locator('.player .seek input').fill('119');
  await page.locator('.chapter[aria-current=true]', { hasText: 'Willow Bay' }).waitFor();
  await action(page, 'Pause').click();
  await action(page, 'Continue').waitFor();
  t.strictSame(await faultsOf(page), []);

  // A long press opens the same menu as on any other song.
  await row(page, 'Yonder Hill').dispatchEvent('pointerdown', { pointerType: 'touch' });
  await page.getByRole('menuitem', { name: 'Add to playlist' }).press('Escape');

  await go(page, '/');
  await page.locator('.go-on', { hasText: 'Dome' }).getByText('1 min left').waitFor();
  await go(page, '/search?q=wren');
  await page.locator('main a[href^="/artists/"]').first().click();
  await page.getByText('1 book').waitFor();
  await tilesBecome(page, ['Dome']);
});

appTest('a book of 40 files and a podcast show what is finished, and continue where they stopped', async (t, watch) => {
  const where = await home(t);
  const seconds = Array.from({ length: 40 }, (_, i) => i + 1);
  await fill(where.music, await partsOf({ album: 'Tide', artist: 'Ida Wren', seconds, frequency: 300 }));
  await fill(where.music, await podcast());
  const peer = await settledPeer(t, where);
  const anna = new Listener(peer.httpUrl, where);
  const [part] = await anna.album('Tide', 40, 'mp3');
  const [, knives] = await anna.album('Kitchen Science', 3, 'mp3');
  await anna.act('bookmarks', { places: [{ song: knives?.id, positionMs: 50_000 }] });

  const page = await watch.visit(`${peer.httpUrl}/albums/${part?.albumId}`, { name: 'Anna' });
  await row(page, 'Part 37').click();
  await heardTo(page, 1);
  await page.locator('.player .seek input').fill('35');
  await row(page, 'Part 37').getByText('Finished').waitFor();
  t.notMatch(await row(page, 'Part 36').textContent(), 'Finished');
  await row(page, 'Part 39').click();
  await page.locator('.book-progress', { hasText: /1 min left.*Part 39/ }).waitFor();
  await action(page, 'Pause').click();
  t.strictSame(await faultsOf(page), []);

  await go(page, `/albums/${knives?.albumId}`);
  await row(page, 'Salt').waitFor();
  t.match(await page.locator('.chapter').allTextContents(), [
    /Eggs.*Mar 14, 2026 · 2 minutes/,
    /Knives.*Feb 9, 2026 · 1 min left/,
    /Salt.*Jan 5, 2026/,
  ]);
  await row(page, 'Knives').click();
  await shows(page, 'Knives');
  await heardTo(page, 51);
  await action(page, 'Pause').click();

  await go(page, '/books?order=artist');
  await tilesBecome(page, ['Kitchen Science', 'Tide']);
  t.strictSame(await faultsOf(page), []);
  await page.locator('.tile a', { hasText: 'Kitchen Science' }).click();
  await action(page, /^More/).click();
  await page.getByRole('menuitem', { name: 'Edit info' }).waitFor();
  await page.getByRole('menuitem', { name: 'Mark as finished' }).click();
  await action(page, 'Play again').waitFor();
  await go(page, '/books?order=name');
  await tilesBecome(page, ['Tide', 'Kitchen Science']);
  t.match(await page.locator('.tile p').allTextContents(), ['1 min left', 'Finished']);
});

appTest('away from home, a downloaded book is listed with its progress, and plays from its page', async (t) => {
  const book = { name: 'Tide', artist: 'Ida Wren', genre: 'Audiobook', songs: { Ebb: 30, Flow: 31 } };
  const house = await toneHouse(t, [book]);
  const phone = await Phone.start(t, house);
  const { page } = phone;
  await phone.download(house.albumPath('Tide'));
  phone.link.set('refuse');
  await page.locator('.no-answer.calm').waitFor();

  await row(page, 'Ebb').getByRole('button', { name: /^More/ }).tap();
  await page.getByRole('menuitem', { name: 'Mark as finished' }).tap();
  await row(page, 'Ebb').getByText('Finished').waitFor();
  await action(page, 'Continue').tap();
  await phone.hears('Flow');
  await row(page, 'Ebb').tap();
  await phone.hears('Ebb');

  await phone.go('/books');
  await page.locator('.tile', { hasText: /Tide.*1 min left/ }).waitFor();
  t.strictSame(phone.errors, []);
});

appTest('Albums and Artists leave books out', async (t, watch) => {
  const files = {
    ...(await partsOf({ album: 'Tide', artist: 'Ida Wren', seconds: [1, 2], frequency: 300 })),
    ...(await partsOf({ album: 'Live', artist: 'Kit', genre: 'Folk', seconds: [3], frequency: 300 })),
  };
  const where = await home(t);
  await fill(where.music, files);
  const peer = await settledPeer(t, where);
  await eventually(async () => (await new Listener(peer.httpUrl, where).get('songs')).total, 3);

  const page = await watch.visit(`${peer.httpUrl}/artists`, { name: 'Anna' });
  await tilesBecome(page, ['Kit']);
  await page.getByRole('link', { name: 'Albums', exact: true }).click();
  await tilesBecome(page, ['Live']);
  await page.getByRole('link', { name: 'Books', exact: true }).click();
  await tilesBecome(page, ['Tide']);
});
