// Whether similar songs follow when this person's queue ends, on any device.
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { userDataChanged } from '../../api/live.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { showError } from '../../components/toast.tsx';
import { removeAutoplayed } from '../../state/player/edit-queue.ts';
import { queue } from '../../state/player/now.ts';
import { player as words } from '../../locales/texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

export function AutoplaySwitch(): VNode | null {
  const query = { profile: profile.value };
  const setting = useQuery('GET /api/autoplay', { query }, ['playing']).value.value;
  const change = (isOn: boolean): void => {
    api('POST /api/autoplay', { body: { ...query, isOn } })
      .then(() => isOn || removeAutoplayed())
      // The downloads store the setting again when user data changes.
      .then(() => userDataChanged())
      .catch(showError);
  };
  if (lacksComputer()) return null;
  return (
    <label class="line">
      <input
        type="checkbox"
        role="switch"
        class="switch"
        checked={(setting?.isDefault ? queue.value.source.autoplay : setting?.isOn) ?? false}
        disabled={setting === undefined}
        onChange={({ currentTarget }) => change(currentTarget.checked)}
      />
      {words.autoplay}
    </label>
  );
}
