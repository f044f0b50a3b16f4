// Returns the focus to the link that was followed, when Back leads to its page. The page is rendered again, so its
// history entry keeps the link's address and position.

interface FollowedLink {
  readonly href: string | null;
  readonly x: number;
  readonly y: number;
}

function placeOf(link: Element): FollowedLink {
  const { x, y } = link.getBoundingClientRect();
  return { href: link.getAttribute('href'), x, y: y + scrollY };
}

export function rememberLink(link: Element): void {
  history.replaceState({ ...history.state, followed: placeOf(link) }, '');
}

/** A page can have many links to one address, such as an artist's name in each row. */
function nearestTo({ href, x, y }: FollowedLink): HTMLElement | undefined {
  const distanceOf = (link: Element): number => {
    const place = placeOf(link);
    return Math.hypot(place.x - x, place.y - y);
  };
  return [...document.links]
    .filter((link) => link.getAttribute('href') === href && link.offsetWidth > 0)
    .sort((a, b) => distanceOf(a) - distanceOf(b))[0];
}

/** Looks for the link whenever the page changes, because its data, its scroll position and the rows of a long list
 *  arrive one after another. It stops as soon as the user does anything. */
export function refocusLink(): void {
  const followed: FollowedLink | undefined = history.state?.followed;
  if (followed === undefined) return;
  let focused = document.activeElement;
  const listening = new AbortController();
  const observer = new MutationObserver(() => {
    const { activeElement } = document;
    // A screen reader can move the focus without any key or pointer event.
    const hasMoved = activeElement !== focused && !activeElement?.matches('body, main');
    if (hasMoved || history.state?.followed?.href !== followed.href) return stop();
    nearestTo(followed)?.focus({ preventScroll: true });
    focused = document.activeElement;
  });
  function stop(): void {
    observer.disconnect();
    listening.abort();
  }
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  for (const type of ['wheel', 'pointerdown', 'keydown', 'popstate'])
    addEventListener(type, stop, { capture: true, passive: true, signal: listening.signal });
}
