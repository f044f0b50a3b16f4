// Runs a form's action, and shows any error beside the form.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { ApiError } from '../../api/client.ts';
import { errorMessage } from '../error-message.ts';

/** More specific messages, by error code. */
export type Reasons = Readonly<Record<string, string>>;

export interface Attempt {
  readonly isBusy: boolean;
  /** Does one thing at a time. @returns whether it was done */
  readonly attempt: (work: () => Promise<unknown>, reasons?: Reasons) => Promise<boolean>;
  /** Why the latest attempt failed. */
  readonly fault: VNode | null;
}

export function useAttempt(): Attempt {
  const isBusy = useSignal(false);
  const reason = useSignal('');
  const attempt = async (work: () => Promise<unknown>, reasons: Reasons = {}): Promise<boolean> => {
    if (isBusy.value) return false;
    isBusy.value = true;
    reason.value = '';
    try {
      await work();
    } catch (error) {
      reason.value = (error instanceof ApiError && reasons[error.code]) || errorMessage(error);
    }
    isBusy.value = false;
    return reason.value === '';
  };
  const fault =
    reason.value === '' ? null : (
      <p class="setting-fault" role="alert">
        {reason.value}
      </p>
    );
  return { isBusy: isBusy.value, attempt, fault };
}
