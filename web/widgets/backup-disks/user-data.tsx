// A backup disk's line about playlists and likes.
import type { VNode } from 'preact';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { timeOrDay } from '../../locales/format.ts';
import { backupDisks as words, backups } from '../../locales/later-texts.ts';
import { setWithData } from '../accounts/user-data-question.tsx';

function askToInclude(disk: DiskJson): void {
  askToConfirm({
    title: words.askWithData,
    text: backups.dataOnDisk.unencrypted,
    action: words.include,
    isHarmless: true,
    act: () => setWithData(disk, true),
  });
}

export function UserDataLine({ disk }: { readonly disk: DiskJson }): VNode {
  const { id, withData, userData = withData ? 'unknown' : 'off', dataSavedAtMs } = disk;
  const { attempt, fault } = useAttempt();
  const save = (): Promise<unknown> => api('POST /api/storage/disks/data/save', { body: { id } });
  return (
    <>
      <p class={['nowhere', 'failed', 'outranked'].includes(userData) ? 'small setting-fault' : 'small'}>
        <b>{words.playlists}</b> {words.userData[userData]}
        {withData && dataSavedAtMs !== undefined && ` · ${words.savedAt(timeOrDay(dataSavedAtMs))}`}
      </p>
      {(userData === 'pending' || userData === 'failed') && session.value?.user?.rank !== 'guest' && (
        <Button onClick={() => void attempt(save)}>{words.saveNow}</Button>
      )}
      {!withData && session.value?.machine && <Button onClick={() => askToInclude(disk)}>{words.include}</Button>}
      {fault}
    </>
  );
}
