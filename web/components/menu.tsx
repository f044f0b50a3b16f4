// A context menu. On a phone it is a bottom sheet.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useCloseOnBack } from './close-on-back.ts';
import { Icon, type IconName } from './icon.tsx';
import './menu.css';
import { showError, showToast } from './toast.tsx';
import { lacksComputer, type MayWorkOffline, runOrExplain } from './needs-computer.tsx';
import { common } from '../locales/texts.ts';
import { currentAddress } from '../storage/address.ts';
import { navigate } from './navigate.ts';

export interface MenuItem extends MayWorkOffline {
  readonly icon?: IconName;
  readonly text: string;
  /** Key that does the same elsewhere on the page. */
  readonly key?: string;
  /** The heading of the group that the item is in. */
  readonly group?: string;
  /** Set for an option that is on or off. */
  readonly isChecked?: boolean;
  /** Whether exactly one option of the group is on. */
  readonly isRadio?: boolean;
  /** The page that the item leads to. */
  readonly href?: string;
  readonly act: () => unknown;
}

/** An item that leads to a page. Menus on that page leave it out. */
export const linkItem = (item: Omit<MenuItem, 'act'> & { readonly href: string }): MenuItem => ({
  ...item,
  act: () => navigate(item.href),
});

/** The items that can do something here and now. */
export const usableItems = (items: readonly MenuItem[]): MenuItem[] =>
  items.filter((item) => !lacksComputer(item) && item.href !== currentAddress().pathname);

interface OpenMenu {
  /** Name of what the menu is about. */
  readonly label: string;
  readonly items: readonly MenuItem[];
  readonly at: { readonly x: number; readonly y: number };
  readonly opener: Element | null;
}

const menu = signal<OpenMenu | null>(null);

export const isMenuOpen = (): boolean => menu.peek() !== null;

/** Opens a menu where the event happened: a press on "More", or the right button of the mouse. */
export function openMenu(event: Event, label: string, offered: readonly MenuItem[]): void {
  event.preventDefault();
  event.stopPropagation();
  const items = usableItems(offered);
  if (items.length === 0) return showToast(common.needsComputer);
  // An event has no current target any more if the items had to be loaded first.
  const place = ((event.currentTarget ?? event.target) as Element).getBoundingClientRect();
  const isPointed = event instanceof MouseEvent && event.clientX > 0;
  const at = {
    x: isPointed ? event.clientX : place.right,
    y: isPointed && event.type === 'contextmenu' ? event.clientY : place.bottom,
  };
  menu.value = { label, items, at, opener: document.activeElement };
}

function close(): void {
  const { opener } = menu.value ?? {};
  menu.value = null;
  if (opener instanceof HTMLElement) opener.focus();
}

const MOVES: Readonly<Record<string, (at: number, count: number) => number>> = {
  ArrowDown: (at, count) => (at + 1) % count,
  ArrowUp: (at, count) => (at - 1 + count) % count,
  Home: () => 0,
  End: (_at, count) => count - 1,
};

function itemButton({ icon, text, key, isChecked, isRadio, ...action }: MenuItem): VNode {
  const optionRole = isRadio ? 'menuitemradio' : 'menuitemcheckbox';
  return (
    <button
      type="button"
      role={isChecked === undefined ? 'menuitem' : optionRole}
      aria-checked={isChecked}
      onClick={(event) => {
        event.stopPropagation();
        close();
        Promise.resolve(runOrExplain(action)).catch(showError);
      }}
    >
      {icon && <Icon name={icon} />}
      {text}
      {key !== undefined && <kbd>{key}</kbd>}
      {isChecked && <Icon name="check" />}
    </button>
  );
}

function Menu({ label, items, at }: OpenMenu) {
  const box = useRef<HTMLDivElement>(null);
  const buttons = (): HTMLElement[] => [...(box.current?.querySelectorAll<HTMLElement>('button') ?? [])];
  useCloseOnBack(close);
  // A plain effect would take the focus a frame later, and miss a key pressed in between.
  useLayoutEffect(() => {
    const { current } = box;
    if (current === null) return;
    const { offsetWidth, offsetHeight } = current;
    // The menu opens beside the pointer, so that a second click chooses nothing.
    current.style.left = `${at.x + offsetWidth + 8 > innerWidth ? Math.max(8, at.x - offsetWidth) : at.x}px`;
    current.style.top = `${at.y + offsetHeight + 8 > innerHeight ? Math.max(8, at.y - offsetHeight) : at.y}px`;
    buttons()[0]?.focus();
  }, [at]);
  const press = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault();
      return close();
    }
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const all = buttons();
    all[move(all.indexOf(document.activeElement as HTMLElement), all.length)]?.focus();
  };
  return (
    <div class="menu-veil" onClick={close} onContextMenu={(event) => (event.preventDefault(), close())}>
      <div class="menu" role="menu" aria-label={label} tabIndex={-1} ref={box} onKeyDown={press}>
        <p class="menu-title slim cut" dir="auto" aria-hidden="true">
          {label}
        </p>
        {[...new Set(items.map(({ group }) => group))].map((group) => (
          <div key={group} role="group" aria-label={group}>
            {group && (
              <p class="menu-group soft small" aria-hidden="true">
                {group}
              </p>
            )}
            {items.filter((item) => item.group === group).map(itemButton)}
          </div>
        ))}
      </div>
    </div>
  );
}

export const MenuOutlet = () => (menu.value === null ? null : <Menu {...menu.value} />);
