// Music apps on phones and elsewhere, with their passwords.
import { profile, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { AppCard } from '../../widgets/accounts/app-card.tsx';
import { LINKED_PAGE } from '../../state/app-login.ts';
import { AppList } from '../../widgets/accounts/app-list.tsx';
import { NewApp } from '../../widgets/accounts/new-app.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { useUsers } from '../../state/users.ts';
import { apps as words } from '../../locales/later-texts.ts';

/** Passwords of the person who is logged in. */
function OwnApps() {
  const me = useUsers().me;
  if (me === undefined) return null;
  return (
    <>
      <ul>
        <AppList user={me} isChangeable />
      </ul>
      <NewApp user={me.id} />
    </>
  );
}

export function Apps() {
  const password = status.value?.network.appPassword;
  const isOpen = session.value?.open === true;
  return (
    <CollapsedSection
      id="apps"
      title={words.title}
      about={
        <>
          {words.more} {isOpen && <a href={LINKED_PAGE}>{words.howTo}</a>}
        </>
      }
    >
      {!isOpen && <OwnApps />}
      {isOpen && password != null && (
        <AppCard title={words.open} text={words.anyName} name={profile.value} password={password} />
      )}
    </CollapsedSection>
  );
}
