// Faults that would damage a backup disk, or trust what is on it.
import type { Mutation } from '../mutation.ts';

export const BACKUP_DISK: readonly Mutation[] = [
  {
    name: 'dead-disk-damages-copies',
    why: 'The copies on a disk that was pulled count as damaged.',
    patches: [{ file: 'storage/disks/away.ts', find: 'await isPresent(checked)', replace: 'true' }],
    trace: { file: 'storage/cache/disk-away', claim: 'a disk that is away loses no copy' },
  },
  {
    name: 'bad-sector-excused',
    why: 'A copy that stays unreadable on a working disk still counts.',
    patches: [{ file: 'storage/disks/away.ts', find: 'await isPresent(checked)', replace: 'false' }],
    trace: { file: 'storage/cache/disk-away', claim: 'one unreadable copy on a working disk is damaged' },
  },
  {
    name: 'stored-path-escapes',
    why: 'A path on a backup disk writes outside the target folder.',
    patches: [{ file: 'storage/cache/file-name.ts', find: " && part !== '..'", replace: '' }],
    trace: { file: 'recovery/disk-restore', claim: 'stored paths stay inside the target folder' },
  },
  {
    name: 'disk-restore-unverified',
    why: 'Damaged audio on a backup disk is reported as restored.',
    patches: [
      {
        file: 'storage/files/read-verified.ts',
        find: 'payloadIdOf(Buffer.concat(hashes)) !== payload',
        replace: 'false',
      },
    ],
    trace: { file: 'recovery/disk-restore', claim: 'a damaged copy is reported, and the others are restored' },
  },
  {
    name: 'backup-evicted-without-database',
    why: 'After the database is lost, the songs on the backup disk are evicted.',
    patches: [
      {
        file: 'peer/backup-disks/deletions.ts',
        find: "this.#isOverwritten(entry) ? 'deleted' : 'stays'",
        replace: "'emptied'",
      },
    ],
    trace: { file: 'recovery/music-on-disk', claim: 'a lost database evicts nothing from the disk' },
  },
  {
    name: 'damaged-database-saved-on-disk',
    why: 'A damaged database replaces the good backups on the disk.',
    patches: [
      { file: 'peer/backup-disks/user-data-on-disks.ts', find: 'health.damage !== undefined', replace: 'false' },
    ],
    trace: { file: 'recovery/data-on-disk', claim: 'a damaged database writes nothing to the disk, and says why' },
  },
  {
    name: 'lost-changes-replace-disk-backups',
    why: 'The only backups that have the lost changes are replaced.',
    patches: [
      { file: 'peer/backup-disks/user-data-on-disks.ts', find: 'lossAtMs === stored.lossAtMs', replace: 'true' },
    ],
    trace: {
      file: 'recovery/data-on-disk',
      claim: 'a database that has lost changes leaves the earlier backups alone',
    },
  },
  {
    name: 'names-given-to-anyone',
    why: "Any computer can read the paths of another computer's files.",
    patches: [{ file: 'peer/copies/names/disclosure.ts', find: 'names.length === 0', replace: 'true' }],
    trace: {
      file: 'recovery/music-on-disk',
      claim: 'a computer in an open house only gets the names of files that are lost',
    },
  },
];
