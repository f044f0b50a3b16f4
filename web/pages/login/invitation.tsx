// The page that an invitation's link opens. The invited person chooses a password here, and is then logged in.
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { InvitationJson } from '../../../lib/api/invitations.ts';
import { apiHere, isNotFound } from '../../api/client.ts';
import { rememberName } from '../../api/recent-names.ts';
import { session } from '../../api/session.ts';
import { errorMessage } from '../../components/error-message.ts';
import { invitations as words } from '../../locales/later-texts.ts';
import { PasswordInput, PersonForm } from '../../widgets/accounts/person-sheets.tsx';
import '../../components/forms/forms.css';
import './invitation.css';

const secretBody = (): { readonly secret: string } => ({ secret: location.hash.slice(1) });

async function accept({ password }: { readonly password: string }): Promise<void> {
  const { user } = await apiHere('POST /api/invitations/accept', { body: { ...secretBody(), password } });
  if (user) rememberName(user.name);
  // This also removes the link from the tab's history.
  location.replace('/');
}

function Accept({ name, invitedBy }: InvitationJson): VNode {
  const user = session.value?.user;
  return (
    <>
      <h1 dir="auto">{words.welcome(name)}</h1>
      <PersonForm action={words.accept} onSend={accept} reasons={{ NOT_FOUND: words.invalidMore }}>
        <p>{words.invitedBy(invitedBy, name)}</p>
        {user && <p class="setting-note">{words.replacesLogin(user.name)}</p>}
        {/* Password managers save this name with the password. */}
        <input name="name" value={name} autocomplete="username" readOnly hidden />
        <PasswordInput isOwn isFirst />
      </PersonForm>
    </>
  );
}

export function InvitationPage(): VNode {
  const [{ invitation, error }, setChecked] = useState<{ invitation?: InvitationJson; error?: Error }>({});
  useEffect(() => {
    const check = (): void =>
      void apiHere('POST /api/invitations/check', { body: secretBody() }).then(
        (found) => setChecked({ invitation: found }),
        (failure: Error) => setChecked({ error: failure }),
      );
    check();
    // Opening another invitation in this tab changes only the fragment.
    addEventListener('hashchange', check);
    return () => removeEventListener('hashchange', check);
  }, []);
  return (
    <main class="invitation">
      {invitation && <Accept key={invitation.id} {...invitation} />}
      {error && (
        <>
          <h1>{words.invalid}</h1>
          <p>{isNotFound(error) ? words.invalidMore : errorMessage(error)}</p>
          <a class="button" href="/">
            {words.openApp}
          </a>
        </>
      )}
    </main>
  );
}
