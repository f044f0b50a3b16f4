// A modal dialog. On a phone it is a bottom sheet.
import { signal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { common } from '../locales/texts.ts';
import { useCloseOnBack } from './close-on-back.ts';
import { IconButton } from './controls.tsx';
import './sheet.css';
import { ToastOutlet } from './toast.tsx';
import { type MayWorkOffline, NeedsComputer } from './needs-computer.tsx';

interface SheetProps extends MayWorkOffline {
  readonly title: string;
  readonly isWide?: boolean;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

const TEXT_FIELDS = ':is(input, textarea):read-write';

/** Shows a dialog, whose field with `autofocus` gets the focus. Without one the first text field gets it, except on a
 *  touch screen, where the keyboard would cover the dialog's other choices. */
function show(dialog: HTMLDialogElement): void {
  dialog.showModal();
  if (dialog.querySelector('[autofocus]') || matchMedia('(pointer: coarse)').matches) return;
  dialog.querySelector<HTMLElement>(TEXT_FIELDS)?.focus();
}

/** The browser keeps the focus inside, closes it with Escape, and gives the focus back. If the opener has gone,
 *  keep-focus.ts finds its neighbour. */
export function Sheet({ title, isWide = false, worksOffline, onClose, children }: SheetProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => show(dialog.current!), []);
  useCloseOnBack(() => dialog.current?.close());

  // People tap beside a dialog to put a phone's keyboard away, which must not discard what they have typed into a form.
  const isEdited = useRef(false);
  const noteEdit = ({ target }: Event): void =>
    void (isEdited.current ||= (target as Element).matches(`form ${TEXT_FIELDS}`));
  const closeOnBackdrop = ({ target }: Event): void => {
    if (target === dialog.current && !isEdited.current) dialog.current?.close();
  };

  return (
    <dialog
      class={`sheet ${isWide ? 'wide-sheet' : ''}`}
      ref={dialog}
      aria-labelledby={titleId}
      onClose={() => dialog.current !== null && onClose()}
      onInput={noteEdit}
      onClick={closeOnBackdrop}
    >
      <div class="sheet-body">
        <div class="line">
          <h2 id={titleId}>{title}</h2>
          <IconButton icon="close" label={common.close} class="push" onClick={() => dialog.current?.close()} />
        </div>
        {worksOffline ? children : <NeedsComputer>{children}</NeedsComputer>}
      </div>
      <ToastOutlet />
    </dialog>
  );
}

/** The one dialog that is open. */
const shown = signal<VNode | null>(null);

export const isSheetOpen = (): boolean => document.querySelector('.sheet[open]') !== null;

/** Opens a dialog from anywhere: a part that draws a Sheet, and calls `closeSheet` as its onClose. */
export const openSheet = (sheet: VNode): void => void (shown.value = sheet);
export function closeSheet(): void {
  // Only this gives the focus back.
  document.querySelector<HTMLDialogElement>('.sheet[open]')?.close();
  shown.value = null;
}

/** Renders the open dialog, or else the toasts. A dialog covers the page, so it renders the toasts itself. */
export const SheetOutlet = () => shown.value ?? <ToastOutlet />;
