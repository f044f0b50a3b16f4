// "Forget" on a backup disk: names the user data that stays on it, and offers to delete that.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { DiskJson, SavedDataJson } from '../../../lib/api/backup-disks.ts';
import { api, apiHere } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { session } from '../../api/session.ts';
import { AskSheet } from '../../components/forms/confirm-sheet.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { backupDisks as words, restore } from '../../locales/later-texts.ts';
import { useRestoreDisks } from '../../state/restore.ts';

function ForgetSheet({ id, name, onlyThere }: DiskJson): VNode {
  const saved = useSignal<SavedDataJson | null>(null);
  const deletesData = useSignal(false);
  const missing = useRestoreDisks().value?.disks.find((disk) => disk.id === id)?.missing;
  useEffect(() => {
    if (session.value?.machine)
      apiHere('GET /api/storage/disks/data', { query: { id } }).then((found) => (saved.value = found), console.warn);
  }, [id, saved]);

  const forget = async (): Promise<void> => {
    if (deletesData.value) await apiHere('POST /api/storage/disks/data/delete', { body: { id } });
    await api('POST /api/storage/disks/forget', { body: { id } });
    changes.cache.value += 1;
  };
  const data = saved.value;
  const text = onlyThere > 0 ? `${words.onlyThere(onlyThere)} ${words.forgetMore}` : words.forgetMore;
  return (
    <AskSheet title={words.forgetTitle(name)} text={text} action={words.forget} act={forget}>
      {missing && Object.values(missing).some(Boolean) && <b>{restore.offer(name, missing)}</b>}
      {!data && <p>{words.mayHaveData}</p>}
      {data && data.backups > 0 && (
        <>
          <p>{words.hasData(data.people.join(', '))}</p>
          <Switch
            label={words.deleteData}
            hint={data.hasUnrestored ? words.neverRestored : ''}
            isOn={deletesData.value}
            save={(isOn) => (deletesData.value = isOn)}
          />
        </>
      )}
      {data && data.otherFolders.length > 0 && <p>{words.hasOtherData}</p>}
    </AskSheet>
  );
}

export const askToForget = (disk: DiskJson): void => openSheet(<ForgetSheet {...disk} />);
