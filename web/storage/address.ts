// Over plain HTTP, only the bare address opens without a network. So a page's address can be kept in its fragment.
import { ONLINE } from './launch.ts';

const PARKED = '#at=/';

export const parkedAddress = (): string => `/${PARKED}${location.href.slice(location.origin.length + 1)}`;

/** Loads the current page again. Unlike `location.reload()`, this lets the cached launcher answer. */
export const reopen = (): void =>
  isSecureContext || location.pathname === '/' ? location.reload() : location.replace(parkedAddress());

/** Undoes `parkedAddress`, and removes the parameter that the launcher adds to get past the browser's cache. */
export function restoreAddress(): void {
  const { origin, pathname, search, hash } = location;
  if (hash.startsWith(PARKED)) history.replaceState(history.state, '', `${origin}/${hash.slice(PARKED.length)}`);
  else if (search === `?${ONLINE}`) history.replaceState(null, '', pathname + hash);
}
