// Makes a button or form ignore taps until its action has been answered, so that nothing is created, restored or
// deleted twice. Buttons need no code for this: a POST that is sent during a tap holds the control that was tapped.
// So does a change to the downloads or uploads of this browser (api/local-change.ts).
import { requestHooks } from '../api/client.ts';

/** Toggles act on every tap. */
const TOGGLES = '[aria-pressed], [aria-checked], [aria-expanded]';
/** Playback controls do too. These are the requests that playing music sends, and likes, which also have a key. */
const PLAYBACK = /^\/api\/(bookmarks|devices|explicit\/check|plays?|queues|radio|skips|songs\/outside-limit|stars)\b/;

interface Tap {
  readonly event: Event;
  /** The button, or a form that has none. */
  readonly control: Element;
  /** The number of its actions that haven't been answered. */
  open: number;
  wasHeld: boolean;
  /** Whether its control's `aria-disabled` is set here. */
  isMarked?: boolean;
}

const held = new WeakSet<Element>();
let latest: Tap | undefined;
/** The tap whose answer has just arrived. Its action may go on with another request. */
let continuing: Tap | undefined;

function noteTap(event: Event, control: Element | null): void {
  // An action that opens a page or a file picker clicks a hidden element, which is no new tap.
  if (control === null && !event.isTrusted) return;

  // A quick answer can come between the two taps of a double tap, and by then another control may be in that place.
  const isSecondTap = latest?.wasHeld && (event as UIEvent).detail === 2;
  if (isSecondTap || (control && (held.has(control) || control.getAttribute('aria-disabled') === 'true'))) {
    event.preventDefault();
    event.stopImmediatePropagation();
    return;
  }

  continuing = undefined;
  latest = control && !control.matches(TOGGLES) ? { event, control, open: 0, wasHeld: false } : undefined;
  // A menu closes at once, so a second tap would reach the page below it, or the dialog that it opened.
  if (control?.role === 'menuitem') holdTap(Promise.resolve());
}

/** Holds the control that is being tapped, if any, until `answer` has settled. An action calls this itself if it
 *  waits for something else before its first POST. */
export function holdTap(answer: Promise<unknown>): void {
  const tap = latest?.event.eventPhase ? latest : continuing;
  if (tap === undefined) return;

  const { control } = tap;
  // A control that renders this attribute keeps it up to date itself.
  if (!tap.wasHeld) tap.isMarked = !control.hasAttribute('aria-disabled');
  if (tap.isMarked) control.setAttribute('aria-disabled', 'true');
  held.add(control);
  tap.wasHeld = true;
  tap.open += 1;

  const release = (): void => {
    if (continuing === tap) continuing = undefined;
    tap.open -= 1;
    if (tap.open > 0) return;
    held.delete(control);
    if (tap.isMarked) control.removeAttribute('aria-disabled');
  };
  const onAnswer = (): void => {
    continuing = tap;
    setTimeout(release);
  };
  answer.then(onAnswer, onAnswer);
}

requestHooks.onPost = (path, answer) => {
  if (!PLAYBACK.test(path)) holdTap(answer);
};
requestHooks.onLocalChange = holdTap;
addEventListener('click', (event) => noteTap(event, (event.target as Element).closest('button')), true);
addEventListener('submit', (event) => noteTap(event, event.submitter ?? (event.target as Element)), true);
