// Faults in partial restores, and in the user data on a backup disk.
import type { Mutation } from '../mutation.ts';

export const BACKUP_FAULTS: readonly Mutation[] = [
  {
    name: 'private-disk-into-open-house',
    why: "A private house's data is restored where everyone on the LAN can read it.",
    patches: [{ file: 'peer/recovery/backup/backups.ts', find: '!privateHouse || !network.open', replace: 'true' }],
    trace: { file: 'recovery/data-on-disk', claim: "an open house refuses a private house's data" },
  },
  {
    name: 'new-database-replaces-backups',
    why: 'A rebuilt database overwrites the backups that could restore it.',
    patches: [
      {
        file: 'peer/backup-disks/user-data-on-disks.ts',
        find: "randomBytes(4).toString('hex')",
        replace: "'00000000'",
      },
    ],
    trace: { file: 'recovery/data-on-disk', claim: 'a new database neither replaces nor outranks' },
  },
  {
    name: 'largest-user-data-restored',
    why: 'A second rebuild brings back what was deleted since the first.',
    patches: [{ file: 'peer/recovery/disk-data/series.ts', find: 'rankOf(b) - rankOf(a)', replace: '0' }],
    trace: { file: 'recovery/rebuilt-again', claim: 'a house that was rebuilt from one disk carries on' },
  },
  {
    name: 'partial-restore-outranks',
    why: 'A database with one restored playlist hides the rest of the backup.',
    patches: [{ file: 'peer/recovery/backup/backups.ts', find: '(only ?? playlist) === undefined', replace: 'true' }],
    trace: { file: 'recovery/rebuilt-again', claim: 'a larger database only comes first' },
  },
  {
    name: 'backups-ordered-by-date',
    why: 'A backup from a wrong clock stays the latest.',
    patches: [{ file: 'peer/recovery/backup/automatic.ts', find: 'numberOf(b) - numberOf(a)', replace: '0' }],
    trace: { file: 'recovery/rebuilt-again', claim: 'the latest state restores after a clock is corrected' },
  },
];
