// Recognises a long press. iOS sends no contextmenu event, so it is timed here.

const LONG_PRESS_MS = 450;

/** Call this on `pointerdown`. Scrolling cancels the pointer, and with it the long press. */
export function afterLongPress(act: () => void): void {
  const listening = new AbortController();
  const timer = setTimeout(act, LONG_PRESS_MS);
  const end = (): void => {
    clearTimeout(timer);
    listening.abort();
  };
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, end, { signal: listening.signal });
}
