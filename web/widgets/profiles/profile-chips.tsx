// A button for each person on an open network.
import type { VNode } from 'preact';
import { hasName, NOBODY, profile, profiles } from '../../api/session.ts';

export function ProfileChips({ onChoose }: { readonly onChoose: (name: string) => void }): VNode {
  const people = profiles.value.filter(({ name }) => name !== NOBODY);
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
