// Measures downloads in Chromium beside plain HTTP on a 100 Mbit/s link, and how fast the app is with them.
//   node build/bench/downloads.js
import '../test/lab/world.ts'; // first: it runs this file again in its own namespaces
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { findChromium } from '../test/fixtures/chromium.ts';
import { launchOptions } from '../test/lab/browser.ts';
import { type Host, Lab } from '../test/lab/lab.ts';
import { musicFolder } from '../test/lab/music.ts';
import { apiOf, startPeer } from '../test/lab/peers.ts';
import { SMALL_BYTES, writeMusic } from './scale/music-folder.ts';

const LARGE = { count: 20, soundBytes: 6e6 };
const SMALL = { first: LARGE.count, count: 1_980, soundBytes: SMALL_BYTES };
const CPU_SLOWDOWN = 4;
const TIMEOUT_MS = 300_000;

const lab = await Lab.create({ name: 'downloads', hosts: 2 });
const [computer, phone] = lab.hosts as [Host, Host];
const url = `http://${computer.address}:7700`;
for (const range of [LARGE, SMALL]) writeMusic(musicFolder(computer), range);
const peer = await startPeer(computer, { folders: [musicFolder(computer)] });
await peer.process.event('scanned', TIMEOUT_MS);
const api = await apiOf(peer);
const library = await api.search('');
const ids = library.toSorted((a, b) => b.sizeBytes - a.sizeBytes).map(({ id }) => id);
const options = launchOptions(phone, (await findChromium()) as string);

async function openBrowser(): Promise<Page> {
  const context = await chromium.launchPersistentContext(join(phone.directory, 'profile'), options);
  context.setDefaultTimeout(TIMEOUT_MS);
  return context.pages()[0] as Page;
}

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return Math.round(performance.now() - start);
}

async function downloadMs(page: Page, songs: readonly string[]): Promise<number> {
  const { id } = await api.post<{ id: string }>('/api/playlists', { profile: 'Anna', name: `Trip ${songs[0]}`, songs });
  await page.goto(`${url}/playlists/${id}#listener=Anna`);
  await page.getByLabel('Download to this device').click();
  return msOf(() => page.locator('a[title=Downloaded]').waitFor());
}

/** A page script that types a query, and returns the time until the frame that shows its results. */
const searchScript = (query: string): string => `(async () => {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const field = document.querySelector('.search-page-field input');
  const type = async (value) => {
    const start = performance.now();
    Object.assign(field, { value }).dispatchEvent(new Event('input'));
    do await frame();
    while (!document.querySelector('.search-results .song') !== !value);
    return Math.round(performance.now() - start);
  };
  await type('');
  await new Promise((resolve) => setTimeout(resolve, 500));
  return type(${JSON.stringify(query)});
})()`;

async function measureApp(where: string): Promise<void> {
  const page = await openBrowser();
  await page.setViewportSize({ width: 390, height: 844 });
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  await page.addInitScript(`new MutationObserver(() => {
    if (!window.openedAt && document.querySelector('.home-albums a')) window.openedAt = Date.now();
  }).observe(document, { childList: true, subtree: true })`);
  const start = Date.now();
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator('.home-albums a').first().waitFor();
  const openMs = (await page.evaluate<number>('openedAt')) - start;
  await page.locator('.tabs a[href="/search"]').click();
  await page.locator('.search-page-field input').focus();
  const searchMs: number[] = [];
  for (const [i, { title }] of library.slice(0, 7).entries())
    searchMs.push(await page.evaluate(searchScript(title.slice(0, i + 1))));
  console.log(`${where}: opens in ${openMs} ms, searches in ${searchMs.join(', ')} ms`);
  await page.context().close();
}

await lab.rate(phone, '100mbit');
const large = ids.splice(0, LARGE.count);
const plainMs = await msOf(() =>
  phone.run('curl', ['-sf', ...large.flatMap((id) => ['-o', '/dev/null', `${url}/api/songs/${id}/audio`])]),
);
const online = await openBrowser();
console.log(
  `downloads: ${Math.round((100 * plainMs) / (await downloadMs(online, large)))}% of curl, which took ${plainMs} ms`,
);
while (ids.length > 0) console.log(`up to 400 more tiny songs: ${await downloadMs(online, ids.splice(0, 400))} ms`);
await online.context().close();
await measureApp('at home');
await lab.cable(phone, 'down');
for (let start = 0; start < 5; start++) await measureApp('away');
await lab.close();
