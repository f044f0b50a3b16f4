// A button for each person on an open network.
import type { VNode } from 'preact';
import { hasName, NOBODY, profile, profiles } from '../../api/session.ts';

interface Props {
  readonly onChoose: (name: string) => void;
  /** A name that is shown beside the buttons already. */
  readonly except?: string;
}

export function ProfileChips({ onChoose, except }: Props): VNode {
  const people = profiles.value.filter(({ name, unlisted }) => !unlisted && name !== NOBODY && name !== except);
  return (
    <>
      {people.map(({ name }) => (
        <button
          key={name}
          type="button"
          class="chip"
          aria-pressed={hasName.value ? name === profile.value : undefined}
          onClick={() => onChoose(name)}
          dir="auto"
        >
          {name}
        </button>
      ))}
    </>
  );
}
