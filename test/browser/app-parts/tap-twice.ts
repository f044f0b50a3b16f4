// Taps a control twice, and counts the requests that follow.
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tap';
import { until } from '../../lab/until.ts';
import { hold, type Watch } from './visitor.ts';

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true }).first();

/** Completes a double click, on whatever is under the pointer by now. */
export async function secondClick(page: Page): Promise<void> {
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
}

/** Taps twice on a button whose requests can't be counted, and returns the number of taps that reached it. */
export const tapsTaken = (control: Locator): Promise<number> =>
  control.evaluate((element: any) => {
    let taps = 0;
    element.addEventListener('click', () => taps++);
    element.click();
    element.click();
    return taps;
  });

interface DoubleTaps {
  /** The paths of the page's POST requests since the latest double tap. */
  readonly posts: string[];
  /** Taps twice before any answer has arrived, and checks the number of requests to a path. */
  readonly tapTwice: (control: Locator, path: RegExp, expected?: number) => Promise<void>;
  /** Runs a part of a test, whose failure doesn't stop the later parts. */
  readonly step: (title: string, body: () => Promise<unknown>) => Promise<void>;
}

export function doubleTaps(t: Test, watch: Watch, page: Page): DoubleTaps {
  const posts: string[] = [];
  page.on('request', (request) => request.method() === 'POST' && posts.push(new URL(request.url()).pathname));

  async function tapTwice(control: Locator, path: RegExp, expected = 1): Promise<void> {
    await control.click({ trial: true });
    posts.length = 0;
    const release = await hold(page, '**/api/**', (request) => request.method() === 'POST');
    await control.evaluate((element: any) => [element.click(), element.click()]);
    release();
    const count = (): number => posts.filter((one) => path.test(one)).length;
    await until(`${path} is requested`, count, (now) => now >= expected);
    await watch.settled(page);
    await page.unrouteAll({ behavior: 'wait' });
    t.equal(count(), expected, `${path}`);
  }

  async function step(title: string, body: () => Promise<unknown>): Promise<void> {
    await t.resolves(body(), title);
    if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
  }

  return { posts, tapTwice, step };
}
