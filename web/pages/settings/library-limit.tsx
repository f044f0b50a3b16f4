// Tells a person that they are limited to some libraries, and lets them lift a limit that no owner holds them to.
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Switch } from '../../components/forms/switch.tsx';
import { people as words } from '../../locales/later-texts.ts';
import { limitText } from '../../state/library/library-name.ts';

export function OwnLibraryLimit(): VNode | null {
  const query = { profile: profile.value };
  const limit = useQuery('GET /api/library-limit', { query }, ['privacy', 'accounts']).value.value;
  if (!limit?.libraries) return null;
  return (
    <Switch
      label={words.allLibraries}
      hint={`${limitText(limit.libraries)}. ${limit.locked ? words.limitLocked : ''}`}
      isOn={false}
      isDisabled={limit.locked}
      save={() => api('POST /api/users/libraries', { body: { user: query.profile } })}
    />
  );
}
