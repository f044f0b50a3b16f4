// Operates a phone for the listening tasks. `Driver` is kept small so that browsers without Playwright can run them.
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { DRAWN } from '../app-parts/visitor.ts';
import { navigateTo } from './phone.ts';

export interface Driver {
  evaluate(expression: string): Promise<any>;
  tapAt(x: number, y: number): Promise<void>;
  /** Quits the browser, and opens the bare address in a new one. */
  restart(): Promise<void>;
  /** The title of the song that is audible, or '' if there is silence. */
  heard(): Promise<string>;
}

const POLL_MS = 25;

export const NAME_OF = `((element) => (element.ariaLabel ?? element.innerText).trim().split('\\n')[0])`;

/** A page expression for the visible elements that match a selector, and have this name if one is given. */
export function elements(selector: string, name: string | RegExp = /^/): string {
  const test = typeof name === 'string' ? `${JSON.stringify(name)} === ` : `${name}.test`;
  return `[...document.querySelectorAll(${JSON.stringify(selector)})]
    .filter((one) => one.checkVisibility({ visibilityProperty: true }) && ${test}(${NAME_OF}(one)))`;
}

/** Finds the point to tap. If the page moves under the finger, the click is cancelled so that it can be repeated. */
const AIM = `((element) => {
  if (!element || element.disabled) return 'missing or disabled';
  // With a mouse, some buttons only unfold under the pointer or the focus.
  if (matchMedia('(hover: hover)').matches) element.focus();
  element.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
  const { left, top, width, height } = element.getBoundingClientRect();
  const point = [Math.round(left + width / 2), Math.round(top + height / 2)];
  const above = document.elementFromPoint(...point);
  if (!element.contains(above)) return 'covered by ' + above?.outerHTML.slice(0, 100);
  window.aiming?.abort();
  window.aiming = new AbortController();
  window.wasHit = false;
  window.aimedAt = ${NAME_OF}(element);
  addEventListener('click', (event) => {
    window.wasHit = element.contains(event.target) && !(event.detail > 1 && element.closest('.song'));
    if (window.wasHit) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }, { capture: true, once: true, signal: window.aiming.signal });
  return point;
})`;

export class Screen {
  readonly driver: Driver;

  constructor(driver: Driver) {
    this.driver = driver;
  }

  /** Polls faster than the lab's `until`, because a table has hundreds of steps, and quotes the page if it fails. */
  async until<T>(claim: string, read: () => Promise<T>, holds: (value: T) => boolean = Boolean): Promise<T> {
    for (const deadline = performance.now() + PATIENCE_MS; ; await sleep(POLL_MS)) {
      const value = await read();
      if (holds(value)) return value;
      if (performance.now() < deadline) continue;
      const page = await this.driver.evaluate('location.href + " " + document.body.innerText');
      throw new Error(`expected ${claim}, but got ${JSON.stringify(value)} at ${page.replaceAll(/\n+/g, ' | ')}`);
    }
  }

  async becomes<T>(read: () => Promise<T>, wanted: T): Promise<void> {
    await this.until(JSON.stringify(wanted), read, (value) => isDeepStrictEqual(value, wanted));
  }

  names(selector: string, name?: string | RegExp): Promise<string[]> {
    return this.driver.evaluate(`${elements(selector, name)}.map(${NAME_OF})`);
  }

  async has(selector: string, name?: string | RegExp): Promise<boolean> {
    return (await this.names(selector, name)).length > 0;
  }

  async sees(selector: string, name?: string | RegExp): Promise<void> {
    await this.until(`${selector} ${name ?? ''}`, () => this.has(selector, name));
  }

  /** The router shows the old page until the new one has loaded, so this visits an empty page first. */
  async go(path: string): Promise<void> {
    const isBlank = () => this.has('main h1', 'Page not found');
    await this.driver.evaluate(navigateTo('/nowhere'));
    await this.until('the page to be left', isBlank);
    await this.driver.evaluate(navigateTo(path));
    await this.until(`${path} to open`, async () => !(await isBlank()));
    // A page reads its address, and may redirect, in effects that run a frame after it is drawn.
    await this.driver.evaluate(DRAWN);
  }

  /** Taps the first match, and returns its name. */
  async tap(selector: string, name?: string | RegExp): Promise<string> {
    await this.driver.evaluate('window.wasHit = false');
    const attempt = async () => {
      const point = await this.driver.evaluate(`window.wasHit || ${AIM}(${elements(selector, name)}[0])`);
      if (!Array.isArray(point)) return point;
      await this.driver.tapAt(point[0], point[1]);
      return this.driver.evaluate('window.wasHit');
    };
    await this.until(`a tap on ${selector} ${name ?? ''}`, attempt, (result) => result === true);
    return this.driver.evaluate('window.aimedAt');
  }

  /** Clicks a button that a phone's layout hides, and that therefore can't be tapped. */
  async clickHidden(selector: string, text: string): Promise<void> {
    const button = `[...document.querySelectorAll(${JSON.stringify(selector)})]
      .find((one) => one.textContent === ${JSON.stringify(text)})`;
    await this.until(`${selector} ${text}`, () => this.driver.evaluate(`((one) => (one?.click(), !!one))(${button})`));
  }

  /** Sends the events of a long press, which drivers with a mouse can't make. */
  async hold(selector: string, name: string | RegExp): Promise<void> {
    await this.sees(selector, name);
    await this.driver.evaluate(`['pointerdown', 'contextmenu', 'pointerup'].forEach((type) =>
      ${elements(selector, name)}[0].dispatchEvent(new PointerEvent(type, { bubbles: true, pointerType: 'touch' })))`);
  }

  async choose(item: string | RegExp): Promise<void> {
    await this.tap('.menu button', item);
    await this.becomes(() => this.has('.menu'), false);
  }

  async fill(selector: string, value: string): Promise<void> {
    await this.sees(selector);
    await this.driver.evaluate(`((input) => {
      input.value = ${JSON.stringify(value)};
      for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
    })(${elements(selector)}[0])`);
  }

  hears(title: string): Promise<void> {
    return this.becomes(() => this.driver.heard(), title);
  }

  async pause(): Promise<void> {
    if (await this.has('.player-controls .lamp', 'Pause')) await this.tap('.player-controls .lamp', 'Pause');
    await this.sees('.player-controls .lamp', 'Play');
    await this.hears('');
  }

  /** The current song and those after it, on the Now playing page. */
  queue(): Promise<string[]> {
    const titles = "[...document.querySelectorAll('main .queue > .song-grid .song-title')]";
    return this.driver.evaluate(`${titles}.map((title) => title.textContent)`);
  }
}
