// Keeps the keyboard's place when the control that was last used disappears, as the button of a removed folder does.
// The removal may come long after the click, and before or after a dialog closes, so the page is watched for it.
import { currentAddress } from '../storage/address.ts';

/** Text fields are left out, because focusing one would bring up a phone's keyboard. */
const CONTROLS = 'a[href], button:enabled, [role=row][tabindex]';

interface Ancestor {
  readonly element: Element;
  /** The position of the child that contained the control. */
  readonly index: number;
}

interface Place {
  readonly control: HTMLElement;
  /** From the control's parent outwards. */
  readonly ancestors: readonly Ancestor[];
  readonly path: string;
}

let lastUsed: Place | undefined;

function ancestorsOf(child: Element): Ancestor[] {
  const element = child.parentElement;
  if (element === null || element.matches('main, body')) return [];
  return [{ element, index: [...element.children].indexOf(child) }, ...ancestorsOf(element)];
}

/** The place stays with the control that opened a dialog or menu, so events inside those don't count. */
const isOnPage = (target: EventTarget | null): target is Element =>
  target instanceof Element && target.closest('dialog, .menu-veil') === null;

/** Scrolling gives up the place, because long lists also remove the rows that go out of sight. */
function forget({ target }: Event): void {
  if (target === document || isOnPage(target)) lastUsed = undefined;
}

function remember({ target }: Event): void {
  if (!isOnPage(target)) return;

  const control = target.closest<HTMLElement>(CONTROLS);
  lastUsed = control ? { control, ancestors: ancestorsOf(control), path: currentAddress().pathname } : undefined;
}

const isShown = (element: HTMLElement): boolean => element.getClientRects().length > 0;

/** Finds the first control of the item that took the removed one's place, or else of the item before it. */
function neighbourIn({ element, index }: Ancestor): HTMLElement | undefined {
  const items = [...element.children] as HTMLElement[];
  return [...items.slice(index), ...items.slice(0, index).reverse()]
    .flatMap((item) => [item, ...item.querySelectorAll<HTMLElement>(CONTROLS)])
    .find((candidate) => candidate.matches(CONTROLS) && isShown(candidate));
}

function successorOf({ control, ancestors, path }: Place): HTMLElement | null | undefined {
  // The browser forgets the opener when one dialog replaces another.
  if (control.isConnected) return control;

  const remaining = path === currentAddress().pathname ? ancestors.filter(({ element }) => element.isConnected) : [];
  for (const ancestor of remaining) {
    const neighbour = neighbourIn(ancestor);
    if (neighbour) return neighbour;
  }
  return document.getElementById('main');
}

function restore(): void {
  if (lastUsed === undefined || document.activeElement !== document.body) return;

  successorOf(lastUsed)?.focus({ preventScroll: true });
  // The page can't take the focus while a dialog is open, and neither can a button that is disabled while it works.
  if (document.activeElement !== document.body) lastUsed = undefined;
}

for (const type of ['click', 'contextmenu', 'keydown']) addEventListener(type, remember, { capture: true });
addEventListener('scroll', forget, { capture: true, passive: true });
new MutationObserver(restore).observe(document.body, { subtree: true, childList: true });
