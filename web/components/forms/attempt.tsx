// Runs a form's action, and shows any error beside the form.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { ApiError } from '../../api/client.ts';
import { errorMessage } from '../error-message.ts';
import { holdTap } from '../taps.ts';
import './forms.css';

/** More specific messages, by error code. */
export type Reasons = Readonly<Record<string, string>>;

export interface Attempt {
  readonly isBusy: boolean;
  /** The control that was tapped is held until the work has ended. @returns whether it was done */
  readonly attempt: (work: () => Promise<unknown>, reasons?: Reasons) => Promise<boolean>;
  /** Why the latest attempt failed. */
  readonly fault: VNode | null;
}

export function useAttempt(): Attempt {
  const running = useSignal(0);
  const reason = useSignal('');
  const attempt = async (work: () => Promise<unknown>, reasons: Reasons = {}): Promise<boolean> => {
    running.value += 1;
    reason.value = '';
    try {
      const answer = work();
      holdTap(answer);
      await answer;
      return true;
    } catch (error) {
      reason.value = (error instanceof ApiError && reasons[error.code]) || errorMessage(error);
      return false;
    } finally {
      running.value -= 1;
    }
  };
  const fault =
    reason.value === '' ? null : (
      <p class="setting-fault" role="alert">
        {reason.value}
      </p>
    );
  return { isBusy: running.value > 0, attempt, fault };
}
