// Links to the everyday tasks of running the house, for those who may use them.
import type { VNode } from 'preact';
import { isGuest, session } from '../../api/session.ts';
import { addDevices, house as words, restore } from '../../locales/later-texts.ts';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';

export function HouseLinks(): VNode | null {
  if (isGuest.value) return null;
  const mayManage = session.value?.open || session.value?.owner;
  return (
    <p class="house-links">
      <SettingsLink section="add" text={addDevices.phone} />
      <a id="recovery" href="/recovery">
        {words.trash}
      </a>
      {mayManage && <a href="/restore">{restore.title}</a>}
      <a href="/upload">{words.uploads}</a>
    </p>
  );
}
