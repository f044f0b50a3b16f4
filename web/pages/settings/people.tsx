// People of a closed network. Owners see and manage everybody, and all others themselves.
import { useSignal } from '@preact/signals';
import type { UserJson } from '../../../lib/api/users.ts';
import { api } from '../../api/client.ts';
import { NOBODY, profiles, session } from '../../api/session.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { Person } from '../../components/person.tsx';
import { showToast } from '../../components/toast.tsx';
import { network, people as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { AppList } from './app-list.tsx';
import { AccountExplicit } from './explicit.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { DownloadOwnData } from '../../widgets/accounts/download-own-data.tsx';
import { Section } from '../../components/forms/section.tsx';
import { openAdd, openFirstOwner, openNewApp, openPassword } from '../../widgets/accounts/person-sheets.tsx';
import { useUsers } from '../../state/users.ts';
import { openRename } from '../../widgets/profiles/rename-sheet.tsx';
import { openMakePrivate } from '../../widgets/accounts/network-sheets.tsx';
import { Me, rankOf } from './me.tsx';

const askToRemove = ({ id, name }: UserJson): void =>
  askToConfirm({
    title: words.removeAsk(name),
    text: words.removeMore(name),
    action: words.remove(name),
    act: async () => {
      await api('POST /api/users/remove', { body: { user: id } });
      showToast(words.removed(name));
    },
  });

/** Somebody else, with what can be changed behind "More". */
function Other({ user, isManager }: { readonly user: UserJson; readonly isManager: boolean }) {
  const isOpen = useSignal(false);
  const { name, apps = [], changeable = false, wanted } = user;
  return (
    <li>
      <div class="setting">
        <Person name={name} isBig />
        <span class="setting-text">
          <span>
            <b dir="auto">{name}</b> <span class="soft">· {rankOf(user)}</span>
          </span>
          <span class="soft small">{words.apps(apps.length)}</span>
          {wanted !== undefined && <span class="soft small">{words.wanted(wanted)}</span>}
        </span>
        {changeable && (
          <IconButton
            icon="more"
            label={`${common.more}: ${name}`}
            aria-expanded={isOpen.value}
            onClick={() => (isOpen.value = !isOpen.value)}
          />
        )}
      </div>
      {isOpen.value && changeable && (
        <ul class="setting-more">
          <AppList user={user} isChangeable />
          {isManager && user.rank !== 'owner' && <AccountExplicit user={user} />}
          <li class="setting line wrap">
            <Button icon="key" onClick={() => openPassword(user, false)}>
              {words.newPassword}
            </Button>
            <Button onClick={() => openRename({ from: name })}>{words.rename}</Button>
            <Button onClick={() => openNewApp(user)}>{words.appPassword}</Button>
            {isManager && (
              <Button class="bad" onClick={() => askToRemove(user)}>
                {words.remove(name)}
              </Button>
            )}
          </li>
        </ul>
      )}
    </li>
  );
}

const comparable = (name: string): string => name.normalize('NFKC').toLowerCase();

/** Names without an account: from before the network became private, or of people who were removed. */
function Former({ all }: { readonly all: readonly UserJson[] }) {
  const known = new Set([NOBODY, ...all.map(({ name }) => name)].map(comparable));
  const others = profiles.value.filter(({ name }) => !known.has(comparable(name)));
  if (others.length === 0) return null;
  return (
    <details>
      <summary>{words.former(others.length)}</summary>
      <ul>
        {others.map(({ id, name }) => (
          <li key={id} class="setting">
            <Person name={name} isBig />
            <span class="setting-text">
              <b dir="auto">{name}</b>
              <span class="soft small">{words.formerMore}</span>
            </span>
            <Button aria-label={`${words.givePassword}: ${name}`} onClick={() => openAdd({ name })}>
              {words.givePassword}
            </Button>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Buttons that let people in. The first person has to be an owner. */
const Enter = ({ isEmpty, isManager }: { readonly isEmpty: boolean; readonly isManager: boolean }) => {
  if (isEmpty)
    return (
      <>
        <p>{words.first}</p>
        <Button class="main" icon="key" onClick={openFirstOwner}>
          {words.firstTitle}
        </Button>
      </>
    );
  if (!isManager) return <p>{words.notOwner}</p>;
  return (
    <div class="line wrap">
      <Button icon="plus" onClick={() => openAdd()}>
        {words.add}
      </Button>
      <Button icon="door" onClick={() => openAdd({ rank: 'guest' })}>
        {words.letGuestIn}
      </Button>
    </div>
  );
};

export function People() {
  const { all, me, isManager, error } = useUsers();
  // With both logins, the account decides who is shown.
  const isOwner = session.value?.user ? isManager : session.value?.owner === true;
  if (session.value?.open)
    return (
      <Section id="people" title={words.title} about={network.open}>
        {isOwner && (
          <Button icon="key" onClick={openMakePrivate}>
            {network.close}
          </Button>
        )}
      </Section>
    );
  if (all === undefined) return error === undefined ? null : <LoadError error={error} />;
  return (
    <Section id="people" title={isOwner ? words.title : words.you} about={isOwner ? words.more : words.youMore}>
      <Me />
      <ul>
        {isOwner &&
          all.filter((user) => user !== me).map((user) => <Other key={user.id} user={user} isManager={isManager} />)}
      </ul>
      {isOwner && <Enter isEmpty={all.length === 0} isManager={isManager} />}
      {isManager && all.length > 0 && <Former all={all} />}
      {isManager && all.length > 0 && (
        <details>
          <summary>{words.may}</summary>
          <dl class="setting-ranks">
            <dt>{words.ranks.owner}</dt>
            <dd>{words.mayOwner}</dd>
            <dt>{words.ranks.member}</dt>
            <dd>{words.mayMember}</dd>
            <dt>{words.ranks.guest}</dt>
            <dd>{words.mayGuest}</dd>
          </dl>
        </details>
      )}
      <DownloadOwnData />
    </Section>
  );
}
