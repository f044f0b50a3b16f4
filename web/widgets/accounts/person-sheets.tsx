// Dialogs that give people names and passwords.
import { useSignal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { UserJson } from '../../../lib/api/users.ts';
import { findProfile } from '../../../lib/user-data/profile-names.ts';
import { api } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { rememberName } from '../../api/recent-names.ts';
import { logIn, openSession, profiles, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { useUsers } from '../../state/users.ts';
import { Warning } from './privacy.tsx';
import { invitations, people as words } from '../../locales/later-texts.ts';

const NAME_CHARACTERS_MAX = 32;
const PASSWORD_CHARACTERS_MIN = 8;
/** Unlike `maxLength`, a pattern doesn't silently shorten a pasted password. */
const PASSWORD_PATTERN = '.{0,200}';

interface Login {
  readonly name: string;
  readonly password: string;
  /** Set if the name is a removed person's, and the form says that it is for them. */
  readonly samePerson?: true;
}

export const loginIn = (form: FormData): Login => ({
  name: String(form.get('name') ?? '').trim(),
  password: String(form.get('password')),
  ...(form.has('samePerson') && { samePerson: true }),
});

/** Logs in with a new password, and reloads the data that was fetched with the old login. */
export async function enter(name: string, password: string): Promise<void> {
  await logIn(name, password);
  rememberName(name);
  reconnections.value += 1;
  // The other computers get the new login, too.
  changes.members.value += 1;
}

/** Changes the current user's password. That ends the session before the new login completes, so the page keeps the
 *  old session meanwhile to avoid flashing the login page. */
async function renew({ id, name }: UserJson, password: string): Promise<void> {
  const before = session.peek();
  const stop = session.subscribe((now) => {
    if (now?.user === null) session.value = before;
  });
  try {
    await api('POST /api/users/password', { body: { user: id, password } });
    await enter(name, password);
  } finally {
    stop();
    await openSession();
  }
}

interface NameInputProps {
  readonly value: string;
  /** The user's own name, which needs no warning. */
  readonly own?: string;
  /** Shown for a name whose playlists and likes the new account would get. */
  readonly warning: (name: string) => string;
}

/** A form with this question can only be sent with Yes. */
const SamePersonQuestion = ({ name, onNo }: { readonly name: string; readonly onNo: () => void }): VNode => (
  <div class="setting-note" role="radiogroup" aria-label={invitations.samePerson(name)}>
    <b>{invitations.samePerson(name)}</b>
    <label class="line">
      <input required type="radio" name="samePerson" />
      {invitations.yesSame}
    </label>
    <label class="line">
      <input type="radio" name="samePerson" onChange={onNo} />
      {invitations.notSame}
    </label>
  </div>
);

export function NameInput({ value, own, warning }: NameInputProps): VNode {
  const typed = useSignal(value);
  const input = useRef<HTMLInputElement>(null);
  const { all: accounts = [] } = useUsers();
  const known = findProfile(profiles.value, typed.value);
  const hasData = known !== undefined && known.name !== own && !accounts.some(({ name }) => name === known.name);

  const chooseAnother = (): void => {
    typed.value = '';
    input.current?.focus();
  };

  return (
    <>
      <label class="setting-field">
        {words.name}
        <span class="field">
          <input
            ref={input}
            name="name"
            required
            value={typed.value}
            maxLength={NAME_CHARACTERS_MAX}
            pattern=".*\S.*"
            autocomplete="off"
            spellcheck={false}
            dir="auto"
            autofocus={value === ''}
            onInput={(event) => (typed.value = event.currentTarget.value)}
          />
        </span>
      </label>
      {known?.formerAccount ? (
        <SamePersonQuestion key={known.id} name={known.name} onNo={chooseAnother} />
      ) : (
        hasData && <Warning text={warning(known.name)} />
      )}
    </>
  );
}

/** @param isOwn whether people type their own password. Someone else's is shown, because it has to be passed on. */
export const PasswordInput = ({ isOwn, isFirst }: { readonly isOwn: boolean; readonly isFirst: boolean }): VNode => {
  const same = {
    name: 'password',
    required: true,
    minLength: PASSWORD_CHARACTERS_MIN,
    pattern: PASSWORD_PATTERN,
    autocapitalize: 'none',
    spellcheck: false,
    autofocus: isFirst,
  } as const;
  return (
    <>
      <label class="setting-field">
        {words.password}
        <span class="field">
          {isOwn ? (
            <input type="password" autocomplete="new-password" {...same} />
          ) : (
            <input type="text" autocomplete="off" {...same} />
          )}
        </span>
      </label>
      <p class="soft small">{isOwn ? words.yours : words.tell}</p>
    </>
  );
};

interface PersonFormProps {
  readonly action: string;
  readonly onSend: (typed: Login) => Promise<unknown>;
  /** More specific error messages, by code. */
  readonly reasons?: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}

/** A form with a name, a password or both. */
export function PersonForm({ action, onSend, reasons, children }: PersonFormProps): VNode {
  const { attempt, fault } = useAttempt();
  return (
    <form
      class="setting-form"
      onSubmit={(event) => {
        event.preventDefault();
        const typed = loginIn(new FormData(event.currentTarget));
        void attempt(() => onSend(typed), { EXISTS: words.taken(typed.name), ...reasons });
      }}
    >
      {children}
      {fault}
      <Button type="submit" class="main">
        {action}
      </Button>
    </form>
  );
}

export function openPassword(user: UserJson, isMe: boolean): void {
  const send = async ({ password }: Login): Promise<void> => {
    await (isMe ? renew(user, password) : api('POST /api/users/password', { body: { user: user.id, password } }));
    showToast(words.changed(user.name));
    closeSheet();
  };
  openSheet(
    <Sheet title={isMe ? words.newPassword : words.newPasswordOf(user.name)} onClose={closeSheet}>
      <PersonForm action={words.newPassword} onSend={send}>
        <p class="soft">{isMe ? words.endsYours : words.endsLogins}</p>
        <PasswordInput isOwn={isMe} isFirst />
      </PersonForm>
    </Sheet>,
  );
}
