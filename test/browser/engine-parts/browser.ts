// Pages with the audio engine in a real browser.
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { rolldown } from 'rolldown';
import type { Test } from 'tap';
import { findShell } from '../../fixtures/chromium.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { MusicServer } from './server.ts';

export const FLAGS = [
  '--no-sandbox',
  '--disable-dev-shm-usage',
  '--disable-gpu',
  '--autoplay-policy=no-user-gesture-required',
  '--mute-audio',
];

export const shell = await findShell();
export const withChromium = {
  skip: shell === undefined && 'no Chromium on this machine (apt-get install chromium-headless-shell)',
};

export const openBrowser = (executablePath: string): Promise<Browser> =>
  chromium.launch({ executablePath, args: FLAGS });

/** The functions of `page.ts`, as a script that puts them into `tests`. */
export async function pageScript(input = 'test/browser/engine-parts/page.ts'): Promise<string> {
  const bundle = await rolldown({ input, logLevel: 'warn' });
  const { output } = await bundle.generate({ format: 'iife', name: 'tests', codeSplitting: false });
  return output[0].code;
}

export type Call = <T>(name: string, ...args: readonly unknown[]) => Promise<T>;

/** Calls functions of `page.ts` inside the page. */
export const callIn =
  (page: Page): Call =>
  (name, ...args) =>
    page.evaluate(([name, args]) => (globalThis as any).tests[name as string](...(args as unknown[])), [name, args]);

export class EngineBrowser {
  readonly #browser: Browser;
  readonly #context: BrowserContext;
  readonly #script: string;

  private constructor(browser: Browser, context: BrowserContext, script: string) {
    this.#browser = browser;
    this.#context = context;
    this.#script = script;
  }

  static async open(t: Test): Promise<EngineBrowser> {
    const browser = await openBrowser(shell as string);
    t.teardown(() => browser.close());
    return new EngineBrowser(browser, await browser.newContext(), await pageScript());
  }

  /** A machine of a house, with a page for tests. */
  async machine(t: Test): Promise<MusicServer> {
    const server = await new MusicServer().start();
    const page = '<!doctype html><link rel="icon" href="data:,"><script src="/tests.js"></script>';
    server.pages.set('/', page).set('/tests.js', this.#script);
    t.teardown(() => server.die());
    return server;
  }

  /** Opens a page of the first machine, which knows the others. */
  async pageOf(t: Test, machines: readonly MusicServer[]): Promise<Call> {
    const page = await this.#context.newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    t.teardown(() => page.close());
    await page.goto((machines[0] as MusicServer).url);
    const call = callIn(page);
    const known = machines.map(({ url }) => ({ name: url, url }));
    await call('learn', known);
    return call;
  }

  /** Opens a page of a real peer, which learns the others from it. */
  async peerPage(t: Test, url: string): Promise<Page> {
    // The rules of a peer's pages allow no scripts but its own, and so not those of this test.
    const page = await this.#browser.newPage({ bypassCSP: true });
    page.setDefaultTimeout(PATIENCE_MS);
    t.teardown(() => page.close());
    // The page has to come from the peer itself. Browsers look at its address before it may ask other machines.
    await page.goto(`${url}/api/session`);
    await page.evaluate(`${this.#script}; globalThis.tests = tests;`);
    await callIn(page)('learnFrom', '/api/machines');
    return page;
  }
}
