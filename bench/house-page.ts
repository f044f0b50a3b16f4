// Measures the CPU cost of the house page with many machines and songs, in the browser and in each peer.
// Usage: node build/bench/house-page.js [MACHINES]
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CDPSession } from 'playwright-core';
import { type NetworkId, randomId } from '../lib/ids.ts';
import { findChromium } from '../test/fixtures/chromium.ts';
import { openBrowser } from '../test/browser/engine-parts/browser.ts';
import { CATALOG, readCatalog } from './catalog-rows.ts';
import { foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { processorMsOf, type Started, startProgram } from './program.ts';

const machines = Number(process.argv[2] ?? 24);
const LOOK_MS = 60_000;
const SETTLING_MS = 10_000;
/** Startup is over when the peers' CPU use is at least this fraction of what it was ten seconds earlier. */
const SETTLED = 0.9;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** The average CPU use of a peer, in percent of a core. */
async function shareOf(peers: readonly Started[], during: () => Promise<void>): Promise<number> {
  const sum = (): number => peers.reduce((all, { child }) => all + processorMsOf(child), 0);
  const [before, since] = [sum(), performance.now()];
  await during();
  return (100 * (sum() - before)) / (performance.now() - since) / peers.length;
}

/** The time that the page's main thread has spent on scripts, layout and painting. */
async function busySecondsOf(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0;
}

const chromium = await findChromium();
if (chromium === undefined) throw new Error('this benchmark needs Chromium');
const folder = mkdtempSync(join(tmpdir(), 'bench-house-page-'));
const network = `house-page-${process.pid}`;
const first = join(folder, '0');
await writeForeignLogs(first, { network, id: randomId<NetworkId>(), logs: foreignLogs(readCatalog(CATALOG), 3) });
const peers: Started[] = [];
try {
  for (let i = 0; i < machines; i += 1) {
    const data = join(folder, String(i));
    if (i > 0) cpSync(first, data, { recursive: true });
  }
  for (let i = 0; i < machines; i += 1) {
    peers.push(
      await startProgram(['--data', join(folder, String(i)), '--network', network, '--name', `room ${i + 1}`]),
    );
  }
  for (let before = Infinity, now = Infinity; now === Infinity || now < SETTLED * before;) {
    [before, now] = [now, await shareOf(peers, () => sleep(SETTLING_MS))];
  }
  const alone = await shareOf(peers, () => sleep(LOOK_MS));
  const browser = await openBrowser(chromium);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${(peers[0] as Started).http}/house`);
  await page
    .locator('.window')
    .nth(machines - 1)
    .waitFor();
  await sleep(5_000);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const before = await busySecondsOf(session);
  const seen = await shareOf(peers, () => sleep(LOOK_MS));
  const busy = (100 * 1_000 * ((await busySecondsOf(session)) - before)) / LOOK_MS;
  console.log(`${machines} machines: the page takes ${busy.toFixed(1)}% of a core`);
  console.log(`each peer takes ${seen.toFixed(2)}% of a core, and ${alone.toFixed(2)}% while nobody looks`);
  await browser.close();
} finally {
  await Promise.all(peers.map((peer) => peer.stop()));
  rmSync(folder, { recursive: true, force: true });
}
