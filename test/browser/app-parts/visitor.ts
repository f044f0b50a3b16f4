// People with a browser. Notes what no page may do: ask anybody outside the house, or fail in silence.
import type { Browser, BrowserContext, BrowserContextOptions, Page, Request } from 'playwright-core';
import { PATIENCE_MS } from '../../lab/patience.ts';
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

/** The person who comes to a page, and the window that they use. */
interface Visit {
  /** A profile in an open house or, with a password, an account. Without a name, it's the person's first visit. */
  readonly name?: string | undefined;
  readonly password?: string;
  /** A link that adds the computer's login. */
  readonly loginLink?: string | undefined;
  /** The screen and language of a new window. */
  readonly device?: BrowserContextOptions;
  /** A window to use instead of a new one. Its cookies, local storage and session storage are cleared. */
  readonly page?: Page;
}

/** Opens the windows of one test, and records what their pages do. */
export class Watch {
  /** Unexpected errors in the consoles. */
  readonly errors: string[] = [];
  /** Hosts that were sent a request. */
  readonly asked = new Set<string>();
  readonly #browser: Browser;
  readonly #contexts: BrowserContext[] = [];
  readonly #unanswered = new Map<Page, Set<Request>>();
  readonly #expected = [ORDINARY, FAILED_PROBE];

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Opens the app as a person, and waits for its first page. A page that loads before its login would race with it. */
  async visit(url: string, { name, password, loginLink, device, page }: Visit = {}): Promise<Page> {
    page ??= await this.open(device);
    const { origin } = new URL(url);

    // A picture gives access to the computer's storage in the browser, and runs no script of the app.
    await page.goto(`${origin}/icon.svg`);
    await page.context().clearCookies();
    await page.evaluate('localStorage.clear(); sessionStorage.clear()');
    this.#unanswered.get(page)?.clear();

    if (password !== undefined) {
      await page.request.post(`${origin}/api/login`, { data: { name, password }, failOnStatusCode: true });
    } else if (name !== undefined) {
      await page.evaluate(`localStorage.setItem('profile', ${JSON.stringify(name)})`);
    }
    if (loginLink !== undefined) await page.request.get(loginLink, { failOnStatusCode: true });

    await page.goto(url);
    await page.locator('main :is(h1, h2)').first().waitFor({ state: 'attached' });
    return page;
  }

  /** Opens a blank window with its own cookies and storage, for a test that prepares it before the first load. */
  async open(options: BrowserContextOptions = {}): Promise<Page> {
    const context = await this.#browser.newContext({ ...LAPTOP, ...options });
    this.#contexts.push(context);
    context.setDefaultTimeout(PATIENCE_MS);
    context.on('request', (request) => {
      const { protocol, host } = new URL(request.url());
      if (protocol !== 'blob:' && protocol !== 'data:') this.asked.add(host);
    });
    context.on('console', (message) => {
      if (message.type() === 'error') this.#record(`${message.text()} ${message.location().url}`);
    });
    context.on('weberror', (error) => this.#record(`${error.error().message} ${error.error().stack}`));

    const page = await context.newPage();
    const unanswered = new Set<Request>();
    this.#unanswered.set(page, unanswered);
    page.on('request', (request) => unanswered.add(request));
    page.on('response', (response) => unanswered.delete(response.request()));
    page.on('requestfailed', (request) => unanswered.delete(request));
    return page;
  }

  /** Waits until the page has drawn the answers to all its requests. */
  async settled(page: Page): Promise<void> {
    const unanswered = this.#unanswered.get(page) as Set<Request>;
    do {
      for (const request of unanswered) {
        await request.response().catch(() => null);
        unanswered.delete(request);
      }
      await drawn(page);
    } while (unanswered.size > 0);
  }

  /** From now on, errors that match this pattern don't fail the test. */
  expect(pattern: RegExp): void {
    this.#expected.push(pattern);
  }

  /** The address and contents of each open page, which a timeout alone doesn't tell. */
  describePages(): Promise<string[]> {
    const pages = this.#contexts.flatMap((context) => context.pages());
    const describe = async (page: Page): Promise<string> =>
      `${page.url()}\n${await page.locator('body').ariaSnapshot().catch(String)}`;
    return Promise.all(pages.map(describe));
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

/** A page expression that resolves when the page has been drawn and has run its effects, which follow a frame later. */
export const DRAWN =
  'new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))';

export const drawn = (page: Page): Promise<unknown> => page.evaluate(DRAWN);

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
  until(expression, () => page.evaluate(expression), Boolean);

export const titlesBecome = (read: () => Promise<string[]>, titles: readonly string[]): Promise<unknown> =>
  until(`the songs are ${titles.join()}`, read, (now) => now.join() === titles.join());

/** Chooses an item in the menu behind the person's button. */
export async function chooseInPersonMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /: settings and more$/ }).click();
  await page.getByRole('menuitem', { name }).click();
}
