// A new computer's page lists and plays through another computer until its own has fetched the house's data.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import type { PeerOptions } from '../../peer/core/options.ts';
import type { Peer } from '../../peer/peer.ts';
import { wav } from '../fixtures/audio.ts';
import { busyComputer, computer } from '../fixtures/computer.ts';
import { addBulk, holdFetches, untilJoining } from '../fixtures/houses/joining.ts';
import { interrupt } from '../fixtures/peer.ts';
import { asMachine, PASSWORD, privateHouse } from '../fixtures/private-house.ts';
import { settled } from '../fixtures/settled.ts';
import { home, type Home, tags } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import { labels } from './app-parts/labels.ts';
import { heardTo, secondOf, shows, UNREACHABLE } from './app-parts/visitor.ts';

/** A peer that only listens on loopback is not offered to pages. */
const REACHABLE = { http: { port: 0 } };
/** A page may ask its own computer before it has found a stand-in. */
const REFUSED_FOR_NOW = /status of 429/;

async function withSong(t: Test): Promise<Home> {
  const folders = await home(t);
  await writeFile(join(folders.music, 'Lantern.wav'), wav({ tags: tags('Lantern'), seconds: 90 }));
  return folders;
}

async function newComputer(t: Test, name: string, options?: Partial<PeerOptions>): Promise<Peer> {
  const { peer } = await busyComputer(t, name, undefined, { ...REACHABLE, ...options });
  await untilJoining(peer);
  return peer;
}

const bannerOf = (page: Page) => page.getByRole('status').filter({ hasText: /is fetching your library \(\d+%\)/ });

async function play(page: Page, title: string): Promise<void> {
  await page.locator('.song-title', { hasText: title }).dblclick();
  await shows(page, title);
  await heardTo(page, 1);
}

/** Waits until the page's own computer holds its event stream, and the song has played on from there. */
async function playsOnAtHome(page: Page, peer: Peer): Promise<void> {
  await bannerOf(page).waitFor({ state: 'detached' });
  await until('the page is a device of its own computer', () => peer.core.house.hasListeners(), Boolean);
  await heardTo(page, (await secondOf(page)) + 3);
}

appTest('the page plays through another computer, and goes back without interrupting the song', async (t, watch) => {
  const study = await computer(t, 'study', await withSong(t), REACHABLE);
  await addBulk(study.peer);
  const fetches = holdFetches(t);
  watch.expect(REFUSED_FOR_NOW);
  const hall = await newComputer(t, 'hall');

  const page = await watch.visit(hall.httpUrl, { loginLink: hall.loginLink() });
  await bannerOf(page).getByText(labels.frame.joiningMore('study')).waitFor();
  await page.getByText(labels.welcome.found(1)).waitFor();

  // The setup is about the new computer.
  await page.goto(`${hall.httpUrl}/house/this-computer#folders`);
  await page.getByRole('heading', { name: 'hall' }).first().waitFor();
  const [folder] = (await asMachine(hall, '/api/folders')).json as { label: string }[];
  await page
    .getByText(folder?.label as string)
    .first()
    .waitFor();

  await page.goto(`${hall.httpUrl}/songs`);
  await play(page, 'Lantern');
  await page.evaluate(`{
    const player = document.querySelector('.player');
    const buttons = () => [...player.querySelectorAll('button')].map((one) => one.ariaLabel);
    window.hasPaused = false;
    new MutationObserver(() => (hasPaused ||= !buttons().includes('Pause')))
      .observe(player, { attributes: true, childList: true, subtree: true });
  }`);

  fetches.release();
  await playsOnAtHome(page, hall);
  t.equal(await page.evaluate('hasPaused'), false);
});

appTest('in a private house, a person logs in through the other computer and stays logged in', async (t, watch) => {
  const folders = await withSong(t);
  const study = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, folders, REACHABLE);
  await asMachine(study, '/api/inbox', { path: folders.music });
  await addBulk(study);
  await settled(study);
  const fetches = holdFetches(t);
  watch.expect(REFUSED_FOR_NOW);
  const hall = await newComputer(t, 'hall', { networkKey: (await study.core.network.show()).code as string });

  const page = await watch.visit(`${hall.httpUrl}/songs`);
  await bannerOf(page).waitFor();
  await page.getByLabel(labels.login.name).fill('Ben');
  await page.getByLabel(labels.login.password).fill(PASSWORD);
  await page.getByRole('button', { name: labels.login.enter }).click();
  await play(page, 'Lantern');

  const login = await page.request.post(`${hall.httpUrl}/api/login`, { data: { name: 'Ben', password: PASSWORD } });
  t.equal(login.status(), 429, "the new computer, which may lack a person's limit, lets nobody in");

  await page.getByRole('link', { name: 'Albums' }).first().click();
  await page.getByRole('link', { name: 'Upload music' }).first().click();
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose files' }).click();
  const piece = page.waitForResponse((one) => one.url().includes('/files/0') && one.request().method() === 'POST');
  await (await choosing).setFiles({ name: 'Wick.wav', mimeType: 'audio/wav', buffer: wav({ tags: tags('Wick') }) });
  t.equal((await piece).status(), 200, 'an upload goes through the other computer too');

  fetches.release();
  await playsOnAtHome(page, hall);
  await page.reload();
  await page.getByRole('button', { name: 'Ben: settings and more' }).waitFor();
});

appTest('a page that cannot reach the other computer shows the library when the fetch ends', async (t, watch) => {
  const study = await computer(t, 'study', await withSong(t), REACHABLE);
  await study.api.act('playlists', { name: 'Evening' });
  await addBulk(study.peer);
  const fetches = holdFetches(t);
  watch.expect(REFUSED_FOR_NOW);
  const hall = await newComputer(t, 'hall');

  // In a large house, the fetch ends well after the last event about the library.
  const { joining } = await hall.core.session();
  fetches.release();
  await settled(study.peer, hall);
  Object.defineProperty(joining, 'progress', { value: { percent: 99, isPaused: false }, configurable: true });

  const page = await watch.open();
  watch.expect(UNREACHABLE);
  await page.route(`*://*:${new URL(study.peer.httpUrl).port}/**`, (route) => route.abort());
  await watch.visit(`${hall.httpUrl}/songs`, { name: 'Anna', page });
  await page.getByText('is still fetching your library').first().waitFor();
  await watch.settled(page);

  Reflect.deleteProperty(joining, 'progress');
  await page.locator('.song-title', { hasText: 'Lantern' }).waitFor();
  await page.getByRole('link', { name: 'Evening' }).first().waitFor();
});

appTest('two new computers never stand in for each other, also when their source has gone', async (t, watch) => {
  const study = await computer(t, 'study', await withSong(t), REACHABLE);
  await addBulk(study.peer);
  const fetches = holdFetches(t);
  watch.expect(REFUSED_FOR_NOW);
  const hall = await newComputer(t, 'hall');
  await newComputer(t, 'attic');

  const page = await watch.visit(`${hall.httpUrl}/songs`, { name: 'Anna' });
  await bannerOf(page).getByText(labels.frame.joiningMore('study')).waitFor();

  watch.expect(UNREACHABLE);
  await interrupt(study.peer);
  fetches.cut();
  await bannerOf(page).getByText(labels.frame.joiningPaused).waitFor();

  await busyComputer(t, 'study', study, REACHABLE);
  await bannerOf(page).getByText(labels.frame.joiningMore('study')).waitFor();
  await page.locator('.song-title', { hasText: 'Lantern' }).waitFor();
  fetches.release();
  await bannerOf(page).waitFor({ state: 'detached' });
});
