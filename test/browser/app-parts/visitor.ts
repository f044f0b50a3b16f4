// People with a browser. Notes what no page may do: ask anybody outside the house, or fail in silence.
import type { Browser, BrowserContext, BrowserContextOptions, Page, Request } from 'playwright-core';
import { SOON_MS } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Browsers write down each answer that is none: for songs without words, and news that end with a login. */
const ORDINARY = /\/(lyrics|events)(\?|$)/;
/** Whenever a computer is slow, the page probes all others, including those that are off or refuse its address. */
const FAILED_PROBE = /net::ERR_\w+ \S+\/api\/session$|\/api\/session' .* CORS policy/;

/** Without a graphics card, everything that moves costs much. */
const LAPTOP = { viewport: { width: 1440, height: 700 }, reducedMotion: 'reduce' } as const;

export const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  userAgent: 'Mobile',
} as const;

/** Errors that the browser logs for a request without the necessary login, and for one to a computer that is offline. */
export const REFUSED = /Failed to load resource.* status of 40[13]/;
export const UNREACHABLE = /Failed to load resource: net::ERR_/;

/** Opens the windows of one test, and records what their pages do. */
export class Watch {
  /** Unexpected errors in the consoles. */
  readonly errors: string[] = [];
  /** Hosts that were sent a request. */
  readonly asked = new Set<string>();
  readonly #browser: Browser;
  readonly #contexts: BrowserContext[] = [];
  readonly #expected = [ORDINARY, FAILED_PROBE];

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Opens a window with its own cookies and storage. */
  async open(options: BrowserContextOptions = {}): Promise<Page> {
    const context = await this.#browser.newContext({ ...LAPTOP, ...options });
    this.#contexts.push(context);
    context.setDefaultTimeout(SOON_MS);
    context.on('request', (request) => {
      const { protocol, host } = new URL(request.url());
      if (protocol !== 'blob:' && protocol !== 'data:') this.asked.add(host);
    });
    context.on('console', (message) => {
      if (message.type() === 'error') this.#record(`${message.text()} ${message.location().url}`);
    });
    context.on('weberror', (error) => this.#record(`${error.error().message} ${error.error().stack}`));
    return context.newPage();
  }

  /** From now on, errors that match this pattern don't fail the test. */
  expect(pattern: RegExp): void {
    this.#expected.push(pattern);
  }

  async close(): Promise<void> {
    for (const context of this.#contexts) {
      for (const page of context.pages()) await page.unrouteAll({ behavior: 'ignoreErrors' });
      await context.close();
    }
  }

  #record(error: string): void {
    if (!this.#expected.some((pattern) => pattern.test(error))) this.errors.push(error);
  }
}

/** Holds back the matching requests of a page. @returns a function that lets them and all later ones through */
export async function hold(page: Page, url: string, isHeld = (_: Request) => true): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, async (route) => {
    if (isHeld(route.request())) await released;
    await route.continue();
  });
  return release;
}

/** Waits until the page has drawn its current state and run the effects of that, which follow a frame later. */
export const drawn = (page: Page): Promise<unknown> =>
  page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))');

/** @returns a function that waits until the page has drawn the answers to all its requests */
export function trackRequests(page: Page): () => Promise<void> {
  const pending = new Set<Promise<unknown>>();
  page.on('request', (request) => {
    const answered = request.response().catch(() => null);
    pending.add(answered);
    void answered.then(() => pending.delete(answered));
  });
  return async () => {
    do {
      await Promise.all(pending);
      await drawn(page);
    } while (pending.size > 0);
  };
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
  buttons: await page
    .locator('.player button')
    .evaluateAll((all) => all.map((one) => (one as { ariaLabel?: string }).ariaLabel ?? '')),
});

/** Waits until the song has come to this second. */
export const heardTo = (page: Page, second: number): Promise<unknown> =>
  until(
    `the song comes to second ${second}`,
    SOON_MS,
    () => playerOf(page),
    ({ now }) => now >= second,
  );

/** Waits until the player shows this song. */
export const shows = (page: Page, title: string): Promise<void> =>
  page.locator('.playing-song strong', { hasText: title }).waitFor();

/** Titles that follow, on the page of what is playing. */
export const following = (page: Page): Promise<string[]> => page.locator('.queue-next .song-title').allTextContents();

/** Waits for an expression to become true in the page. */
export const becomesTrue = (page: Page, expression: string): Promise<unknown> =>
  until(expression, SOON_MS, () => page.evaluate(expression), Boolean);

export const titlesBecome = (read: () => Promise<string[]>, titles: readonly string[]): Promise<unknown> =>
  until(`the songs are ${titles.join()}`, SOON_MS, read, (now) => now.join() === titles.join());

/** Chooses an item in the menu behind the person's button. */
export async function chooseInPersonMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /: settings and more$/ }).click();
  await page.getByRole('menuitem', { name }).click();
}
