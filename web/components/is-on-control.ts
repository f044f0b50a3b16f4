// Tells a click on a button or link from one on the row or bar around it.

/** It searches the event's path, because the target may have left the page, as the pause icon does when pressed. */
export const isOnControl = (event: Event, controls = 'a, button'): boolean =>
  event.composedPath().some((node) => node instanceof Element && node.matches(controls));
