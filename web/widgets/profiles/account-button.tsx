// The avatar in the corner. It switches profiles on an open network, and leads to Settings on a private one.
import type { VNode } from 'preact';
import { profile, session } from '../../api/session.ts';
import { displayName } from '../../components/names.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { Person } from '../../components/person.tsx';
import { showError } from '../../components/toast.tsx';
import { frame as words } from '../../locales/texts.ts';

const loadSheet = lazyModule(() => import('./profile-sheet.tsx'));

export const chooseProfile = (): void => void loadSheet().then(({ openProfileSheet }) => openProfileSheet(), showError);

export function AccountButton(): VNode {
  const label = words.account(displayName(profile.value));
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
