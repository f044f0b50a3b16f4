// A field that narrows the list below it.
import type { VNode } from 'preact';
import { QUERY_CHARACTERS_MAX } from '../../lib/limits.ts';
import { Icon } from './icon.tsx';

interface FilterFieldProps {
  readonly label: string;
  /** Default: the label. */
  readonly placeholder?: string;
  readonly value: string;
  readonly onInput: (text: string) => void;
}

export const FilterField = ({ label, placeholder = label, value, onInput }: FilterFieldProps): VNode => (
  <label class="field">
    <Icon name="search" />
    <input
      type="search"
      placeholder={placeholder}
      aria-label={label}
      maxLength={QUERY_CHARACTERS_MAX}
      value={value}
      onInput={({ currentTarget }) => onInput(currentTarget.value)}
    />
  </label>
);
