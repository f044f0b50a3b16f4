// Dialogs that give people names and passwords.
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { UserJson } from '../../../lib/api/users.ts';
import { comparable, folded } from '../../../lib/typed-names.ts';
import { api } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { rememberName } from '../../api/recent-names.ts';
import { hasName, logIn, openSession, profile, profiles, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { NewApp } from './new-app.tsx';
import { Warning } from './privacy.tsx';
import { people as words, privacy } from '../../locales/later-texts.ts';

type Rank = UserJson['rank'];

const NAME_CHARACTERS_MAX = 32;
const PASSWORD_CHARACTERS_MIN = 8;
const GUEST_DAYS = [1, 2, 7, 30];
const RANKS = [
  ['member', words.mayMember],
  ['guest', words.mayGuest],
  ['owner', words.mayOwner],
] as const satisfies readonly (readonly [Rank, string])[];

/** Logs in with a new password. What was asked for with the old login is asked for again. */
async function enter(name: string, password: string): Promise<void> {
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

function NameInput({ value }: { readonly value: string }) {
  const typed = useSignal(value);
  const former = profiles.value.find(
    ({ name, formerAccount }) => formerAccount && comparable(name) === comparable(folded(typed.value)),
  );
  return (
    <>
      <label class="setting-field">
        {words.name}
        <span class="field">
          <input
            name="name"
            required
            defaultValue={value}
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
      {former && <Warning text={privacy.reusedName(former.name)} />}
    </>
  );
}

/** @param isOwn whether it is the password of the person who types it. Others have to be told theirs, so it is seen. */
const PasswordInput = ({ isOwn, isFirst }: { readonly isOwn: boolean; readonly isFirst: boolean }) => {
  const same = {
    name: 'password',
    required: true,
    minLength: PASSWORD_CHARACTERS_MIN,
    autocapitalize: 'none',
    spellcheck: false,
    autofocus: isFirst,
  } as const;
  return (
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
  );
};

/** A dialog with a form that is refused or done. */
function FormSheet({
  title,
  action,
  onSend,
  children,
}: {
  readonly title: string;
  readonly action: string;
  readonly onSend: (typed: { readonly name: string; readonly password: string }) => Promise<unknown>;
  readonly children: ComponentChildren;
}) {
  const { isBusy, attempt, fault } = useAttempt();
  const send = async (form: FormData): Promise<void> => {
    const name = String(form.get('name') ?? '').trim();
    const work = (): Promise<unknown> => onSend({ name, password: String(form.get('password')) });
    if (await attempt(work, { EXISTS: words.taken(name) })) closeSheet();
  };
  return (
    <Sheet title={title} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          void send(new FormData(event.currentTarget));
        }}
      >
        {children}
        {fault}
        <Button type="submit" class="main" aria-disabled={isBusy}>
          {action}
        </Button>
      </form>
    </Sheet>
  );
}

function AddSheet({ name, rank: suggested }: { readonly name: string; readonly rank: Rank }) {
  const rank = useSignal<Rank>(suggested);
  const days = useSignal(2);
  const add = async (typed: { readonly name: string; readonly password: string }): Promise<void> => {
    const end = rank.value === 'guest' && days.value > 0 ? { days: days.value } : {};
    await api('POST /api/users/add', { body: { ...typed, rank: rank.value, ...end } });
    showToast(words.added(typed.name));
  };
  return (
    <FormSheet title={suggested === 'guest' ? words.letGuestIn : words.add} action={words.add} onSend={add}>
      <NameInput value={name} />
      <PasswordInput isOwn={false} isFirst={name !== ''} />
      <p class="soft small">{words.tell}</p>
      <label class="setting-field">
        {words.rank}
        <select
          class="button"
          value={rank.value}
          onChange={(event) => (rank.value = event.currentTarget.value as Rank)}
        >
          {RANKS.map(([one, may]) => (
            <option key={one} value={one}>
              {words.ranks[one]}: {may}
            </option>
          ))}
        </select>
      </label>
      {rank.value === 'guest' && (
        <label class="setting-field">
          {words.days}
          <select
            class="button"
            value={days.value}
            onChange={(event) => (days.value = Number(event.currentTarget.value))}
          >
            {GUEST_DAYS.map((count) => (
              <option key={count} value={count}>
                {words.forDays(count)}
              </option>
            ))}
            <option value={0}>{words.always}</option>
          </select>
        </label>
      )}
    </FormSheet>
  );
}

/** @param about.name of someone who had a profile before the network became private */
export const openAdd = ({ name = '', rank = 'member' }: { readonly name?: string; readonly rank?: Rank } = {}): void =>
  openSheet(<AddSheet name={name} rank={rank} />);

/** Makes the person at this browser the first owner, and logs in. */
const FirstOwner = () => (
  <FormSheet
    title={words.firstTitle}
    action={words.comeIn}
    onSend={async ({ name, password }) => {
      await api('POST /api/users/add', { body: { name, password, rank: 'owner' } });
      await enter(name, password);
    }}
  >
    <p class="soft">{words.firstMore}</p>
    <NameInput value={hasName.value ? profile.value : ''} />
    <PasswordInput isOwn isFirst={hasName.value} />
    <p class="soft small">{words.yours}</p>
  </FormSheet>
);
export const openFirstOwner = (): void => openSheet(<FirstOwner />);

const PasswordSheet = ({ user, isMe }: { readonly user: UserJson; readonly isMe: boolean }) => (
  <FormSheet
    title={isMe ? words.newPassword : words.newPasswordOf(user.name)}
    action={words.newPassword}
    onSend={async ({ password }) => {
      await (isMe ? renew(user, password) : api('POST /api/users/password', { body: { user: user.id, password } }));
      showToast(words.changed(user.name));
    }}
  >
    <p class="soft">{isMe ? words.endsYours : words.endsLogins}</p>
    <PasswordInput isOwn={isMe} isFirst />
    <p class="soft small">{isMe ? words.yours : words.tell}</p>
  </FormSheet>
);
export const openPassword = (user: UserJson, isMe: boolean): void =>
  openSheet(<PasswordSheet user={user} isMe={isMe} />);

export const openNewApp = (user: UserJson): void =>
  openSheet(
    <Sheet title={`${words.appPassword}: ${user.name}`} isWide onClose={closeSheet}>
      <NewApp user={user.id} />
    </Sheet>,
  );
