// Registers this browser as a device that others can play music on. One tab is the player, and the other tabs are
// remote controls for it.
import { signal } from '@preact/signals';
import { store, stored } from './stored.ts';

const STORED = 'device';
/** The time that the player tab needs to answer a new tab. */
const ANSWER_MS = 100;

export const randomId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** Id that this browser chose for itself. */
export const device = stored(STORED) ?? randomId();
store(STORED, device);

const isTablet =
  /iPad|Android(?!.*Mobile)/.test(navigator.userAgent) ||
  (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

export const deviceType = isTablet ? 'tablet' : /Mobi|iPhone/.test(navigator.userAgent) ? 'phone' : 'computer';

/** True if this tab makes the sound of this browser. */
export const isPlayerTab = signal(true);

/** Output latency beyond what the browser reports, such as that of Bluetooth. */
export const latencyMs = signal(0);

/** Messages between tabs: the player tab has closed, the sender is the player, or the sender asks which tab is. */
type Said = 'free' | 'mine' | 'whose';

const tabs = new BroadcastChannel('player');
const say = (what: Said): void => tabs.postMessage(what);

tabs.onmessage = ({ data }: MessageEvent<Said>) => {
  if (data === 'mine') isPlayerTab.value = false;
  else if (data === 'whose' && isPlayerTab.value) say('mine');
  else if (data === 'free') setTimeout(claim, Math.random() * ANSWER_MS);
};

/** Becomes the player, unless another tab is. */
function claim(): void {
  isPlayerTab.value = true;
  say('whose');
}

/** Makes this tab the player, because browsers only allow audio in a tab that the user has interacted with. */
export function becomePlayerTab(): void {
  if (isPlayerTab.peek()) return;
  isPlayerTab.value = true;
  say('mine');
}

claim();
/** Resolves when other tabs had the time to say that they are the player. */
export const playerTabChosen = new Promise<void>((resolve) => setTimeout(resolve, ANSWER_MS / 2));
addEventListener('pagehide', () => isPlayerTab.peek() && say('free'));
addEventListener('pageshow', ({ persisted }) => persisted && claim());
