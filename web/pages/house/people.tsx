// The people of the house, with the ways to invite more and to make an open house private.
import type { ComponentChildren, VNode } from 'preact';
import type { InvitationJson } from '../../../lib/api/invitations.ts';
import type { ProfileJson, UserJson } from '../../../lib/api/users.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { api, ApiError } from '../../api/client.ts';
import { NOBODY, profiles, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Section } from '../../components/forms/section.tsx';
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { Person } from '../../components/person.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { date } from '../../locales/format.ts';
import { goPrivate, invitations, people as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { libraries } from '../../state/library/libraries.ts';
import { refreshProfiles } from '../../state/profiles.ts';
import { useUsers } from '../../state/users.ts';
import { openInvite } from '../../widgets/accounts/invite-sheet.tsx';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';
import { JoiningComputers, openMakePrivate } from '../../widgets/accounts/make-private.tsx';
import { NewApp } from '../../widgets/accounts/new-app.tsx';
import { openPassword } from '../../widgets/accounts/person-sheets.tsx';
import { openRename } from '../../widgets/profiles/rename-sheet.tsx';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';
import { AppList } from '../../widgets/accounts/app-list.tsx';
import { rankOf } from '../../widgets/accounts/me.tsx';
import { limitText } from '../../state/library/library-name.ts';
import { LibraryLimitSheet } from './library-limit.tsx';

interface RowProps {
  readonly name: string;
  readonly menu: readonly MenuItem[];
  readonly children?: ComponentChildren;
}

const Row = ({ name, menu, children }: RowProps): VNode => (
  <li class="setting">
    <Person name={name} isBig />
    <span class="setting-text">
      <b dir="auto">{name}</b>
      {children && <span class="soft small">{children}</span>}
    </span>
    {menu.length > 0 && (
      <IconButton
        icon="more"
        label={`${common.more}: ${name}`}
        aria-haspopup="menu"
        onClick={(event) => openMenu(event, name, menu)}
      />
    )}
  </li>
);

function AppsSheet({ id, name }: Pick<UserJson, 'id' | 'name'>): VNode {
  const user = useUsers().all?.find((one) => one.id === id);
  return (
    <Sheet title={`${words.apps}: ${name}`} isWide onClose={closeSheet}>
      <ul>{user && <AppList user={user} isChangeable />}</ul>
      <NewApp user={id} />
    </Sheet>
  );
}

const askToRemove = ({ id, name }: Pick<UserJson, 'id' | 'name'>): void =>
  askToConfirm({
    title: words.removeAsk(name),
    text: words.removeMore(name),
    action: words.remove(name),
    act: async () => {
      await api('POST /api/users/remove', { body: { user: id } });
      showToast(words.removed(name));
    },
  });

/** Reverses the setting: explicit songs become `allowed` if they are locked at the moment. */
async function toggleExplicit({ id, name, explicitLocked: allowed = false }: UserJson): Promise<void> {
  await api('POST /api/users/explicit', { body: { user: id, allowed } });
  showToast(allowed ? words.explicitAllowed(name) : words.explicitBlocked(name));
}

function menuOf(user: UserJson, { isManager }: { readonly isManager: boolean }): MenuItem[] {
  if (!user.changeable) return [];
  const items: MenuItem[] = [
    { icon: 'key', text: words.newPassword, act: () => openPassword(user, false) },
    { icon: 'pen', text: words.rename, act: () => openRename({ from: user.name }) },
    { icon: 'phone', text: words.apps, act: () => openSheet(<AppsSheet id={user.id} name={user.name} />) },
  ];
  if (!isManager) return items;
  const text = user.explicitLocked ? words.allowExplicit : words.blockExplicit;
  if (user.rank !== 'owner') items.push({ icon: 'warn', text, act: () => toggleExplicit(user) });
  if (user.rank !== 'owner' && (user.libraries || libraries.value.length > 1))
    items.push({ icon: 'filter', text: words.limitLibraries, act: () => openSheet(<LibraryLimitSheet user={user} />) });
  return [...items, { icon: 'close', text: words.remove(user.name), act: () => askToRemove(user) }];
}

async function revoke({ id, name }: InvitationJson): Promise<void> {
  await api('POST /api/invitations/revoke', { body: { invitation: id } });
  showToast(invitations.revoked(name));
}

const Invited = ({ invitation }: { readonly invitation: InvitationJson }): VNode => (
  <Row name={invitation.name} menu={[{ icon: 'close', text: invitations.revoke, act: () => revoke(invitation) }]}>
    {words.ranks[invitation.rank]} · {invitations.pending(date(invitation.expiresAtMs))}
  </Row>
);

/** The names of everyone who has listened here, apart from these. */
function namesBesides(known: readonly { readonly name: string }[]): string[] {
  const taken = new Set([NOBODY, ...known.map(({ name }) => name)].map(comparable));
  return profiles.value.flatMap(({ name, unlisted }) => (unlisted || taken.has(comparable(name)) ? [] : name));
}

const inviteItem = (name: string): MenuItem => ({
  icon: 'link',
  text: invitations.create,
  act: () => openInvite(name),
});

/** People from before the house became private, and those who were removed. */
const WithoutPassword = ({ names }: { readonly names: readonly string[] }): VNode | null =>
  names.length === 0 ? null : (
    <details>
      <summary>{words.former(names.length)}</summary>
      <ul>
        {names.map((name) => (
          <Row key={name} name={name} menu={[inviteItem(name)]}>
            {words.formerMore}
          </Row>
        ))}
      </ul>
    </details>
  );

const MakePrivateButton = ({ text }: { readonly text: string }): VNode => (
  <Button icon="key" onClick={openMakePrivate}>
    {text}
  </Button>
);

async function removeName(name: string): Promise<void> {
  try {
    await api('POST /api/profiles/remove', { body: { name } });
  } catch (error) {
    if (!(error instanceof ApiError && error.code === 'EXISTS')) throw error;
    return showToast(words.cannotRemove(name));
  }
  await refreshProfiles();
  showToast(words.removed(name));
}

const nameMenu = (name: string): MenuItem[] => [
  { icon: 'pen', text: words.rename, act: () => openRename({ from: name }) },
  { icon: 'close', text: words.remove(name), act: () => removeName(name) },
];

function OpenHouse(): VNode {
  const names = namesBesides([]);
  return (
    <>
      {names.length > 0 && (
        <ul>
          {names.map((name) => (
            <Row key={name} name={name} menu={nameMenu(name)} />
          ))}
        </ul>
      )}
      <p>
        <SettingsLink section="add" text={words.showCode} />
      </p>
      {session.value?.owner && <MakePrivateButton text={goPrivate.makePrivate} />}
      {!session.value?.owner && (
        <div class="line wrap soft">
          {goPrivate.wantPrivate}
          <LoginGate needs="owner" to="privacy" />
        </div>
      )}
    </>
  );
}

/** A person whose invitation was used twice, which locks both accounts. */
const LockedOut = ({ id, name }: ProfileJson): VNode => (
  <Row
    name={name}
    menu={[inviteItem(name), { icon: 'close', text: words.remove(name), act: () => askToRemove({ id, name }) }]}
  >
    {invitations.usedTwice}
  </Row>
);

function PrivateHouse(): VNode | null {
  const { all, me, isManager, error } = useUsers();
  const isOwner = me?.rank === 'owner';
  const pending = useQuery('GET /api/invitations', isOwner ? {} : null, ['accounts', 'profiles']).value.value ?? [];
  if (all === undefined) return error === undefined ? null : <LoadError error={error} />;
  const needsOwner = isManager && !isOwner;
  const locked = profiles.value.filter((one) => one.locked);
  return (
    <>
      {needsOwner && (
        <div class="setting-note">
          <p>{goPrivate.noOwner}</p>
          <MakePrivateButton text={goPrivate.resume} />
        </div>
      )}
      {isOwner && (
        <Button class="main" icon="plus" onClick={() => openInvite()}>
          {invitations.invite}
        </Button>
      )}
      {!isOwner && !needsOwner && <p>{words.notOwner}</p>}
      {session.value?.owner && <JoiningComputers />}
      <ul>
        {all.map((user) => (
          <Row key={user.id} name={user.name} menu={user === me ? [] : menuOf(user, { isManager })}>
            {rankOf(user)} {user === me && words.thatsYou} {user.wanted !== undefined && words.wanted(user.wanted)}
            {user.libraries && ` · ${limitText(user.libraries)}`}
          </Row>
        ))}
        {isOwner && locked.map(({ id, name }) => <LockedOut key={id} id={id} name={name} />)}
        {pending.map((invitation) => (
          <Invited key={invitation.id} invitation={invitation} />
        ))}
      </ul>
      {isOwner && <WithoutPassword names={namesBesides([...all, ...locked, ...pending])} />}
    </>
  );
}

function aboutHouse(): string | undefined {
  if (status.value?.network.closedBy) return undefined;
  return session.value?.open ? words.openHouse : words.privateHouse;
}

export const People = (): VNode => (
  <Section id="people" title={words.title} about={aboutHouse()}>
    {session.value?.open ? <OpenHouse /> : <PrivateHouse />}
  </Section>
);
