// A button for each person on an open network.
import type { VNode } from 'preact';
import { hasName, NOBODY, profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';

export function ProfileChips({ onChoose }: { readonly onChoose: (name: string) => void }): VNode {
  const all = useQuery('GET /api/profiles', {}, ['profiles', 'accounts']).value.value ?? [];
  const people = all.filter(({ name }) => name !== NOBODY);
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
