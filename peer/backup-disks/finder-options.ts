// The parts of the peer that are needed to find and recognise a backup.
import type { NetworkCacheOptions } from '../../storage/cache/network-cache.ts';
import type { DiskOf } from '../../storage/disks/disk.ts';
import type { ListDrives } from '../../storage/disks/drives.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { FoldersInBackups } from './folders-in-backups.ts';
import type { KnownDisks, KnownDisksOptions } from './known-disks.ts';
import type { SharedBackups } from './shared-backups.ts';

export interface FinderOptions extends KnownDisksOptions {
  readonly name: string;
  readonly known: KnownDisks;
  readonly shared: SharedBackups;
  readonly catalog: Pick<Catalog, 'complete' | 'isForgotten' | 'leaves' | 'library'>;
  readonly members: Pick<Members, 'all' | 'isOnline' | 'knows' | 'nameOf'>;
  readonly machine: {
    readonly caches: Pick<NetworkCacheOptions, 'data' | 'folder'>;
    readonly foldersInBackups: FoldersInBackups;
    readonly diskOf: DiskOf;
    readonly listDrives: ListDrives;
    readonly scanning: () => boolean;
  };
}
