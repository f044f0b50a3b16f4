// Faults that would blame a file for its disk, or let a disk hide damage.
import type { Mutation } from '../mutation.ts';

export const STALLED_READS: readonly Mutation[] = [
  {
    name: 'away-counts-as-damaged',
    why: 'A share that drops marks its files as damaged.',
    patches: [
      { file: 'storage/files/verify-original.ts', find: 'await isDiskToBlame(file.path, error)', replace: 'false' },
    ],
    trace: { file: 'verification/faulty-disks', claim: 'a read error is damage only while the folder works' },
  },
  {
    name: 'time-zone-hides-damage',
    why: 'After a change of time zone, a damaged file on FAT replaces the good song.',
    patches: [{ file: 'storage/files/file-times.ts', find: 'shift % QUARTER_HOUR_MS === 0', replace: 'false' }],
    trace: { file: 'verification/faulty-disks', claim: 'a shift by quarter hours does not hide damage' },
  },
];
