// Making a house private: its first owner, and then the computers that have yet to join.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { guestActivity } from '../../api/guest-activity.ts';
import { hasName, profile, session, setProfile } from '../../api/session.ts';
import { computers, houseDisks, status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { access, backupDisks, goPrivate as words, invitations, network } from '../../locales/later-texts.ts';
import { joiningComputers } from '../../state/joining.ts';
import { moveGuestActivity } from '../profiles/move-guest-activity.ts';
import { SettingsLink } from '../settings/settings-link.tsx';
import { openInvite } from './invite-sheet.tsx';
import { change, changed, ChangeSheet } from './network-sheets.tsx';
import { enter, loginIn, NameInput, PasswordInput } from './person-sheets.tsx';
import { setWithData, UserDataQuestion } from './user-data-question.tsx';

/** Renders nothing once every computer has joined. */
export function JoiningComputers(): VNode | null {
  const joining = status.value ? joiningComputers(status.value) : [];
  if (joining.length === 0) return null;
  return (
    <div class="setting-note" role="status">
      <b>{access.stillOpen}</b>
      {joining.map(({ peer, name, state }) => (
        <p key={peer}>
          <b dir="auto">{name}</b>: {words.states[state](name)}
        </p>
      ))}
      <p class="soft small">
        {words.fallback} <SettingsLink section="network" text={words.useCode} />
      </p>
    </div>
  );
}

function LastStep(): VNode {
  const { open = true, joining = [] } = status.value?.network ?? {};
  return (
    <Sheet title={words.lastTitle} onClose={closeSheet}>
      <p>{words.youAreOwner(profile.value)}</p>
      <JoiningComputers />
      {!open && joining.length === 0 && <p role="status">{words.allPrivate}</p>}
      <div class="line wrap">
        <Button class="main" onClick={closeSheet}>
          {words.done}
        </Button>
        {session.value?.user?.rank === 'owner' && <Button onClick={() => openInvite()}>{invitations.invite}</Button>}
      </div>
    </Sheet>
  );
}

/** Lets the person choose which of an open house's other computers are closed. */
function OtherComputers(): VNode | null {
  const others = computers.value.filter(({ isLocal }) => !isLocal);
  if (!session.value?.open || others.length === 0) return null;
  return (
    <div class="setting-note">
      {others.some(({ isOnline }) => isOnline) && <p>{words.closeOthers}</p>}
      {others.map(({ id, name, isOnline }) =>
        isOnline ? (
          <label key={id} class="line">
            <input type="checkbox" role="switch" class="switch" name="others" value={id} defaultChecked />
            <span dir="auto">{name}</span>
          </label>
        ) : (
          <p key={id}>
            <b dir="auto">{name}</b>: {words.offline}
          </p>
        ),
      )}
    </div>
  );
}

/** Sending this form again continues where an interrupted attempt stopped. */
function OwnerStep(): VNode {
  const heldBack = useSignal<readonly string[] | undefined>(undefined);
  const disks = houseDisks.value.filter(({ withData }) => withData);
  const keepsSaving = useSignal(true);

  const send = async (_: string, form: FormData): Promise<void> => {
    const owner = loginIn(form);
    const wasOpen = session.value?.open;

    // An account may not change Guest's data, so what this browser saved there has to move first.
    if (wasOpen && !hasName.value && guestActivity().actions.length > 0) {
      await moveGuestActivity(owner.name);
      setProfile(owner.name);
    }

    if (!keepsSaving.value) for (const disk of disks) await setWithData(disk, false);
    const others = form.getAll('others').map(String);
    await change('close', { body: { owner, others, restorePrivate: form.has('restorePrivate') } });
    heldBack.value = wasOpen ? changed.value?.network.heldBack : undefined;
    if (heldBack.value) return;

    await enter(owner.name, owner.password);
    openSheet(<LastStep />);
  };

  const own = hasName.value ? profile.value : '';
  return (
    <ChangeSheet title={words.title} action={words.makePrivate} onSend={send} reasons={{ FORBIDDEN: words.hasOwner }}>
      <p>{words.about}</p>
      <NameInput value={own} own={own} warning={words.otherData} />
      {own !== '' && <p class="soft small">{words.keepName(own)}</p>}
      <PasswordInput isOwn isFirst={own !== ''} />
      <OtherComputers />
      {disks.length > 0 && (
        <UserDataQuestion
          question={backupDisks.keepSaving(disks.map(({ name }) => name))}
          onAnswer={(answer) => (keepsSaving.value = answer)}
        />
      )}
      {heldBack.value && (
        <div class="setting-note" role="alert">
          <p>{network.heldBack(heldBack.value)}</p>
          <label class="line">
            <input type="checkbox" role="switch" class="switch" name="restorePrivate" />
            {network.restorePrivate}
          </label>
        </div>
      )}
    </ChangeSheet>
  );
}

export const openMakePrivate = (): void => openSheet(<OwnerStep />);
