// "Restore from a backup disk": find the disk, then choose a music folder and new passwords.
import { useSignal } from '@preact/signals';
import type { ComponentProps, VNode } from 'preact';
import type { BackupDiskJson } from '../../../lib/api/backups.ts';
import { apiHere } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { openSession, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { date } from '../../locales/format.ts';
import { backups, network } from '../../locales/later-texts.ts';
import { others } from '../accounts/network-sheets.tsx';
import { pickFolder } from '../setup/folder-picker.tsx';

interface Props {
  readonly from: string;
  readonly disk: BackupDiskJson;
  readonly musicFolder: string;
  readonly onStarted: () => void;
}

const Field = ({ label, input }: { readonly label: string; readonly input: ComponentProps<'input'> }): VNode => (
  <label class="setting-field">
    {label}
    <span class="field">
      <input required {...input} />
    </span>
  </label>
);

function RestoreDiskSheet({ from, disk, musicFolder, onStarted }: Props): VNode {
  const words = backups.fromDisk;
  const chosen = useSignal(0);
  const { isBusy, attempt, fault } = useAttempt();
  const backup = disk.backups[chosen.value];
  const restore = async (form: FormData): Promise<void> => {
    const passwords = backup?.accounts.map(({ name }, i) => ({ name, password: String(form.getAll('password')[i]) }));
    const body = { from, to: String(form.get('to')).trim(), backup: backup?.path, passwords };
    // The network may have become private even if a later step failed.
    await apiHere('POST /api/backup-disk/setup', { body }).finally(openSession);
    reconnections.value += 1;
    changes.network.value += 1;
    closeSheet();
    onStarted();
  };
  return (
    <Sheet title={words.title} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(() => restore(new FormData(event.currentTarget)));
        }}
      >
        <Field label={words.to} input={{ name: 'to', defaultValue: musicFolder }} />
        {disk.unreadable.length > 0 && <p class="setting-fault">{words.unreadable}</p>}
        {[...disk.backups, undefined].map((one, i) => (
          <label key={i} class="line">
            <input type="radio" name="backup" checked={one === backup} onChange={() => (chosen.value = i)} />
            {one ? words.withData(one.people.join(', '), date(one.createdAtMs)) : words.onlyMusic}
          </label>
        ))}
        {backup && backup.incompleteStations.length > 0 && (
          <p>{backups.incompleteStations(backup.incompleteStations.join(', '))}</p>
        )}
        {backup?.isPrivate && (
          <p>
            {words.wasPrivate} {session.value?.open && others() > 0 && network.outside(others())}
          </p>
        )}
        {backup?.accounts.map(({ name }) => (
          <Field
            key={name}
            label={words.password(name)}
            input={{ name: 'password', type: 'password', autocomplete: 'new-password' }}
          />
        ))}
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main" aria-disabled={isBusy}>
            {backups.restore}
          </Button>
          <Button onClick={closeSheet}>{backups.cancel}</Button>
        </div>
      </form>
    </Sheet>
  );
}

export async function restoreSheetFor(from: string, onStarted: () => void): Promise<VNode> {
  const words = backups.fromDisk;
  const disk = await apiHere('POST /api/backup-disk/list', { body: { from } });
  const musicFolder = (await apiHere('GET /api/folders'))[0]?.path ?? '~/Music';
  return disk.hasMusic ? (
    <RestoreDiskSheet from={from} disk={disk} musicFolder={musicFolder} onStarted={onStarted} />
  ) : (
    <Sheet title={words.title} onClose={closeSheet}>
      <p>{words.notFound}</p>
      <Button class="main" onClick={() => openRestoreDisk(onStarted)}>
        {words.choose}
      </Button>
    </Sheet>
  );
}

export function openRestoreDisk(onStarted: () => void): void {
  const words = backups.fromDisk;
  let next: VNode;
  const read = async (from: string): Promise<VNode> => (next = await restoreSheetFor(from, onStarted));
  pickFolder({ title: words.choose, action: words.next, act: read, onDone: () => openSheet(next) });
}
