// Media queries as signals, for layouts that the style sheets can't decide alone.
import { type ReadonlySignal, signal } from '@preact/signals';

export function matches(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const isMatching = signal(media.matches);
  media.addEventListener('change', () => (isMatching.value = media.matches));
  return isMatching;
}

/** Whether pages have a phone's layout. It changes when a phone is turned, or a window is resized or zoomed. */
export const isNarrow = matches('(max-width: 700px)');
