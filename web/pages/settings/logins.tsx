// Shows which logins this browser has: an account, the computer's own login, or both.
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { isGuest, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { Section } from '../../components/forms/section.tsx';
import { showError } from '../../components/toast.tsx';
import { logins as words } from '../../locales/later-texts.ts';
import { useUsers } from '../../state/users.ts';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';
import { openLogin } from '../../widgets/accounts/login-sheet.tsx';

const removeComputerLogin = (): void =>
  void apiHere('POST /api/logout', { query: { only: 'computer' } }).then(() => location.reload(), showError);

export function Logins(): VNode {
  const { open, user, machine } = session.value ?? {};
  const { all: accounts = [] } = useUsers();
  return (
    <Section id="logins" title={words.title}>
      <ul>
        {!open && (
          <li class="setting">
            <span class="setting-text">
              <b>{words.account}</b>
              <span class="soft small">{user ? words.loggedInAs(user.name) : words.loggedOut}</span>
            </span>
            {!user && accounts.length > 0 && <Button onClick={openLogin}>{words.logIn}</Button>}
          </li>
        )}
        <li class="setting">
          <span class="setting-text">
            <b>{words.computer(status.value?.peer.name ?? location.hostname)}</b>
            <span class="soft small">
              {machine ? words.allows : words.loggedOut} {machine && user && words.onlyWith(user.name)}
            </span>
          </span>
          {machine && <Button onClick={removeComputerLogin}>{words.remove}</Button>}
        </li>
      </ul>
      {!isGuest.value && <LoginGate needs="machine" to="manage" />}
    </Section>
  );
}
