// Counts the frames that Chromium draws, which is what keeps a phone's processor and screen busy.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';

/** Measures from a trace, because counting with `requestAnimationFrame` would cause frames itself.
 *  The trace covers the whole browser, so no other page should be open. Open the page without `reducedMotion`. */
export async function framesPerSecond(page: Page, durationMs: number): Promise<number> {
  const browser = page.context().browser();
  if (browser === null) throw new Error('counting frames needs a page from browser.newPage() or newContext()');
  await browser.startTracing(page, {
    categories: ['disabled-by-default-devtools.timeline.frame', 'blink.user_timing'],
  });
  // The trace starts and ends at times of its own, so two marks in it delimit the measurement.
  await page.evaluate('void performance.mark("frames-start")');
  await sleep(durationMs);
  await page.evaluate('void performance.mark("frames-end")');
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    readonly traceEvents: readonly { readonly name: string; readonly ts: number }[];
  };
  const microsOf = (wanted: string): number[] => traceEvents.filter(({ name }) => name === wanted).map(({ ts }) => ts);
  const [start] = microsOf('frames-start');
  const [end] = microsOf('frames-end');
  if (start === undefined || end === undefined) throw new Error('the trace lacks its marks');
  return microsOf('DrawFrame').filter((at) => at >= start && at < end).length / ((end - start) / 1e6);
}
