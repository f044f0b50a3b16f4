// Measures the time from a new computer's start until its page plays a song, and until it has a heavy listener's data.
// It compares a house of this build with one of 0.10.
//   node bench/new-computer.ts [SONGS]     default: 100000
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import type { SongListJson } from '../lib/api/song-list.ts';
import { becomesTrue } from '../test/browser/app-parts/visitor.ts';
import { openBrowser } from '../test/browser/engine-parts/browser.ts';
import { findChromium } from '../test/fixtures/chromium.ts';
import { PROGRAM, startProgram } from './program.ts';
import { bundleOfTenth } from './released-bundle.ts';
import { GROUP, heavyHouse, LISTENER, NETWORK, withHeavyPeer } from './sweep/heavy-house.ts';

const TARGET_SECONDS = 5;
const PATIENCE_MS = 300_000;
const POLL_MS = 500;
/** A computer that only listens on loopback is not offered to another's page. */
const REACHABLE = ['--http', '0.0.0.0:0'];

/** Runs in the page, and notes when the player first hands sound to the browser. */
const NOTE_SOUND = `{
  localStorage.setItem('profile', '${LISTENER}');
  const { start } = AudioBufferSourceNode.prototype;
  AudioBufferSourceNode.prototype.start = function (...args) {
    window.hasSounded ||= this.buffer?.getChannelData(0).length > 1;
    return start.apply(this, args);
  };
}`;

async function songsAt(http: string): Promise<number> {
  const response = await fetch(`${http}/api/songs?limit=1`);
  return response.ok ? ((await response.json()) as SongListJson).total : 0;
}

async function measure(browser: Browser, program: string, listed: number, data: string): Promise<string> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 700 } });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript(NOTE_SOUND);

  const startedAt = performance.now();
  const seconds = (): string => ((performance.now() - startedAt) / 1_000).toFixed(1);
  const peer = await startProgram(
    ['--data', data, '--network', NETWORK, '--group', GROUP, ...REACHABLE],
    {},
    [],
    program,
  );
  try {
    await page.goto(`${peer.http}/songs`);
    await page.locator('.song-title').first().dblclick();
    await becomesTrue(page, 'window.hasSounded');
    const playing = seconds();
    await page.close();

    while ((await songsAt(peer.http)) < listed) await sleep(POLL_MS);
    return `plays after ${playing} s, has all songs after ${seconds()} s`;
  } finally {
    await peer.stop();
  }
}

const songs = Number(process.argv[2] ?? 100_000);
const scratch = mkdtempSync(join(tmpdir(), 'bench-new-computer-'));
const browser = await openBrowser((await findChromium()) as string);
try {
  const programs = { 'this build': PROGRAM, '0.10': bundleOfTenth(join(scratch, 'release')) };
  for (const [name, program] of Object.entries(programs)) {
    const house = { ...(await heavyHouse(songs, scratch)), program, args: REACHABLE };
    await withHeavyPeer(house, async ({ http }) => {
      const data = mkdtempSync(join(scratch, 'new-'));
      console.log(`${name}: ${await measure(browser, program, await songsAt(http), data)}`);
    });
  }
  console.log(`target: plays within ${TARGET_SECONDS} s`);
} finally {
  await browser.close();
  rmSync(scratch, { recursive: true, force: true });
}
