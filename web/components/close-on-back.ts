// Makes the browser's Back button close an open dialog or menu instead of leaving the page.
//
// Opening one adds a second history entry for the same address. If it is closed in some other way, that entry stays, and
// Back skips it later. Removing it with `history.back()` is asynchronous, and would race with code that closes a dialog
// and then navigates.
import { useLayoutEffect } from 'preact/hooks';

interface EntryState {
  /** `below` is the page's own entry, and `above` is the one that was added for dialogs. */
  readonly layer?: 'above' | 'below' | undefined;
}

const closers = new Set<() => void>();

const entry = (): EntryState => (history.state as EntryState | null) ?? {};
const setLayer = (layer: EntryState['layer']): void => history.replaceState({ ...entry(), layer }, '');

function addEntry(): void {
  if (entry().layer === 'above') return;
  setLayer('below');
  history.pushState({ ...entry(), layer: 'above' }, '');
}

addEventListener('popstate', () => {
  const isBelow = entry().layer === 'below';
  if (isBelow) setLayer(undefined);
  if (isBelow && closers.size === 0) history.back();
  for (const close of closers) close();
});

/** Calls `close` when the user goes back while the component is shown. */
export function useCloseOnBack(close: () => void): void {
  useLayoutEffect(() => {
    addEntry();
    closers.add(close);
    return () => void closers.delete(close);
  }, []);
}

/** The same for a part of a page: render it while that part is open. */
export function CloseOnBack({ close }: { readonly close: () => void }): null {
  useCloseOnBack(close);
  return null;
}
