// The switches for explicit songs: a person's own, and an owner's for another account.
import type { VNode } from 'preact';
import type { UserJson } from '../../../lib/api/users.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { showError } from '../../components/toast.tsx';
import { settings as words } from '../../locales/later-texts.ts';

interface SwitchProps {
  readonly isOn: boolean;
  readonly isDisabled?: boolean;
  readonly label?: string;
  readonly save: (allowed: boolean) => Promise<unknown>;
}

const Switch = ({ isOn, isDisabled, label, save }: SwitchProps): VNode => (
  <label class="line">
    <input
      type="checkbox"
      role="switch"
      class="switch"
      aria-label={label}
      checked={isOn}
      disabled={isDisabled}
      onChange={({ currentTarget }) =>
        void save(currentTarget.checked).catch((error: unknown) => {
          currentTarget.checked = isOn;
          showError(error);
        })
      }
    />
    {words.explicit}
  </label>
);

export function OwnExplicit(): VNode {
  const query = { profile: profile.value };
  const setting = useQuery('GET /api/explicit', { query }, ['privacy', 'accounts']).value.value;
  return (
    <>
      <Switch
        isOn={setting?.allowed ?? true}
        isDisabled={setting?.locked ?? true}
        save={(allowed) => api('POST /api/explicit', { body: { ...query, allowed } })}
      />
      <p class="soft">{setting?.locked ? words.explicitLocked : words.explicitMore}</p>
    </>
  );
}

export const AccountExplicit = ({ user }: { readonly user: UserJson }): VNode => (
  <li class="setting line wrap">
    <Switch
      isOn={!user.explicitLocked}
      label={`${words.explicit}: ${user.name}`}
      save={(allowed) => api('POST /api/users/explicit', { body: { user: user.id, allowed } })}
    />
    <span class="soft small">{words.explicitMore}</span>
  </li>
);
