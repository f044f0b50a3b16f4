// A setting that is on or off.
import type { VNode } from 'preact';
import { useId, useMemo } from 'preact/hooks';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { type Reasons, useAttempt } from './attempt.tsx';

interface Props {
  readonly label: string;
  /** The accessible name, where the label alone is ambiguous. */
  readonly name?: string;
  readonly hint?: string;
  readonly isOn: boolean;
  readonly isDisabled?: boolean;
  readonly save: (isOn: boolean) => unknown;
  readonly reasons?: Reasons;
}

export function Switch({ label, name, hint, isOn, isDisabled, save, reasons }: Props): VNode {
  const { attempt, fault } = useAttempt();
  // Every tap counts, so the computer has to receive them in order.
  const saves = useMemo(() => new SerialQueue(), []);
  const hintId = useId();
  return (
    <div class="setting-switch">
      <label class="line">
        <input
          type="checkbox"
          role="switch"
          class="switch"
          aria-label={name}
          aria-describedby={hint ? hintId : undefined}
          checked={isOn}
          disabled={isDisabled}
          onChange={({ currentTarget: { checked } }) =>
            void attempt(() => saves.run(async () => save(checked)), reasons)
          }
        />
        {label}
      </label>
      {hint && (
        <p id={hintId} class="soft small">
          {hint}
        </p>
      )}
      {fault}
    </div>
  );
}
