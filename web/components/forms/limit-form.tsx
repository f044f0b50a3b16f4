// A numeric setting with a Save button.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { Button } from '../controls.tsx';
import { useAttempt } from './attempt.tsx';
import { copies as words } from '../../locales/later-texts.ts';

interface LimitFormProps {
  readonly label: string;
  readonly hint?: string;
  readonly value: number;
  readonly min: number;
  readonly max?: number;
  readonly save: (value: number) => Promise<unknown>;
}

export function LimitForm({ label, hint, value, min, max, save }: LimitFormProps): VNode {
  const typed = useSignal<string | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (typed.value === undefined) return;
    if (await attempt(() => save(Number(typed.value)))) typed.value = undefined;
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <div class="line wrap">
        <label class="line wrap">
          {label}
          <span class="field storage-limit">
            <input
              type="number"
              required
              min={min}
              max={max}
              step="any"
              value={typed.value ?? value}
              onInput={(event) => (typed.value = event.currentTarget.value)}
            />
          </span>
        </label>
        <Button type="submit" aria-disabled={isBusy || typed.value === undefined}>
          {words.save}
        </Button>
      </div>
      {hint && <p class="soft small">{hint}</p>}
      {fault}
    </form>
  );
}
