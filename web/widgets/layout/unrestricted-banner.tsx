// Warns a browser that has only the computer's login, on a network whose people expect privacy.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { showError } from '../../components/toast.tsx';
import { login as words } from '../../locales/texts.ts';
import { isChangingHouse } from '../../state/changing-house.ts';

const loadLoginSheet = lazyModule(() => import('../accounts/login-sheet.tsx'));
const logIn = (): void => void loadLoginSheet().then(({ openLogin }) => openLogin(), showError);

export function UnrestrictedBanner(): VNode | null {
  const { open, machine, user } = session.value ?? {};
  const accounts = useQuery('GET /api/users', !open && machine && !user ? {} : null, ['accounts']).value.value;
  if (!accounts?.length || isChangingHouse.value) return null;
  return (
    <div class="network-banner" role="status">
      {words.unrestricted}
      <button type="button" onClick={logIn}>
        {words.useAccount}
      </button>
    </div>
  );
}
