// What the planning and counting of copies has to know about those that this computer keeps outside its cache.
import type { ProtectionJson } from '../../../lib/api/protection.ts';
import type { Holders } from '../../../storage/library/song-view.ts';

export interface OtherStores {
  /** While they have room, they fetch every song by themselves. */
  readonly roomBytes: () => number;
  /** Brings the figures below up to date. */
  readonly count: () => Promise<void>;
  /** How many of the songs with these holders they make safe. */
  readonly protectedAmong: (holders: Holders) => number;
  readonly backedUpAmong: (holders: Holders) => number;
  readonly json: () => Pick<ProtectionJson, 'backupDisk' | 'backupDisks'>;
}
