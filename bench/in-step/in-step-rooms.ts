// Two rooms with a browser each, for bench/in-step/in-step.ts. Somebody in the first one controls the music of both.
import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { openBrowser } from '../../test/lab/browser.ts';
import type { Lab } from '../../test/lab/lab.ts';
import type { Press, Pressed } from './in-step-heard.ts';
import { hurry, type SoundCard } from '../../test/lab/sound-card.ts';

const PEOPLE = ['Anna', 'Ben'] as const;
const HERE = 'This device';
const THERE = 'Ben’s computer';
const LAMP = '.player .lamp';
/** Time in which everything that was pressed is over. */
const SETTLED_MS = 1_500;

/** Script that moves a slider. */
const slide = (slider: string, value: number): string => `{
  const slider = document.querySelector('${slider}');
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(slider, ${value});
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  slider.dispatchEvent(new Event('change', { bubbles: true }));
}`;
const click = (selector: string): string => `document.querySelector('${selector}').click()`;

export class Rooms {
  readonly #page: Page;
  #isLate = false;

  private constructor(page: Page) {
    this.#page = page;
  }

  /** Opens both pages, and plays an album in the first room. */
  static async open(
    lab: Lab,
    card: SoundCard,
    options: { readonly chromium: string; readonly album: string },
  ): Promise<Rooms> {
    const open = async (person: string, i: number): Promise<Page> => {
      const host = lab.host(i + 1);
      const browser = await openBrowser(host, options.chromium, card.speaker(i));
      const page = await browser.newPage({ viewport: { width: 1440, height: 800 }, reducedMotion: 'reduce' });
      await page.addInitScript(`localStorage.setItem('profile', '${person}')`);
      await page.goto(`http://${host.address}:7700/albums`);
      return page;
    };
    const [page] = (await Promise.all(PEOPLE.map(open))) as [Page, Page];
    await page
      .getByRole('button', { name: `Play ${options.album}` })
      .first()
      .click();
    await page.locator(`${LAMP}[aria-label=Pause]`).waitFor();
    const rooms = new Rooms(page);
    // Both browsers make sound for the first time, and their threads for it begin.
    for (const to of [1, 0]) {
      await rooms.moveTo(to);
      hurry();
    }
    return rooms;
  }

  /** @returns time of the press, by the clock that all programs of this machine share */
  async #press(script: string): Promise<number> {
    const at = await this.#page.evaluate<number>(`(() => { const at = Date.now(); ${script}; return at; })()`);
    await pause(SETTLED_MS);
    return at;
  }

  async #pressInList(name: string): Promise<number> {
    if ((await this.#page.locator('.device').count()) === 0)
      await this.#page.getByRole('button', { name: 'Connect to a device' }).click();
    await this.#page.getByRole('button', { name, exact: true }).waitFor();
    return this.#press(click(`.device button[aria-label="${name}"]`));
  }

  /** Has the music sound in one room alone. */
  moveTo(room: number): Promise<number> {
    return this.#pressInList(`Play on ${room === 0 ? HERE : THERE}`);
  }

  /** Has the music sound in both rooms. */
  playInBoth(): Promise<number> {
    return this.#pressInList(`Also play on ${THERE}`);
  }

  async press(press: Press): Promise<Pressed> {
    // Far from where the song is, which a listener would not notice otherwise.
    this.#isLate = !this.#isLate;
    const second = (this.#isLate ? 28 : 5) + Math.floor(Math.random() * 7);
    const scripts: Record<Press, string> = {
      loud: slide('.player input.volume', 1),
      pause: click(LAMP),
      quiet: slide('.player input.volume', 0.2),
      resume: click(LAMP),
      seek: slide('.player .seek input', second),
    };
    return { press, at: await this.#press(scripts[press]) };
  }
}
