// Tells the router the address, and follows links. It replaces preact-iso's provider, which can't route by fragment.
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { LocationProvider } from 'preact-iso';
import { currentAddress, normalizeAddress, pushAddress, relative, replaceAddress } from '../storage/address.ts';
import { refocusLink, rememberLink } from './followed-link.ts';

/** @returns undefined for a click that the browser should handle */
function linkToPage(event: MouseEvent): HTMLAnchorElement | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || event.button !== 0) return undefined;
  const link = event.composedPath().find((element) => element instanceof HTMLAnchorElement);
  if (link?.origin !== location.origin || link.target || link.hasAttribute('download')) return undefined;
  return link.getAttribute('href')?.startsWith('#') ? undefined : link;
}

export function AddressProvider({ children }: { readonly children: ComponentChildren }): VNode {
  const [{ url, wasPush }, setPlace] = useState({ url: relative(currentAddress()), wasPush: false });
  const shownUrl = useRef(url);
  shownUrl.current = url;

  function route(to: string, replace = false): void {
    // A second entry for the same page would make Back and Close seem to do nothing.
    const isPush = !replace && to !== relative(currentAddress());
    if (isPush) pushAddress(to);
    else replaceAddress(to);
    setPlace({ url: to, wasPush: isPush });
  }

  useLayoutEffect(() => {
    const followLink = (event: MouseEvent): void => {
      const link = linkToPage(event);
      if (link === undefined) return;
      event.preventDefault();
      rememberLink(link);
      route(relative(new URL(link.href)));
    };
    const followHistory = (): void => {
      // The tab's history may have entries from release 0.8 or earlier, which are at the bare address.
      normalizeAddress();
      const to = relative(currentAddress());
      // Back also closes dialogs, which return the focus themselves.
      if (to !== shownUrl.current) refocusLink();
      setPlace({ url: to, wasPush: false });
    };
    const listening = new AbortController();
    addEventListener('click', followLink, { signal: listening.signal });
    addEventListener('popstate', followHistory, { signal: listening.signal });
    return () => listening.abort();
  }, []);

  const value = useMemo(() => {
    const { pathname, searchParams } = new URL(location.origin + url);
    return {
      url,
      wasPush,
      path: pathname.replace(/\/$/, '') || '/',
      query: Object.fromEntries(searchParams),
      route,
      back: () => history.back(),
      forward: () => history.forward(),
    };
  }, [url]);
  return <LocationProvider.ctx.Provider value={value}>{children}</LocationProvider.ctx.Provider>;
}
