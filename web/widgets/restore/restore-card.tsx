// The card that offers what a connected backup has and the library never had.
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import '../../components/forms/forms.css';
import { showError } from '../../components/toast.tsx';
import { restore as words } from '../../locales/later-texts.ts';
import {
  diskRestore,
  isDiskRestored,
  type RestoreDisks,
  setDiskRestore,
  useRestoreDisks,
} from '../../state/restore.ts';
import { openRestoreDisk } from './restore-disk-sheet.tsx';
import { RestoreProgress } from './restore.tsx';

export function RestoreOffers({ value, refresh }: RestoreDisks): VNode | null {
  const disk = value?.disks.find(({ offered }) => offered);
  if (!value || !disk) return null;
  const dismiss = async (): Promise<void> => {
    await apiHere('POST /api/restore/disks/dismiss', { body: { from: disk.from } });
    if (!isDiskRestored.value) setDiskRestore(null);
    refresh();
  };
  return (
    <div class="setting-note restore-card" role="status">
      <b dir="auto">{words.offer(disk.name, disk.missing)}</b>
      <div class="line wrap">
        <Button class="main" onClick={() => openRestoreDisk({ disk, folder: value.to, onlyMissing: true })}>
          {words.title}
        </Button>
        <Button onClick={() => void dismiss().catch(showError)}>{words.dismiss}</Button>
      </div>
    </div>
  );
}

/** Shows an offer, or else follows the restore that this browser started. */
export function RestoreCard(disks: RestoreDisks): VNode | null {
  if (!diskRestore.value || !disks.value?.disks.every(({ offered }) => !offered)) return <RestoreOffers {...disks} />;
  return (
    <div class="restore-card">
      <RestoreProgress />
      {isDiskRestored.value && (
        <a class="button main" href="/restore">
          {words.finish}
        </a>
      )}
    </div>
  );
}

export const HomeRestoreCard = (): VNode => <RestoreCard {...useRestoreDisks()} />;
