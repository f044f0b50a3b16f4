// Faults that would remove a file from a backup disk, or count one that isn't there.
import type { Mutation } from '../mutation.ts';

const DELETIONS = 'peer/backup-disks/deletions.js';
const WRITER = 'storage/backup-disk/writer.js';

export const KEEPING_BACKUPS: readonly Mutation[] = [
  {
    name: 'unknown-song-deleted',
    why: 'After the database is lost, the songs on the disk count as deleted.',
    patches: [{ file: DELETIONS, find: "isReplaced ? 'deleted' : 'stays'", replace: "'deleted'" }],
    trace: { file: 'backup-disks/deletions', claim: 'only a deletion record or a successor' },
  },
  {
    name: 'mass-deletion-trusted',
    why: 'A wiped music folder empties the backup.',
    patches: [{ file: DELETIONS, find: 'isMassDeletion &&', replace: 'false &&' }],
    trace: { file: 'backup-disks/deletions', claim: 'songs are held if over half of them are deleted within a week' },
  },
  {
    name: 'backup-unverified',
    why: 'Damaged audio counts as backed up.',
    patches: [{ file: WRITER, find: 'hasher.finish()', replace: 'Buffer.alloc(0)' }],
    trace: { file: 'backup-disks/writer', claim: 'a file with the wrong contents neither appears nor counts' },
  },
  {
    name: 'edited-backup-removed',
    why: 'A file that somebody edited on the disk is removed.',
    patches: [{ file: WRITER, find: "indexed.get(key)?.fault !== 'edited'", replace: 'true' }],
    trace: { file: 'backup-disks/writer', claim: 'a file that has just been edited is not removed' },
  },
  {
    name: 'move-not-journalled',
    why: 'A power cut during a move takes the file out of the index.',
    patches: [{ file: WRITER, find: 'movingTo: entry.path', replace: '' }],
    trace: { file: 'backup-disks/writer', claim: 'a move that was interrupted before its record is found again' },
  },
];
