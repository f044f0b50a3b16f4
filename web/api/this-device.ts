// Makes this browser a device of the house, on which people can play music from elsewhere. Of several tabs one is the
// player. The others show and control what it plays.
import { signal } from '@preact/signals';
import { store, stored } from './stored.ts';

const STORED = 'device';
/** Time in which a tab that plays answers a new one. */
const ANSWER_MS = 100;

const newDevice = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** Id that this browser chose for itself. */
export const device = stored(STORED) ?? newDevice();
store(STORED, device);

const isTablet =
  /iPad|Android(?!.*Mobile)/.test(navigator.userAgent) ||
  (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

export const deviceType = isTablet ? 'tablet' : /Mobi|iPhone/.test(navigator.userAgent) ? 'phone' : 'computer';

/** True if this tab makes the sound of this browser. */
export const isPlayerTab = signal(true);

/** Time that the sound takes from this browser to the ears, beyond what the browser knows. Bluetooth adds some. */
export const lateMs = signal(0);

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

/** Has this tab make the sound from now on. Browsers allow sound where somebody pressed something. */
export function soundInThisTab(): void {
  if (isPlayerTab.peek()) return;
  isPlayerTab.value = true;
  say('mine');
}

claim();
/** Resolves when other tabs had the time to say that they are the player. */
export const tabsAsked = new Promise<void>((resolve) => setTimeout(resolve, ANSWER_MS / 2));
addEventListener('pagehide', () => isPlayerTab.peek() && say('free'));
addEventListener('pageshow', ({ persisted }) => persisted && claim());
