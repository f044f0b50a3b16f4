// Whether anyone can see the page. A hidden page doesn't poll.
import { effect, signal, untracked } from '@preact/signals';

export const isVisible = signal(!document.hidden);
document.addEventListener('visibilitychange', () => (isVisible.value = !document.hidden));

/** Refreshes data that no event announces, at intervals while the page is visible and as soon as it is shown again.
 *  @returns a function that stops the polling */
export function pollWhileVisible(refresh: () => unknown, everyMs: number): () => void {
  let wasHidden = false;
  return effect(() => {
    if (!isVisible.value) return void (wasHidden = true);
    if (wasHidden) untracked(refresh);
    const timer = setInterval(refresh, everyMs);
    return () => clearInterval(timer);
  });
}
