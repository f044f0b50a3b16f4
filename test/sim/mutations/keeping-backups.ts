// Faults that would remove a file from a backup disk, or count one that isn't there.
import type { Mutation } from '../mutation.ts';

const DELETIONS = 'peer/backup-disks/deletions.ts';
const TIDY = 'peer/backup-disks/tidy.ts';
const WRITER = 'storage/backup-disk/writer.ts';

export const KEEPING_BACKUPS: readonly Mutation[] = [
  {
    name: 'unknown-song-deleted',
    why: 'After the database is lost, the songs on the disk count as deleted.',
    patches: [{ file: DELETIONS, find: "this.#isOverwritten(entry) ? 'deleted' : 'stays'", replace: "'deleted'" }],
    trace: { file: 'backup-disks/deletions', claim: 'only a deletion record or a successor' },
  },
  {
    name: 'original-announced-as-copy',
    why: 'A song that plays from the backup disk counts as its own copy.',
    patches: [
      { file: 'peer/backup-disks/disk-copies.ts', find: '!this.#mayBeOriginal(payload, reader)', replace: 'true' },
    ],
    trace: { file: 'backup-disks/shared-as-music', claim: "another computer's folder pauses the disk" },
  },
  {
    name: 'unshared-backup-trashed',
    why: "A backup's songs go to the trash when its folder stops being shared.",
    patches: [
      {
        file: 'peer/replication/own-registers.ts',
        find: 'return this.replaced({ song, file, cueTracks }, cueTracks, { isKept });',
        replace: ';',
      },
    ],
    trace: { file: 'backup-disks/shared-as-music', claim: 'a folder that is dropped at a restart' },
  },
  {
    name: 'replacement-taken-for-growth',
    why: 'A song that a longer one overwrites skips the trash, and leaves the disk.',
    patches: [{ file: 'storage/scanner/growth.ts', find: '=== description.payload', replace: '!== undefined' }],
    trace: {
      file: 'storage/scanner/growth',
      claim: 'a file is a replacement unless every byte of the old audio begins it',
    },
  },
  {
    name: 'fragment-emptied',
    why: 'The disk loses the beginning of a song before it has the whole.',
    patches: [{ file: DELETIONS, find: 'longerSongs.length > 0', replace: 'false' }],
    trace: { file: 'backup-disks/deletions', claim: 'a fragment stands in for the song that it grew into' },
  },
  {
    name: 'mass-deletion-trusted',
    why: 'A wiped music folder empties the backup.',
    patches: [{ file: DELETIONS, find: 'isMassDeletion &&', replace: 'false &&' }],
    trace: { file: 'backup-disks/deletions', claim: 'songs are held if over half of them are deleted within a week' },
  },
  {
    name: 'full-disk-trusts-clock',
    why: 'With a wrong clock, a full disk drops deleted songs early.',
    patches: [{ file: TIDY, find: "this.#trash.worthOf(payload) === 'trash'", replace: 'false' }],
    trace: { file: 'backup-disks/removing', claim: 'a full disk keeps a song that is still in the trash' },
  },
  {
    name: 'successor-not-read-back',
    why: 'Good audio is removed, and a damaged file stays.',
    patches: [{ file: TIDY, find: '[...successors]', replace: '[]' }],
    trace: { file: 'backup-disks/removing', claim: 'a retagged file keeps its audio' },
  },
  {
    name: 'shared-audio-converted-once',
    why: 'A conversion loses the second file with the same audio.',
    patches: [{ file: 'peer/backup-disks/convert-plan.ts', find: 'files.every(', replace: 'files.some(' }],
    trace: { file: 'backup-disks/removing', claim: 'two files with the same audio are both converted' },
  },
  {
    name: 'nested-file-emptied',
    why: 'Emptying the trash removes songs that nobody deleted.',
    patches: [{ file: DELETIONS, find: 'nesting.includes(entry)', replace: 'false' }],
    trace: { file: 'backup-disks/removing', claim: 'spares only the files that 0.6 nested' },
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
