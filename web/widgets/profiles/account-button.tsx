// The avatar in the corner. It switches profiles on an open network, and leads to Settings on a private one.
import type { VNode } from 'preact';
import { profile, session } from '../../api/session.ts';
import { shownName } from '../../components/names.ts';
import { later } from '../../components/later.ts';
import { Person } from '../../components/person.tsx';
import { tellTrouble } from '../../components/toast.tsx';
import { frame as words } from '../../locales/texts.ts';

const loadSheet = later(() => import('./profile-sheet.tsx'));

export const chooseProfile = (): void =>
  void loadSheet().then(({ openProfileSheet }) => openProfileSheet(), tellTrouble);

export function AccountButton(): VNode {
  const label = words.account(shownName(profile.value));
  const avatar = <Person name={profile.value} />;
  return session.value?.open ? (
    <button type="button" class="push" aria-label={label} aria-haspopup="dialog" onClick={chooseProfile}>
      {avatar}
    </button>
  ) : (
    <a class="push" href="/settings" aria-label={label}>
      {avatar}
    </a>
  );
}
