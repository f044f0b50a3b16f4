// People with a browser. Notes what no page may do: ask anybody outside the house, or fail in silence.
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { SOON_MS } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Browsers write down each answer that is none: for songs without words, and news that end with a login. */
const ORDINARY = /\/(lyrics|events)(\?|$)/;

/** Without a graphics card, everything that moves costs much. */
const LAPTOP = { viewport: { width: 1440, height: 700 }, reducedMotion: 'reduce' } as const;

/** What all pages of a browser did. */
export class Watch {
  /** Errors in the consoles. */
  readonly errors: string[] = [];
  /** Machines that were asked for anything. */
  readonly asked = new Set<string>();

  /** Opens a window. Most visitors take it in turns, since a new one costs more than all that they do. */
  async open(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
    const context = await browser.newContext({ ...LAPTOP, ...options });
    context.setDefaultTimeout(SOON_MS);
    context.on('request', (request) => {
      const { protocol, host } = new URL(request.url());
      if (protocol !== 'blob:' && protocol !== 'data:') this.asked.add(host);
    });
    context.on('console', (message) => {
      const { url } = message.location();
      if (message.type() === 'error' && !ORDINARY.test(url)) this.errors.push(`${message.text()} ${url}`);
    });
    context.on('weberror', (error) => this.errors.push(`${error.error().message} ${error.error().stack}`));
    return context.newPage();
  }
}

/** Somebody comes to a page, in a browser that knows nothing but perhaps a name. */
export async function visit(page: Page, url: string, name?: string): Promise<void> {
  // A picture of the same machine runs no script of the app.
  await page.goto(new URL('/icon.svg', url).href);
  await page.context().clearCookies();
  await page.evaluate('localStorage.clear(); sessionStorage.clear()');
  if (name !== undefined) await page.evaluate(`localStorage.setItem('profile', ${JSON.stringify(name)})`);
  await page.goto(url);
}

/** Second of the song that the player shows. */
export const secondOf = async (page: Page): Promise<number> =>
  Number(await page.locator('.player .seek input').inputValue());

/** The second that the player shows, and what its button would do, for a test that fails. */
export const playerOf = async (page: Page): Promise<{ readonly now: number; readonly buttons: readonly string[] }> => ({
  now: await secondOf(page),
  buttons: await page.locator('.player button').evaluateAll((all) => all.map((one) => (one as { ariaLabel?: string }).ariaLabel ?? '')),
});

/** Waits until the song has come to this second. */
export const heardTo = (page: Page, second: number): Promise<unknown> =>
  until(`the song comes to second ${second}`, SOON_MS, () => playerOf(page), ({ now }) => now >= second);

/** Waits until the player shows this song. */
export const shows = (page: Page, title: string): Promise<void> =>
  page.locator('.playing-song strong', { hasText: title }).waitFor();

/** Titles that follow, on the page of what is playing. */
export const following = (page: Page): Promise<string[]> => page.locator('.queue-next .song-title').allTextContents();
