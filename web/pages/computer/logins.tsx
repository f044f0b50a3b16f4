// Explains the login of the computer that serves this page: what it allows, and how to get or remove it.
import type { VNode } from 'preact';
import { command } from '../../../lib/system/command.ts';
import { apiHere } from '../../api/client.ts';
import { openSession, session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Section } from '../../components/forms/section.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { logins as words } from '../../locales/later-texts.ts';
import { useUsers } from '../../state/users.ts';
import { allowPhone } from '../../widgets/accounts/allow-phone.tsx';
import { openLogin } from '../../widgets/accounts/login-sheet.tsx';

const removeComputerLogin = (): void =>
  void apiHere('POST /api/logout', { query: { only: 'computer' } }).then(() => location.reload(), showError);

const logOutOthers = (): void =>
  askToConfirm({
    title: words.logOutOthers,
    text: `${words.othersLoseIt(computerName())} ${session.value?.open ? '' : words.accountsStay}`,
    action: words.logOutOthers,
    act: async () => {
      await apiHere('POST /api/logout/others');
      await openSession();
      showToast(words.othersLoggedOut);
    },
  });

function HowToGetIt(): VNode {
  const { open, owner, appMenu } = session.value ?? {};
  const name = computerName();
  return (
    <>
      <p class="soft">
        {owner ? words.neededByOwner(name) : words.needed(name)} {!open && !owner && words.askOwner}
      </p>
      <p>{words.whereToScan(name)}</p>
      <p class="soft">{(appMenu ? words.stepsWithMenu : words.steps)(name)}</p>
      <code>{command('login')}</code>
    </>
  );
}

function WhatItAllows(): VNode {
  const user = session.value?.user;
  const { all: accounts = [] } = useUsers();
  return (
    <>
      <p class="soft">
        {words.allows(computerName())} {user && words.onlyWith(user.name)}
      </p>
      <div class="line wrap">
        <Button onClick={() => void allowPhone().catch(showError)}>{words.allowPhone}</Button>
        {!user && accounts.length > 0 && <Button onClick={openLogin}>{words.logIn}</Button>}
        <Button onClick={removeComputerLogin}>{words.remove}</Button>
        <Button onClick={logOutOthers}>{words.logOutOthers}</Button>
      </div>
    </>
  );
}

export const ComputerLogin = (): VNode => (
  <Section id="logins" title={words.title(computerName())}>
    {session.value?.machine ? <WhatItAllows /> : <HowToGetIt />}
  </Section>
);
