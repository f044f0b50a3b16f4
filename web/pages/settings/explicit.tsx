// A person's own switch for explicit songs.
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { houseComputers } from '../../state/house-computers.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Switch } from '../../components/forms/switch.tsx';
import { settings as words } from '../../locales/later-texts.ts';

/** The filter came with release 0.4. */
const WITHOUT_FILTER = /^0\.[123]\b/;

function scope(): string {
  const older = houseComputers.value
    .filter(({ version }) => WITHOUT_FILTER.test(version ?? ''))
    .map(({ name }) => name);
  return older.length === 0 ? words.explicitMore : `${words.explicitMore} ${words.explicitOlder(older.join(', '))}`;
}

export function OwnExplicit(): VNode {
  const query = { profile: profile.value };
  const setting = useQuery('GET /api/explicit', { query }, ['privacy', 'accounts']).value.value;
  return (
    <Switch
      label={words.explicit}
      hint={setting?.locked ? words.explicitLocked : scope()}
      isOn={setting?.allowed ?? true}
      isDisabled={setting?.locked ?? true}
      save={(allowed) => api('POST /api/explicit', { body: { ...query, allowed } })}
    />
  );
}
