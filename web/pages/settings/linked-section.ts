// Scrolls to the section that the address names, such as /settings#network.
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';

const USER_INPUT = ['wheel', 'pointerdown', 'keydown'] as const;

/** The sections above grow as their data arrives, so the section is kept in view until the user takes over. */
export function useLinkedSection(sections: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const id = location.hash.slice(1);
    if (id === '' || sections.current === null) return;
    const observer = new ResizeObserver(() => document.getElementById(id)?.scrollIntoView());
    observer.observe(sections.current.closest('main') ?? sections.current);
    const stop = (): void => {
      observer.disconnect();
      for (const type of USER_INPUT) removeEventListener(type, stop);
    };
    for (const type of USER_INPUT) addEventListener(type, stop, { passive: true });
    return stop;
  }, []);
}
