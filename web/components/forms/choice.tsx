// A setting with a few values to choose from.
import type { VNode } from 'preact';

interface Props<T extends string> {
  readonly id?: string;
  readonly label: string;
  readonly value: T;
  readonly options: readonly (readonly [value: T, text: string])[];
  readonly isDisabled?: boolean;
  readonly onChange: (value: T) => void;
}

export function Choice<T extends string>({ id, label, value, options, isDisabled, onChange }: Props<T>): VNode {
  return (
    <label id={id} class="setting-control">
      {label}
      <select
        class="button"
        value={value}
        disabled={isDisabled}
        onChange={({ currentTarget }) => onChange(currentTarget.value as T)}
      >
        {options.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
