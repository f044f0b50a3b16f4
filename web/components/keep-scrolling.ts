// Holds a scroll position while the page grows, as it does when its data arrives.

const USER_INPUT = ['wheel', 'pointerdown', 'keydown'] as const;

/** Calls `scroll` whenever the page changes size, until the user takes over. @returns a function that stops it */
export function keepScrolling(scroll: () => void, ...parts: readonly Element[]): () => void {
  const observer = new ResizeObserver(scroll);
  for (const element of [...document.getElementsByTagName('main'), ...parts]) observer.observe(element);
  const stop = (): void => {
    observer.disconnect();
    for (const type of USER_INPUT) removeEventListener(type, stop);
  };
  for (const type of USER_INPUT) addEventListener(type, stop, { passive: true });
  return stop;
}
