// The section that the address names, such as /house#people.
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { keepScrolling } from '../keep-scrolling.ts';
import { currentAddress } from '../../storage/address.ts';

/** Empty if the address names none. */
export function useLinkedId(): string {
  useLocation();
  return currentAddress().hash.slice(1);
}

/** The sections above grow as their data arrives, so the section is kept in view until the user takes over. */
export function useScrollToLinked(sections: RefObject<HTMLElement | null>): void {
  const id = useLinkedId();
  const { path } = useLocation();
  useEffect(() => {
    if (id === '' || sections.current === null) return;
    return keepScrolling(() => document.getElementById(id)?.scrollIntoView(), sections.current);
  }, [path, id]);
}
