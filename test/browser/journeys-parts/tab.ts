// A browser tab as a person uses it: controls are found by their labels, and operated with a real mouse and keyboard.
import { until } from '../../lab/until.ts';
import type { Driver } from './engine.ts';

/** WebDriver's codes for keys. */
export const ENTER = '\uE007';
export const ESCAPE = '\uE00C';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** Returns the box of the control with a label, if nothing covers it. Otherwise, it returns the labels that exist. */
const FIND_CONTROL = `
  const [label, within] = arguments;
  const labelOf = (control) => (control.ariaLabel ?? (control.labels?.[0] ?? control).innerText).trim();
  const controls = [...document.querySelectorAll(within + ' :is(a, button, input, summary):not(:disabled)')]
    .filter((control) => control.getClientRects().length > 0);
  const isUncovered = (control) => {
    const { left, top, width, height } = control.getBoundingClientRect();
    return control.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  };
  for (const control of controls.filter((one) => labelOf(one).split('\\n').includes(label))) {
    if (!isUncovered(control)) control.scrollIntoView({ block: 'center', behavior: 'instant' });
    if (isUncovered(control)) return control.getBoundingClientRect().toJSON();
  }
  return controls.map(labelOf);`;

const TEXTS = 'return [...document.querySelectorAll(arguments[0])].map((element) => element.innerText)';

const DOWN = { type: 'pointerDown', button: 0 };
const UP = { type: 'pointerUp', button: 0 };

/** `across` and `down` are shares of the box's size, from its top left corner. */
const moveTo = ({ left, top, width, height }: Box, across = 0.5, down = 0.5): object => ({
  type: 'pointerMove',
  x: Math.round(left + width * across),
  y: Math.round(top + height * down),
});

export class Tab {
  readonly #driver: Driver;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  /** Types an address, and waits until its page has replaced the current one. */
  async open(url: string): Promise<void> {
    await this.#driver.evaluate('window.isLeft = true', []);
    await this.#driver.go(url);
    await this.until(`${url} opens`, 'return !window.isLeft && document.querySelector("main") !== null', Boolean);
  }

  /** Opens an address in a new tab, which takes the place of this one. */
  async openInNewTab(url: string): Promise<void> {
    await this.#driver.replaceTab();
    await this.open(url);
  }

  /** @param options.within a selector for the part of the page
   *  @param options.across where to click, as a share of the control's width */
  async click(label: string, options: { readonly within?: string; readonly across?: number } = {}): Promise<void> {
    await this.#useMouse([moveTo(await this.finds(label, options.within), options.across), DOWN, UP]);
  }

  /** Drags one control to just above the middle of another. */
  async drag(label: string, toLabel: string): Promise<void> {
    const to = await this.finds(toLabel);
    const from = await this.finds(label);
    await this.#useMouse([moveTo(from), DOWN, moveTo(to, 0.5, 1), moveTo(to, 0.5, 0.1), UP]);
  }

  async type(label: string, text: string): Promise<void> {
    await this.click(label);
    await this.press(text);
  }

  async press(keys: string): Promise<void> {
    const actions = [...keys].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    await this.#driver.perform({ type: 'key', id: 'keyboard', actions });
  }

  /** Waits until an element shows this text. */
  async shows(text: string, selector = 'body'): Promise<void> {
    const hasText = (texts: string[]): boolean => texts.some((one) => one.includes(text));
    await this.until(`${selector} shows "${text}"`, TEXTS, hasText, [selector]);
  }

  /** Waits until the elements have exactly these texts. */
  async lists(selector: string, texts: readonly string[]): Promise<void> {
    const isSame = (shown: string[]): boolean => shown.join() === texts.join();
    await this.until(`${selector} lists ${texts.join()}`, TEXTS, isSame, [selector]);
  }

  /** The address and the text of the page, to explain a failure. */
  describe(): Promise<unknown> {
    return this.#driver.evaluate('return location.href + "\\n" + document.body.innerText', []);
  }

  /** Runs the body of a function in the page until `holds` accepts its result. */
  async until<T>(claim: string, script: string, holds: (value: T) => boolean, args: unknown[] = []): Promise<T> {
    // A script fails if its page is replaced while it runs.
    const read = (): Promise<{ readonly value: T } | { readonly error: string }> =>
      this.#driver.evaluate(script, args).then(
        (value) => ({ value: value as T }),
        (error: unknown) => ({ error: String(error) }),
      );
    const isAccepted = (result: object): boolean =>
      'value' in result && result.value !== null && holds(result.value as T);
    const { value: result } = await until(claim, read, isAccepted);
    return (result as { readonly value: T }).value;
  }

  /** Waits until a control is uncovered and has stopped moving. */
  finds(label: string, within = 'body'): Promise<Box> {
    let previous = '';
    const isSteady = (found: Box | string[]): boolean => {
      const isSame = JSON.stringify(found) === previous;
      previous = JSON.stringify(found);
      return isSame && !Array.isArray(found);
    };
    return this.until<Box>(`"${label}" can be clicked`, FIND_CONTROL, isSteady, [label, within]);
  }

  async #useMouse(actions: readonly object[]): Promise<void> {
    await this.#driver.perform({ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions });
  }
}
