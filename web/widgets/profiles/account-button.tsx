// The avatar in the corner, which opens the person's menu.
import type { VNode } from 'preact';
import { profile } from '../../api/session.ts';
import { displayName } from '../../components/names.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { Person } from '../../components/person.tsx';
import { showError } from '../../components/toast.tsx';
import { frame as words } from '../../locales/texts.ts';

const loadMenu = lazyModule(() => import('./person-menu.ts'));
const loadSheet = lazyModule(() => import('./profile-sheet.tsx'));

export const chooseProfile = (): void => void loadSheet().then(({ openProfileSheet }) => openProfileSheet(), showError);

export const AccountButton = (): VNode => (
  <button
    type="button"
    class="icon-button"
    aria-label={words.account(displayName(profile.value))}
    aria-haspopup="menu"
    onClick={(event) => void loadMenu().then(({ openPersonMenu }) => openPersonMenu(event), showError)}
  >
    <Person name={profile.value} />
  </button>
);
