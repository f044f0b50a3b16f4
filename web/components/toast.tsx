// Toasts, shown one at a time, with an optional Undo button.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { common } from '../locales/texts.ts';
import { ApiError } from '../api/client.ts';
import { errorMessage } from './error-message.ts';
import { NoResponseError } from '../api/machines.ts';
import { Button } from './controls.tsx';
import './toast.css';

/** A message with a link is a node. */
type Message = string | VNode;

interface Toast {
  readonly text: Message;
  readonly undo?: () => unknown;
}

const SHOWN_MS = 6_000;

const toast = signal<Toast | null>(null);
let timer: ReturnType<typeof setTimeout> | undefined;

/** Messages that wait until nothing else is shown. */
const waiting: Message[] = [];

export function showToast(text: Message, undo?: () => unknown): void {
  clearTimeout(timer);
  toast.value = undo === undefined ? { text } : { text, undo };
  timer = setTimeout(end, SHOWN_MS);
}

function end(): void {
  toast.value = null;
  const next = waiting.shift();
  if (next !== undefined) showToast(next);
}

/** Ends the toast that has this undo action, if it is still shown. */
export function hideToast(undo: () => unknown): void {
  if (toast.peek()?.undo !== undo) return;
  clearTimeout(timer);
  end();
}

/** Shows a toast that the user didn't trigger. It waits its turn, because the current one may be the only way to
 *  undo something. */
export function queueToast(text: Message): void {
  waiting.push(text);
  if (toast.value === null) end();
}

/** Shows an error as a toast. */
export function showError(error: unknown): void {
  if (!(error instanceof ApiError || error instanceof NoResponseError)) console.error(error);
  showToast(errorMessage(error));
}

/** Runs the current toast's undo action, if it has one. */
export function undoToast(): void {
  const undo = toast.value?.undo;
  toast.value = null;
  if (undo !== undefined) void Promise.resolve(undo()).catch(showError);
}

export const ToastOutlet = () => (
  <div role="status">
    {toast.value !== null && (
      <div class="toast night">
        <span>{toast.value.text}</span>
        {toast.value.undo !== undefined && (
          <Button onClick={undoToast}>
            {common.undo} <kbd>Ctrl Z</kbd>
          </Button>
        )}
      </div>
    )}
  </div>
);
