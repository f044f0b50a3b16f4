// A page that is only playing music leaves the screen and the network alone.
import type { Page } from 'playwright-core';
import { recordCalls } from '../../fixtures/replace.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { heardTo, secondOf } from './visitor.ts';

/** Longer than two polls of House. */
const QUIET_MS = 2_500;

/** Headless Chromium never hides a page. @returns the second that the player shows straight afterwards */
const setHidden = (page: Page, isHidden: boolean): Promise<number> =>
  page.evaluate(`(async () => {
    Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
    await new Promise((resolve) => setTimeout(resolve));
    return document.querySelector('.player .seek input').valueAsNumber;
  })()`);

appTest('a playing page has no animations and does not poll, and a hidden page is not redrawn', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.open({ reducedMotion: 'no-preference' });
  let requestedAt = 0;
  page.on('request', () => (requestedAt = performance.now()));
  const fallsSilent = (claim: string): Promise<unknown> => {
    requestedAt = performance.now();
    const silentMs = async (): Promise<number> => performance.now() - requestedAt;
    return until(claim, silentMs, (ms) => ms > QUIET_MS);
  };

  await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page });
  await page.locator('.tile').getByRole('link', { name: WINDOW.name }).click();
  await page.getByRole('button', { name: 'Play Kettle' }).click();
  // The pointer would replace the row's bars with a button.
  await page.mouse.move(0, 0);
  await heardTo(page, 1);
  const litWindow = page.locator('.side .small-house [fill="var(--lamp)"]').first();
  await litWindow.waitFor({ state: 'attached' });
  await fallsSilent('the album page makes no requests');
  await until('nothing is animated', () => page.evaluate('document.getAnimations().length === 0'), Boolean);

  // Nothing is polling now, so only an event can turn off the light in the sidebar's house.
  await page.locator('.player .lamp').click();
  await litWindow.waitFor({ state: 'detached' });
  await page.locator('.player .lamp').click();

  const wakings = recordCalls(t, (await peer.core.session()).neighbours, 'wake');
  const timesWoken = (): number => wakings.filter(([reason]) => reason === 'house-page').length;
  await page.locator('.side a[href="/house"]').click();
  await until('House wakes the house', timesWoken, (times) => times === 1);
  for (let polls = 0; polls < 2; polls += 1) await page.waitForRequest('**/api/house');
  const hiddenAt = await setHidden(page, true);
  await fallsSilent('House stops polling while it is hidden');
  t.equal(await secondOf(page), hiddenAt, 'the seek bar is not updated while the page is hidden');
  t.ok((await setHidden(page, false)) > hiddenAt, 'and catches up as soon as the page is shown');
  await until('House wakes the house when it is shown again', timesWoken, (times) => times === 2);

  await page.locator('.side a[href="/"]').first().click();
  await page.locator('.floors').waitFor({ state: 'detached' });
  await setHidden(page, true);
  await page.locator('.side a[href="/house"]').click();
  await page.locator('.floors').waitFor();
  await fallsSilent('House is opened while it is hidden');
  t.equal(timesWoken(), 2, 'neither Home nor a hidden House wakes the house');
});
