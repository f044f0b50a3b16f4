// Measures how often an album's page is drawn while one of its songs is playing.
import { setTimeout as pause } from 'node:timers/promises';
import { heardTo, secondOf, Watch } from '../../test/browser/app-parts/visitor.ts';
import { openBrowser, shell } from '../../test/browser/engine-parts/browser.ts';
import { perSecond, printResult } from '../rows.ts';
import type { Fixtures } from './fixtures.ts';
import { framesPerSecond } from './frames.ts';
import { LOSSLESS } from './media.ts';
import { withPeer } from './peers.ts';

/** Animations that show the start of a song are over by then. */
const SETTLE_MS = 6_000;
const MEASURED_MS = 5_000;
const ANIMATED_MS = 2_000;

export async function measurePlayingPage(fixtures: Fixtures): Promise<void> {
  const chromium = shell;
  if (chromium === undefined) throw new Error('Chromium is not installed');
  await withPeer({ data: fixtures.emptyFolder(), args: [await fixtures.lossless()] }, async ({ http, event }) => {
    await event('scanned');
    const browser = await openBrowser(chromium);
    try {
      const page = await browser.newPage({ viewport: { width: 1_440, height: 900 }, reducedMotion: 'no-preference' });
      await new Watch(browser).visit(`${http}/albums`, { name: 'Anna', page });
      await page.locator('.tile').getByRole('link', { name: LOSSLESS.album }).click();
      await page.getByRole('button', { name: 'Play Noise 1' }).click();
      // The pointer would replace the mark of the playing row with a button.
      await page.mouse.move(0, 0);
      await heardTo(page, 1);
      await pause(SETTLE_MS);
      const second = await secondOf(page);
      const value = await framesPerSecond(page, MEASURED_MS);
      if ((await secondOf(page)) <= second) throw new Error('the song stopped playing');
      await page.evaluate(
        "void document.querySelector('.playing-song').animate({ opacity: [1, 0] }, { duration: 1000, iterations: Infinity })",
      );
      const baseline = await framesPerSecond(page, ANIMATED_MS);
      printResult('frames while playing', perSecond(value), `with an endless animation: ${perSecond(baseline)}`);
    } finally {
      await browser.close();
    }
  });
}
