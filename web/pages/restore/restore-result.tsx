// The end of a restore from a disk: what came back, invitations, carrying on with the disk, and "Who are you?".
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { hasName, NOBODY, profiles, session, setProfile } from '../../api/session.ts';
import { houseDisks } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { navigate } from '../../components/navigate.ts';
import { backupDisks, invitations, restore as words } from '../../locales/later-texts.ts';
import { type DiskRestore, isDiskRestored, setDiskRestore } from '../../state/restore.ts';
import { openInvite, openLink } from '../../widgets/accounts/invite-sheet.tsx';
import { UserDataQuestion } from '../../widgets/accounts/user-data-question.tsx';
import { Merged } from './backups.tsx';

function LastStep({ disk }: Pick<DiskRestore, 'disk'>): VNode {
  const isOpen = session.value?.open === true;
  // In a house that has its own backup disk, this one may be borrowed.
  const keepsDisk = useSignal(!disk.isBackupDisk && houseDisks.value.length === 0);
  const withData = useSignal(isOpen);
  const { isBusy, attempt, fault } = useAttempt();
  const people = isOpen && !hasName.value ? profiles.value.filter(({ name }) => name !== NOBODY) : [];
  const finish = async (name?: string): Promise<void> => {
    const body = { folder: disk.from, withData: withData.value };
    if (keepsDisk.value) await apiHere('POST /api/storage/disks', { body });
    if (name) setProfile(name);
    setDiskRestore(null);
    navigate('/');
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    void attempt(finish);
  };
  return (
    <form class="setting-form" onSubmit={submit}>
      {!disk.isBackupDisk && (
        <label class="line">
          <input type="checkbox" checked={keepsDisk.value} onChange={() => (keepsDisk.value = !keepsDisk.value)} />
          <b>{words.keepBackingUp(disk.name)}</b>
        </label>
      )}
      {keepsDisk.value && isOpen && <p class="small soft">{words.keepMore}</p>}
      {keepsDisk.value && !isOpen && (
        <UserDataQuestion
          question={backupDisks.keepSaving([disk.name])}
          onAnswer={(answer) => (withData.value = answer)}
        />
      )}
      {fault}
      {people.length > 0 && <h2>{words.who}</h2>}
      <div class="line wrap">
        {people.map(({ name }) => (
          <Button key={name} class="main" aria-disabled={isBusy} onClick={() => void attempt(() => finish(name))}>
            {words.continueAs(name)}
          </Button>
        ))}
        <Button type="submit" class={people.length > 0 ? '' : 'main'} aria-disabled={isBusy}>
          {people.length > 0 ? words.someoneElse : words.done}
        </Button>
      </div>
    </form>
  );
}

/** After a reload the link is gone, so a new one is created. */
const invite = (name: string, path: string): void =>
  path === '' ? openInvite(name) : openLink(invitations.titleFor(name), path, words.send(name));

export const RestoreResult = ({ disk, data, invitations: invited }: DiskRestore): VNode => (
  <>
    {data && <Merged merged={data} />}
    {invited.length > 0 && (
      <div class="setting-note">
        <p>{words.inviteOthers}</p>
        {invited.map(({ name, path }) => (
          <Button key={name} icon="link" onClick={() => invite(name, path)}>
            {invitations.titleFor(name)}
          </Button>
        ))}
      </div>
    )}
    {isDiskRestored.value && <LastStep disk={disk} />}
  </>
);
