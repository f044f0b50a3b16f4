// Turns the stored settings, which several releases have added to, into one value that says where copies go.
import { expandHome } from '../../lib/system/home-path.ts';
import type { StoredDisk } from './disk-record.ts';

export interface StoredMode {
  /** The folder that holds the copies, and nothing else. Default: `cache` in the data folder. */
  readonly folder?: string | undefined;
  /** Whether this computer keeps every song in its cache. */
  readonly full?: boolean | undefined;
  /** The folder for which someone has agreed to unencrypted backups of user data. */
  readonly withDataIn?: string | undefined;
  readonly disks?: readonly StoredDisk[] | undefined;
  /** The id of the disk that was last chosen or plugged in. */
  readonly lastDisk?: string | undefined;
  readonly areDisksPaused?: boolean | undefined;
  /** The folder of this computer's full copy in the format of release 0.5, and whether it had user data. */
  readonly formerCopy?: { readonly folder: string; readonly withData: boolean } | undefined;
}

export interface DiskMode extends Pick<StoredDisk, 'id' | 'root' | 'withData'> {
  /** A paused disk gets no songs. A retired one, from which the cache has taken over, gets no user data either. */
  readonly state: 'active' | 'paused' | 'retired';
  readonly savesData: boolean;
}

export interface StorageMode {
  /** The cache has a `folder` only if it was moved. */
  readonly cache: { readonly folder: string | undefined; readonly isFull: boolean; readonly savesData: boolean };
  readonly disks: readonly DiskMode[];
}

export function cacheModeOf(stored: StoredMode): StorageMode['cache'] {
  const folder = stored.folder === undefined ? undefined : expandHome(stored.folder);
  // Consent is for one folder, because the next disk may be one that other people can read.
  return { folder, isFull: stored.full === true, savesData: folder !== undefined && stored.withDataIn === folder };
}

/** @param stored the settings, with the house's latest decision about each disk */
export function storageModeOf(stored: StoredMode): StorageMode {
  const disks = (stored.disks ?? []).filter(({ isForgotten }) => !isForgotten);
  const whenPaused = disks.some(({ id }) => id === stored.lastDisk) ? 'paused' : 'retired';
  const state = stored.areDisksPaused ? whenPaused : 'active';
  return {
    cache: cacheModeOf(stored),
    disks: disks.map(({ id, root, withData }) => ({
      id,
      root,
      withData,
      state,
      savesData: withData && state !== 'retired',
    })),
  };
}

/** Whether a disk is only known from the settings of release 0.4 or 0.5, and hasn't been connected since. */
export const isUnconverted = ({ turn, root }: StoredDisk): boolean => turn === 0 && root !== '';
