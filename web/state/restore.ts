// The latest restore on the computer that serves this page, and the backups that it could restore from.
import { computed, signal, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { RebuiltJson } from '../../lib/api/backups.ts';
import type { RestoreJson } from '../../lib/api/recovery.ts';
import type { RestoreDiskJson, RestoreDisksJson } from '../../lib/api/restore-offers.ts';
import { apiHere } from '../api/client.ts';
import { isConnected } from '../api/connection.ts';
import { oneAtATime } from '../api/one-at-a-time.ts';
import { session } from '../api/session.ts';
import { store, stored, storedJson } from '../api/stored.ts';
import type { QueryResult } from '../api/use-query.ts';
import { pollWhileVisible } from '../api/visibility.ts';

/** The disks are polled, because no event announces one that has been plugged in. */
const DISKS_MS = 3_000;
const STORED = 'disk-restore';
const DISMISSED = 'dismissed-restore';

export interface DiskRestore extends Pick<RebuiltJson, 'data' | 'invitations'> {
  readonly disk: RestoreDiskJson;
  /** Whether the restore includes music, and so only counts as finished once that has been copied. */
  readonly awaitsMusic: boolean;
}

export const latestRestore = signal<RestoreJson | null>(null);

/** A restore has no ID, so a dismissed one is recognised by its outcome. */
const dismissed = signal(stored(DISMISSED) ?? '');
const outcomeOf = ({ state, to, bytes, restored, existing }: RestoreJson): string =>
  JSON.stringify([state, to, bytes, restored, existing]);

export const isDismissed = (restore: RestoreJson): boolean => dismissed.value === outcomeOf(restore);

export function setDismissed(restore: RestoreJson | null): void {
  dismissed.value = restore ? outcomeOf(restore) : '';
  store(DISMISSED, dismissed.value);
}

/** The restore from a disk whose closing questions are still unanswered. It survives closing the page. */
export const diskRestore = signal<DiskRestore | null>(storedJson<DiskRestore>(STORED) ?? null);

export const isDiskRestored = computed(
  () => diskRestore.value !== null && (!diskRestore.value.awaitsMusic || latestRestore.value?.state === 'done'),
);

export function setDiskRestore(restore: DiskRestore | null): void {
  diskRestore.value = restore;
  if (restore) setDismissed(null);
  // Invitation links aren't stored, because they would let the browser's next user log in as someone else.
  const invitations = restore?.invitations.map(({ name }) => ({ name, path: '' }));
  store(STORED, JSON.stringify(restore && { ...restore, invitations }));
}

/** A computer forgets its latest restore when it restarts, so only the disk can tell that all of the music arrived. */
function noticeArrival({ disks, isBusy }: RestoreDisksJson): void {
  const restore = diskRestore.value;
  if (!restore?.awaitsMusic || isBusy || latestRestore.value !== null) return;
  if (disks.some(({ id, missing }) => id === restore.disk.id && missing.songs === 0))
    setDiskRestore({ ...restore, awaitsMusic: false });
}

export interface RestoreDisks extends QueryResult<RestoreDisksJson> {
  readonly refresh: () => void;
}

/** Lists the backups on connected disks, or in one folder. It stays empty without the computer's login. */
export function useRestoreDisks(from?: string): RestoreDisks {
  const result = useSignal<QueryResult<RestoreDisksJson>>({});
  const refreshes = useSignal(0);
  const mayAsk = session.value?.machine && isConnected.value;
  useEffect(() => {
    if (!mayAsk) return;
    const refresh = oneAtATime(async () => {
      result.value = await apiHere('GET /api/restore/disks', { query: { from } }).then(
        (value) => ({ value }),
        (error: Error) => ({ error }),
      );
      if (result.value.value) noticeArrival(result.value.value);
    });
    refresh();
    return pollWhileVisible(refresh, DISKS_MS);
  }, [from, mayAsk, refreshes.value, latestRestore.value?.state, diskRestore.value]);
  return { ...(mayAsk && result.value), refresh: () => void refreshes.value++ };
}
