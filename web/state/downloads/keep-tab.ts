// Keeps a tab usable away from home over plain HTTP, where a reload or any but the bare address needs a computer.
import { isConnected } from '../../api/connection.ts';
import { stored } from '../../api/stored.ts';
import { parkedAddress, restoreAddress } from '../../storage/address.ts';
import { PLAYER_KEY } from '../../storage/launch.ts';

/** A phone may discard a hidden tab, and load its address again when it is shown. */
function park(): void {
  if (document.hidden && location.pathname !== '/' && stored(PLAYER_KEY) !== null)
    history.replaceState(history.state, '', parkedAddress());
}

if (!isSecureContext) {
  // A page that is being left is hidden too, but its timers no longer run.
  document.addEventListener('visibilitychange', () => (document.hidden ? setTimeout(park) : restoreAddress()));
  // Pulling the page down would reload it.
  isConnected.subscribe((is) => (document.documentElement.style.overscrollBehaviorY = is ? '' : 'contain'));
}
