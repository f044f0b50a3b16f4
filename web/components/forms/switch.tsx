// A setting that is on or off.
import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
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
          onChange={({ currentTarget: { checked } }) => void attempt(async () => save(checked), reasons)}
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
