// The web app with a large catalog, in a real browser: how long results take to show after each key, how much memory
// the page takes once somebody has looked at everything, and whether it slows down when it stays open.
//   node bench/web-app.ts [typing|scroll]... [--songs N]     default: every part, with 107,000 songs
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { prepare } from '../lib/api/request.ts';
import type { StatusJson } from '../lib/api/status.ts';
import { type NetworkId, randomId } from '../lib/ids.ts';
import { findChromium } from '../test/fixtures/chromium.ts';
import { openBrowser } from '../test/browser/engine-parts/browser.ts';
import { CATALOG, readCatalog } from './catalog-rows.ts';
import { summary } from './figures.ts';
import { foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { startProgram } from './program.ts';

/** Each finds more songs than the page shows, so that a link to all of them tells whose results these are. */
const WORDS = ['love', 'night', 'the end', 'summer', 'dream', 'black', 'home', 'river'];
const PAGES = ['/albums', '/artists', '/songs'];
/** Nobody types faster. */
const KEY_MS = 120;

/** From the field to the keys. */
const PAUSE_MS = 500;

/** Runs in the page. Notes when a key is pressed and when results of what stands in the field are painted. */
const WATCH = `
  window.times = [];
  addEventListener('input', ({ target, timeStamp }) => {
    const wanted = '/songs?' + new URLSearchParams({ q: target.value.trim() });
    const look = () => {
      if (target.value.trim() !== new URLSearchParams(wanted.slice(7)).get('q')) return;
      if (document.querySelector('.search-results a[href="' + wanted + '"]')) times.push(performance.now() - timeStamp);
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  }, true);
`;

/** With this catalog a peer counts copies for some seconds after its start. */
async function counted(http: string): Promise<void> {
  const isCounting = async (): Promise<boolean> => {
    const { copies } = (await (await fetch(http + prepare('GET /api/status').path)).json()) as StatusJson;
    return copies === null;
  };
  while (await isCounting()) await new Promise((resolve) => setTimeout(resolve, 200));
}

async function typeWords(page: Page, when: string): Promise<void> {
  await page.goto(new URL('/search', page.url()).href);
  const field = page.getByRole('searchbox').first();
  await field.click();
  await page.waitForTimeout(PAUSE_MS);
  await page.evaluate(WATCH);
  for (const word of WORDS) {
    await field.pressSequentially(word, { delay: KEY_MS });
    await page.waitForTimeout(500);
    await field.fill('');
  }
  const times = (await page.evaluate('times')) as number[];
  const keys = WORDS.join('').replaceAll(' ', '').length;
  console.log(`results after a key, ${when}, ms: ${summary(times)}, of ${keys} keys`);
}

async function lookAtAll(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const heap = async (): Promise<string> => {
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize } = (await session.send('Runtime.getHeapUsage')) as { readonly usedSize: number };
    return (usedSize / 2 ** 20).toFixed(1);
  };
  console.log(`heap after searches, MiB: ${await heap()}`);
  for (const path of PAGES) {
    await page.getByRole('link', { name: 'Library', exact: true }).click();
    await page.locator(`.shelves a[href="${path}"]`).click();
    await page.waitForTimeout(1_500);
    for (let place = 1; place <= 20; place++) {
      await page.evaluate(`for (const box of [document.scrollingElement, ...document.querySelectorAll('main, main *')])
        if (box.scrollHeight > box.clientHeight + 100) box.scrollTop = box.scrollHeight * ${place / 20}`);
      await page.waitForTimeout(150);
    }
    console.log(`heap after ${path} to its end, MiB: ${await heap()}`);
  }
}

/** Scrolls through all songs with a wheel, and by jumps as with the scroll bar. */
async function scrollSongs(page: Page): Promise<void> {
  await page.goto(new URL('/songs', page.url()).href);
  await page.locator('.song-title').first().hover();
  await page.waitForTimeout(PAUSE_MS);
  await page.evaluate(`window.tasks = [];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map((task) => task.duration))).observe({ type: 'longtask' })`);
  for (let step = 1; step <= 200; step++) {
    if (step % 10 === 0) await page.evaluate(`scrollTo(0, document.body.scrollHeight * ${step / 200})`);
    else await page.mouse.wheel(0, 400);
    await page.waitForTimeout(30);
  }
  const tasks = (await page.evaluate('tasks')) as number[];
  console.log(
    `tasks over 50 ms while scrolling all songs: ${tasks.length} in 200 steps, longest ${Math.max(0, ...tasks)} ms`,
  );
}

/** Time to go to the albums and back to the house page, at first and after an hour on a clock that runs fast. */
async function stayOpen(page: Page): Promise<void> {
  await page.clock.install();
  await page.evaluate("localStorage.removeItem('library-page')");
  await page.goto(new URL('/house', page.url()).href);
  const turn = async (when: string): Promise<void> => {
    const times: number[] = [];
    for (let i = 0; i < 9; i++) {
      const since = performance.now();
      await page.locator('.side a[href="/albums"]').click();
      await page.locator('.tile').first().waitFor();
      await page.locator('.side a[href="/house"]').click();
      await page.locator('.window').first().waitFor();
      times.push(performance.now() - since);
    }
    console.log(`to another page and back, ${when}, ms: ${summary(times)}`);
  };
  await turn('at first');
  let polls = 0;
  page.on('response', (response) => (polls += Number(response.url().endsWith('/api/house'))));
  while (polls < 3_600) await page.clock.runFor(1_000);
  await turn('after an hour');
}

const { values, positionals: parts } = parseArgs({ allowPositionals: true, options: { songs: { type: 'string' } } });
if (!parts.every((part) => part === 'typing' || part === 'scroll')) throw new Error('the parts are typing and scroll');
const songs = Number(values.songs ?? Infinity);
if (!(songs > 0)) throw new Error('--songs takes a positive number');
const chromium = await findChromium();
if (chromium === undefined) throw new Error('this benchmark needs Chromium');
const folder = mkdtempSync(join(tmpdir(), 'bench-web-app-'));
const network = `web-app-${process.pid}`;
const rows = readCatalog(CATALOG).slice(0, songs);
await writeForeignLogs(folder, { network, id: randomId<NetworkId>(), logs: foreignLogs(rows, 3) });
const peer = await startProgram(['--data', folder, '--network', network]);
// the catalog is read first
await fetch(peer.http + prepare('GET /api/search', { query: { limit: 1 } }).path);
const browser = await openBrowser(chromium);
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(peer.http);
  await counted(peer.http);
  const runsAll = parts.length === 0;
  if (runsAll || parts.includes('typing')) {
    await typeWords(page, 'first searches since the start');
    await typeWords(page, 'later');
  }
  if (runsAll || parts.includes('scroll')) await scrollSongs(page);
  if (runsAll) {
    await lookAtAll(page);
    await stayOpen(page);
  }
} finally {
  await browser.close();
  await peer.stop();
  rmSync(folder, { recursive: true, force: true });
}
