// A touch phone that keeps its storage and HTTP cache across restarts. It reaches its computer at a plain HTTP address
// that isn't a secure context, so it has no service worker.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import type { Test } from 'tap';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { until } from '../../lab/until.ts';
import { PHONE } from '../app-parts/visitor.ts';
import { FLAGS, shell } from '../engine-parts/browser.ts';
import { Link } from './phone-link.ts';
import { EAR, LISTENER, type ToneHouse } from './phone-music.ts';

const HOST = 'spotify-peer.local';

/** A page script that follows a link inside the app, without loading a page. */
export const navigateTo = (path: string): string =>
  `{
    const link = Object.assign(document.createElement('a'), { href: ${JSON.stringify(path)} });
    document.body.append(link);
    link.click();
    link.remove();
  }`;

export class Phone {
  /** Replaced at each restart. */
  page!: Page;
  /** Exceptions that no page caught. */
  readonly errors: string[] = [];
  readonly link: Link;
  readonly url: string;
  readonly #house: ToneHouse;
  readonly #profile: string;

  private constructor(house: ToneHouse, link: Link, profile: string) {
    this.link = link;
    this.url = `http://${HOST}:${link.port}`;
    this.#house = house;
    this.#profile = profile;
  }

  /** Starts a phone that shows the listener's home page. */
  static async start(t: Test, house: ToneHouse, peerUrl = house.peer.httpUrl): Promise<Phone> {
    const profile = await mkdtemp(join(tmpdir(), 'phone-'));
    const phone = new Phone(house, await Link.to(t, peerUrl), profile);
    await phone.#launch();
    t.teardown(async () => {
      await phone.page.context().close();
      await rm(profile, { recursive: true, force: true, maxRetries: 5 });
    });
    await phone.open(`/#listener=${LISTENER}`);
    return phone;
  }

  /** Types the address, and waits for the app. */
  async open(path = '/'): Promise<void> {
    await this.page.goto('about:blank');
    await this.page.goto(this.url + path, { waitUntil: 'commit' });
    await this.page.locator('.tabs').waitFor({ state: 'attached' });
  }

  /** Quits the browser, and opens this address in a new one. */
  async restart(path = '/'): Promise<void> {
    await this.page.context().close();
    await this.#launch();
    await this.open(path);
  }

  async go(path: string): Promise<void> {
    await this.page.evaluate(navigateTo(path));
  }

  tap(button: string | RegExp): Promise<void> {
    return this.page.getByRole('button', { name: button, exact: true }).first().tap();
  }

  /** Downloads the list at this path, and waits until the app would open without a network. */
  async download(path: string): Promise<void> {
    await this.go(path);
    await this.tap('Download to this device');
    await this.page.getByRole('link', { name: 'Downloaded', exact: true }).waitFor();
    await until('the app is stored', () => this.page.evaluate("'offline-player' in localStorage"), Boolean);
  }

  /** The title of the song that is audible now, or '' if there is silence. */
  async heard(): Promise<string> {
    return this.#house.titleOf(await this.page.evaluate('tones()'));
  }

  /** Waits until one of these songs is audible, and returns its title. '' stands for silence. */
  async hears(...titles: string[]): Promise<string> {
    const isWanted = (title: string) => titles.includes(title);
    return (await until(`${titles.join(' or ') || 'nothing'} is heard`, () => this.heard(), isWanted)).value;
  }

  async #launch(): Promise<void> {
    const context = await chromium.launchPersistentContext(this.#profile, {
      ...PHONE,
      executablePath: shell as string,
      args: [...FLAGS, '--no-proxy-server', `--host-resolver-rules=MAP ${HOST} 127.0.0.1, MAP * ~NOTFOUND`],
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(PATIENCE_MS);
    context.on('weberror', (error) => this.errors.push(String(error.error().stack)));
    await context.addInitScript(EAR);
    this.page = context.pages()[0]!;
  }
}
