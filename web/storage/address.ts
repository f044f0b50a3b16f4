// Reads and changes the page's address. Plain HTTP has no service workers, so only two addresses open without a
// network: / and /?app, under which the browser caches the launcher (web/offline/launcher.ts). So over plain HTTP the
// address bar shows /albums as /?app#at=/albums, which this module hides from the rest of the app.
import { SECOND_ADDRESS } from '../../lib/second-address.ts';
import { ONLINE } from './launch.ts';

const PREFIX = '#at=/';

export const relative = ({ pathname, search, hash }: URL): string => pathname + search + hash;

/** Use this in place of `location`. */
export function currentAddress(): URL {
  const { origin, hash, href } = location;
  const address = new URL(hash.startsWith(PREFIX) ? `${origin}/${hash.slice(PREFIX.length)}` : href);
  // With a second slash, the path would name another host wherever it is used as a link.
  address.pathname = address.pathname.replace(/^\/+/, '/');
  if (address.pathname + address.search === SECOND_ADDRESS) address.search = '';
  return address;
}

const asFragment = (path: string): string => (path === '/' ? '' : PREFIX + path.slice(1));

const inAddressBar = (path: string): string =>
  location.origin + (isSecureContext ? path : SECOND_ADDRESS + asFragment(path));

/** Changes the address without changing the page. */
export const replaceAddress = (path: string): void => history.replaceState(history.state, '', inAddressBar(path));

export const pushAddress = (path: string): void => history.pushState({ hasPrevious: true }, '', inAddressBar(path));

/** Whether Back leads to another page of the app. */
export const hasPreviousPage = (): boolean => history.state?.hasPrevious === true;

/** Loads the current page again. Unlike `location.reload()`, this lets the cached launcher answer. */
export function reopen(): void {
  if (isSecureContext) return location.reload();
  // A reload may have deleted the launcher under the second address, but never the one under the bare address.
  location.replace(`/${asFragment(relative(currentAddress()))}`);
}

/** Gives the address that was opened its usual form. Links with a fragment, such as invitations, keep theirs. */
export function normalizeAddress(): void {
  const { pathname, search, hash } = location;
  // The launcher adds this parameter to get past the browser's cache.
  const isPastCache = search === `?${ONLINE}`;
  if (isPastCache) history.replaceState(null, '', pathname + hash);

  const isBare = pathname === '/' && (search === '' || isPastCache);
  if (isBare && !isSecureContext) history.replaceState(history.state, '', SECOND_ADDRESS + hash);

  // A page that keeps something in its history entry would lose it by reloading through the launcher.
  if (hash.startsWith(PREFIX) || (hash === '' && history.state === null)) replaceAddress(relative(currentAddress()));
}
