// Logs in to an account from a browser that already has the computer's login, and so never sees the login page.
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { rememberName } from '../../api/recent-names.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { logins } from '../../locales/later-texts.ts';
import { login as words } from '../../locales/texts.ts';

async function logIn(form: FormData): Promise<void> {
  const name = String(form.get('name')).trim();
  await api('POST /api/login', { body: { name, password: String(form.get('password')) } });
  rememberName(name);
  // The page may hold private data that this account must not see.
  location.reload();
}

function LoginSheet(): VNode {
  const { attempt, fault } = useAttempt();
  return (
    <Sheet title={logins.logIn} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          const form = new FormData(event.currentTarget);
          void attempt(() => logIn(form));
        }}
      >
        <label class="setting-field">
          {words.name}
          <span class="field">
            <input name="name" autocomplete="username" autocapitalize="none" spellcheck={false} required autofocus />
          </span>
        </label>
        <label class="setting-field">
          {words.password}
          <span class="field">
            <input name="password" type="password" autocomplete="current-password" required />
          </span>
        </label>
        <p class="soft small">{logins.logInMore}</p>
        {fault}
        <Button type="submit" class="main">
          {words.enter}
        </Button>
      </form>
    </Sheet>
  );
}

export const openLogin = (): void => openSheet(<LoginSheet />);
