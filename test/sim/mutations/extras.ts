// Faults that would lose an extra from a backup disk, or put a private file on one.
import type { Mutation } from '../mutation.ts';

const OWN = 'peer/backup-disks/own-extras.ts';

export const EXTRAS: readonly Mutation[] = [
  {
    name: 'restored-album-deletes-extras',
    why: 'The extras of an album that was restored without them count as deleted.',
    patches: [{ file: OWN, find: '(await markOf(folder)) === origin.albumMark', replace: 'true' }],
    trace: { file: 'backup-disks/extras', claim: 'a music disk that is unplugged' },
  },
  {
    name: 'extras-of-any-folder',
    why: 'The documents among the songs of several albums reach the disk.',
    patches: [{ file: OWN, find: 'names.size === 1 && ', replace: '' }],
    trace: { file: 'backup-disks/extras', claim: 'a disk takes the extras' },
  },
  {
    name: 'shared-extra-deleted',
    why: 'One computer moves an extra to Deleted that another still has.',
    patches: [{ file: 'peer/backup-disks/extras-round.ts', find: 'others.length > 0', replace: 'false' }],
    trace: { file: 'backup-disks/extras-of-computers', claim: 'an extra that two computers have' },
  },
];
