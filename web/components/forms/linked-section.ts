// The section that the address names, such as /settings/advanced#network.
import type { RefObject } from 'preact';
import { useEffect, useReducer } from 'preact/hooks';
import { useLocation } from 'preact-iso';

const USER_INPUT = ['wheel', 'pointerdown', 'keydown'] as const;

/** Empty if the address names none. */
export function useLinkedId(): string {
  // The router reports its own navigation, and leaves a bare fragment to the browser.
  useLocation();
  const [, update] = useReducer((count: number, _: Event) => count + 1, 0);
  useEffect(() => {
    addEventListener('hashchange', update);
    return () => removeEventListener('hashchange', update);
  }, []);
  return location.hash.slice(1);
}

/** The sections above grow as their data arrives, so the section is kept in view until the user takes over. */
export function useScrollToLinked(sections: RefObject<HTMLElement | null>): void {
  const id = useLinkedId();
  const { path } = useLocation();
  useEffect(() => {
    if (id === '' || sections.current === null) return;
    const observer = new ResizeObserver(() => document.getElementById(id)?.scrollIntoView());
    observer.observe(sections.current);
    observer.observe(sections.current.closest('main') ?? sections.current);
    const stop = (): void => {
      observer.disconnect();
      for (const type of USER_INPUT) removeEventListener(type, stop);
    };
    for (const type of USER_INPUT) addEventListener(type, stop, { passive: true });
    return stop;
  }, [path, id]);
}
