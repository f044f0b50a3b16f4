// Stores the top of the listener's wishlist in this browser, so that it opens away from home.
import { effect, type ReadonlySignal } from '@preact/signals';
import { askComputer } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { hasStoredWishlist } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasName, isGuest, profile } from '../../api/session.ts';
import { isPortable } from './ahead.ts';
import { isAtHome, type Owner, owner } from './owner.ts';

const STORED_ROWS = 500;
/** The delay lets the page load first, and turns a burst of changes into one request. */
const DELAY_MS = 2_000;

async function checkStore(who: Owner | undefined): Promise<void> {
  const list = await who?.store.get('wishlist', '').catch(console.warn);
  if (who === owner.peek()) hasStoredWishlist.value = Boolean(list?.total);
}

const refresh = oneAtATime(async () => {
  const who = owner.peek();
  const list = await askComputer('GET /api/wishlist', { query: { profile: profile.peek(), limit: STORED_ROWS } });
  const staysEmpty = list.total === 0 && !hasStoredWishlist.peek();
  if (!who || staysEmpty || !(await isAtHome(who))) return;
  await who.store.set('wishlist', '', list);
  await checkStore(who);
});

export function keepWishlistStored(hasDownloads: ReadonlySignal<boolean | undefined>): void {
  owner.subscribe((who) => {
    hasStoredWishlist.value = undefined;
    void checkStore(who);
  });
  effect(() => {
    const leavesHome = isPortable || hasDownloads.value || hasStoredWishlist.value;
    if (!leavesHome || !owner.value || !isConnected.value || !hasName.value || isGuest.value) return;
    for (const topic of ['catalog', 'imports', 'playlists', 'ownWishlist'] as const) void changes[topic].value;
    const timer = setTimeout(refresh, DELAY_MS);
    return () => clearTimeout(timer);
  });
}
