// Someone who listens to a book in the web app.
import type { Page } from 'playwright-core';
import { until } from '../../lab/until.ts';
import { labels } from './labels.ts';
import { becomesTrue, secondOf } from './visitor.ts';

/** Records the page's audio elements, which aren't in the document, and what it tells the lock screen. */
const OBSERVER = `
  window.elements = [];
  window.lockScreen = {};
  window.Audio = new Proxy(Audio, { construct: (Real) => elements[elements.push(new Real()) - 1] });
  navigator.mediaSession.setActionHandler = (action, handler) => (lockScreen[action] = handler);
  navigator.mediaSession.setPositionState = (state) => (lockScreen.rate = state?.playbackRate);`;

export const observe = (page: Page): Promise<unknown> => page.addInitScript(OBSERVER);

export const press = (page: Page, name: string): Promise<void> =>
  page.locator('.player').getByRole('button', { name, exact: true }).click();

/** Starts the album whose page is open. */
export const playAlbum = (page: Page): Promise<void> => page.locator('main .actions .lamp').first().click();

export const seekTo = (page: Page, second: number): Promise<void> =>
  page.locator('.player .seek input').fill(String(second));

/** Waits until the player is at a second, or has played a little beyond it. */
export const isNear = (page: Page, second: number): Promise<unknown> =>
  until(
    `the player is at second ${second}`,
    () => secondOf(page),
    (now) => now >= second && now < second + 10,
  );

export const showsChapter = (page: Page, title: string): Promise<void> =>
  page.locator('.playing-song').getByText(title).waitFor();

export async function chooseSpeed(page: Page, speed: number): Promise<void> {
  await page.getByRole('button', { name: labels.player.speed }).click();
  await page.getByRole('menuitemradio', { name: `${speed}×`, exact: true }).click();
}

export const showsSpeed = (page: Page, speed: number): Promise<void> =>
  page.getByRole('button', { name: `${labels.player.speed}: ${speed}×` }).waitFor();

const RATES = 'elements.filter((one) => !one.paused && one.readyState > 2).map((one) => one.playbackRate).join()';

/** Waits until an audio element is playing at this speed. Without a speed, it waits until none is playing. */
export const elementPlaysAt = (page: Page, speed?: number): Promise<unknown> =>
  becomesTrue(page, `${RATES} === '${speed ?? ''}'`);
