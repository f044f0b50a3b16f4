// Toasts, shown one at a time, with an optional Undo button.
import { signal } from '@preact/signals';
import { common } from '../locales/texts.ts';
import { Refusal } from '../api/client.ts';
import { reasonOf } from './error-message.ts';
import { NoAnswer } from '../api/machines.ts';
import { Button } from './controls.tsx';
import './toast.css';

interface Toast {
  readonly text: string;
  readonly undo?: () => unknown;
}

const SHOWN_MS = 6_000;

const toast = signal<Toast | null>(null);
let timer: ReturnType<typeof setTimeout> | undefined;

/** Messages that wait until nothing else is shown. */
const waiting: string[] = [];

export function tell(text: string, undo?: () => unknown): void {
  clearTimeout(timer);
  toast.value = undo === undefined ? { text } : { text, undo };
  timer = setTimeout(end, SHOWN_MS);
}

function end(): void {
  toast.value = null;
  const next = waiting.shift();
  if (next !== undefined) tell(next);
}

/** Shows a toast that the user didn't trigger. It waits its turn, because the current one may be the only way to
 *  undo something. */
export function tellLater(text: string): void {
  waiting.push(text);
  if (toast.value === null) end();
}

/** Shows an error as a toast. */
export function tellTrouble(error: unknown): void {
  if (!(error instanceof Refusal || error instanceof NoAnswer)) console.error(error);
  tell(reasonOf(error));
}

/** Runs the current toast's undo action, if it has one. */
export function undoTold(): void {
  const undo = toast.value?.undo;
  toast.value = null;
  if (undo !== undefined) void Promise.resolve(undo()).catch(tellTrouble);
}

export const ToastPlace = () => (
  <div role="status">
    {toast.value !== null && (
      <div class="toast night">
        <span>{toast.value.text}</span>
        {toast.value.undo !== undefined && (
          <Button onClick={undoTold}>
            {common.undo} <kbd>Ctrl Z</kbd>
          </Button>
        )}
      </div>
    )}
  </div>
);
