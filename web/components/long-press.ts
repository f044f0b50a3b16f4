// Recognises a long press. iOS sends no contextmenu event, so it is timed here.

const LONG_PRESS_MS = 450;

/** The finger that opened a menu is still down, and its remaining events would close the menu or choose from it. */
function ignoreRestOfPress(): void {
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  const ignore = (event: MouseEvent): void => {
    // A click that a script or a screen reader makes has no count.
    if (event.type === 'click' && event.detail === 0) return;
    event.preventDefault();
    event.stopPropagation();
  };
  for (const type of ['mousedown', 'click', 'contextmenu'] as const) addEventListener(type, ignore, options);
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => listening.abort(), options);
}

/** Call this on `pointerdown`. Scrolling cancels it, and so does Android's contextmenu event if that comes first. */
export function afterLongPress(act: () => void): void {
  const listening = new AbortController();
  const timer = setTimeout(() => {
    ignoreRestOfPress();
    act();
  }, LONG_PRESS_MS);
  const end = (): void => {
    clearTimeout(timer);
    listening.abort();
  };
  for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
    addEventListener(type, end, { signal: listening.signal, capture: true });
}
