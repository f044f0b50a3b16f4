// The page's address. Plain HTTP has no service workers, and only the bare address opens without a network. So there
// the address bar shows /albums as /#at=/albums, and only this module knows it.
import { ONLINE } from './launch.ts';

const PREFIX = '#at=/';

export const relative = ({ pathname, search, hash }: URL): string => pathname + search + hash;

/** Use this in place of `location`. */
export function currentAddress(): URL {
  const { origin, hash, href } = location;
  const address = new URL(hash.startsWith(PREFIX) ? `${origin}/${hash.slice(PREFIX.length)}` : href);
  // With a second slash, the path would name another host wherever it is used as a link.
  address.pathname = address.pathname.replace(/^\/+/, '/');
  return address;
}

const inAddressBar = (path: string): string =>
  location.origin + (isSecureContext || path === '/' ? path : `/${PREFIX}${path.slice(1)}`);

/** Changes the address without changing the page. */
export const replaceAddress = (path: string): void => history.replaceState(history.state, '', inAddressBar(path));

export const pushAddress = (path: string): void => history.pushState({ hasPrevious: true }, '', inAddressBar(path));

/** Whether Back leads to another page of the app. */
export const hasPreviousPage = (): boolean => history.state?.hasPrevious === true;

/** Loads the current page again. Unlike `location.reload()`, this lets the cached launcher answer. */
export function reopen(): void {
  if (isSecureContext) return location.reload();
  const address = inAddressBar(relative(currentAddress()));
  // The browser loads nothing if only the fragment changes.
  history.replaceState(null, '', `/?${ONLINE}`);
  location.replace(address);
}

/** Gives the address that was opened its usual form. Links with a fragment, such as invitations, keep theirs. */
export function normalizeAddress(): void {
  const { pathname, search, hash } = location;
  // The launcher adds this parameter to get past the browser's cache.
  if (search === `?${ONLINE}`) history.replaceState(null, '', pathname + hash);
  // A page that keeps something in its history entry would lose it by reloading through the launcher.
  if (hash.startsWith(PREFIX) || (hash === '' && history.state === null)) replaceAddress(relative(currentAddress()));
}
