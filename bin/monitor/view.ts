// The state of the monitor's full-screen view (tab, pause, scrolling and search), and the keys that change it.
import type { TrafficLog, Lists } from './traffic-log.ts';

export const TABS = ['messages', 'order', 'elections', 'trouble'] as const;
export type Tab = (typeof TABS)[number];

/** Longest text to look for. */
const FIND_MAX = 40;

/** A key as Node's readline names it. */
export interface Key {
  readonly name?: string | undefined;
  readonly ctrl?: boolean;
  readonly sequence?: string;
}

export class View {
  tab: Tab = 'messages';
  /** Whether the messages tab includes routine traffic, such as heartbeats and other programs' mDNS. */
  all: boolean;
  /** Lists as they were when the person paused. */
  frozen: Lists | undefined;
  /** The number of lines by which the list is scrolled up from its end. */
  scroll = 0;
  /** The search text. Entries that don't contain it are hidden. */
  find = '';
  isTyping = false;
  readonly #heard: TrafficLog;

  constructor(heard: TrafficLog, { all }: { readonly all: boolean }) {
    this.#heard = heard;
    this.all = all;
  }

  get lists(): Lists {
    return this.frozen ?? this.#heard.lists();
  }

  /** Keeps the lists as they are now. */
  freeze(): void {
    this.frozen = this.#heard.lists();
  }

  /** @param page lines that one screen shows
   *  @returns whether the key means something here */
  press({ name = '', sequence = '' }: Key, page: number): boolean {
    if (this.isTyping) return this.#type(name, sequence);
    const tab = TABS[Number(sequence) - 1];
    if (tab) this.#turnTo(tab);
    else if (name === 'tab') this.#turnTo(TABS[(TABS.indexOf(this.tab) + 1) % TABS.length] as Tab);
    else if (name === 'space') this.#pause(!this.frozen);
    else if (name === 'a') this.all = !this.all;
    else if (sequence === '/') this.isTyping = true;
    else if (name === 'escape') this.find = '';
    else if (name === 'up' || name === 'pageup') this.#scrollBy(name === 'up' ? 1 : page);
    else if (name === 'down' || name === 'pagedown') this.#scrollBy(name === 'down' ? -1 : -page);
    else if (name === 'end') this.#pause(false);
    else return false;
    return true;
  }

  #turnTo(tab: Tab): void {
    this.tab = tab;
    this.scroll = 0;
  }

  #pause(isPaused: boolean): void {
    this.frozen = undefined;
    this.scroll = 0;
    if (isPaused) this.freeze();
  }

  /** Scrolling pauses the lists, so that they can be read. */
  #scrollBy(lines: number): void {
    if (!this.frozen) this.freeze();
    this.scroll = Math.max(0, this.scroll + lines);
  }

  #type(name: string, sequence: string): boolean {
    if (name === 'return' || name === 'enter') this.isTyping = false;
    else if (name === 'escape') [this.isTyping, this.find] = [false, ''];
    else if (name === 'backspace') this.find = this.find.slice(0, -1);
    else if (/^[^\p{Cc}]+$/u.test(sequence)) this.find = (this.find + sequence).slice(0, FIND_MAX);
    return true;
  }
}
