// Decides what the stored app does when the launcher finds a computer. It usually reconnects like any open page.
import { isConnected } from '../api/connection.ts';
import { isPlaying } from '../state/player/now.ts';
import { otherLibrary } from '../widgets/layout/other-library.tsx';

/** If the app hasn't reconnected after this many offers, the computer is in another network or needs a login. */
const OFFERS_BEFORE_ASKING = 2;

let offers = 0;
let isInUse = false;
for (const type of ['pointerdown', 'keydown', 'click', 'input'])
  addEventListener(type, () => (isInUse = true), { capture: true, once: true });

export function offerLibrary(url: string | undefined): void {
  isInUse ||= isPlaying.peek();
  offers = url && !isConnected.peek() ? offers + 1 : 0;
  otherLibrary.value = offers >= OFFERS_BEFORE_ASKING ? url : undefined;
  if (url && !isInUse) location.replace(url);
}
