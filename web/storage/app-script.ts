// Fetches and stores the script that opens without a network. Any failure leaves the stored one in place.
import { APP_END, PLAYER_KEY, type StoredPlayer } from './launch.ts';

export type AppScript = Pick<StoredPlayer, 'script' | 'etag'>;

/** A script is only stored if this much of `localStorage` stays free, which is enough for 2,000 unsent plays. */
const RESERVED_CHARACTERS = 500_000;
const RESERVED_KEY = 'reserved';

/** @param etag of the stored app
 *  @returns undefined if the stored app should stay */
export async function fetchApp(etag: AppScript['etag']): Promise<AppScript | undefined> {
  // A copy in the HTTP cache could push out the launcher, the cached page that runs this script.
  const response = await fetch('/offline-player.js', {
    cache: 'no-store',
    headers: etag ? { 'if-none-match': etag } : {},
  });
  const script = await response.text();
  if (script.trimEnd().endsWith(APP_END)) return { script, etag: response.headers.get('etag') };
  if (!etag) throw new Error('this computer has no app to store');
  return undefined;
}

/** @throws if there isn't enough room */
export function replaceApp(player: StoredPlayer): void {
  try {
    localStorage.setItem(RESERVED_KEY, ' '.repeat(RESERVED_CHARACTERS));
    localStorage.setItem(PLAYER_KEY, JSON.stringify(player));
  } finally {
    localStorage.removeItem(RESERVED_KEY);
  }
}
