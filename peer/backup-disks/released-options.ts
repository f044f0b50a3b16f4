// `--folder`, `--full-copy` and `--with-data` date from when a computer had one place for copies. They now apply to the
// disk that was last chosen or plugged in, or else to the cache.
import { dirname } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { cacheModeOf, type DiskMode, storageModeOf, type StoredMode } from './storage-mode.ts';

export type ReleasedOption = { folder: string | null } | { fullCopy: boolean } | { withData: boolean };

/** The steps to take, in this order. */
export interface StorageChange {
  readonly addDisk?: string;
  /** Null stands for the data folder. */
  readonly moveCache?: string | null;
  /** The id of the disk whose consent changes. */
  readonly consentFor?: string;
  readonly save?: StoredMode;
}

export const chosenDisk = (stored: StoredMode): DiskMode | undefined =>
  storageModeOf(stored).disks.find(({ id }) => id === stored.lastDisk);

export const isFullCopy = ({ full, lastDisk, areDisksPaused }: StoredMode): boolean =>
  full === true || (lastDisk !== undefined && !areDisksPaused);

/** @throws PeerError BAD_USAGE */
export function translateOption(option: ReleasedOption, stored: StoredMode): StorageChange {
  const cache = cacheModeOf(stored);
  const disk = chosenDisk(stored);
  const full = isFullCopy(stored);
  if ('folder' in option) {
    if (option.folder !== null && full) return { addDisk: option.folder };
    // The cache takes over from the backup disks, which keep what they have.
    return { moveCache: option.folder, ...(disk && { save: { full, lastDisk: undefined, areDisksPaused: true } }) };
  }
  if ('fullCopy' in option) {
    if (option.fullCopy === full) return {};
    if (!option.fullCopy) return { save: { full: false, ...(disk && { areDisksPaused: true }) } };
    if (disk) return { save: { areDisksPaused: undefined } };
    return cache.folder === undefined ? { save: { full: true } } : { addDisk: dirname(cache.folder) };
  }
  if (disk) return { consentFor: disk.id };
  if (option.withData && cache.folder === undefined)
    throw new PeerError('BAD_USAGE', 'choose a folder on the backup disk first');
  return { save: { withDataIn: option.withData ? cache.folder : undefined } };
}

/** @returns the settings to save, so that the options apply to the right disk afterwards */
export function choiceAfter(event: 'added' | 'connected' | 'forgotten', id: string, stored: StoredMode): StoredMode {
  if (event === 'added') return { lastDisk: id, areDisksPaused: undefined };
  if (event === 'connected') return stored.lastDisk === undefined && stored.areDisksPaused ? {} : { lastDisk: id };
  const other = storageModeOf(stored).disks.findLast(({ root }) => root !== '');
  return stored.lastDisk === id ? { lastDisk: other?.id } : {};
}
